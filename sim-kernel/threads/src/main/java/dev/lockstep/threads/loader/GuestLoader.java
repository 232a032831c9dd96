package dev.lockstep.threads.loader;

import dev.lockstep.threads.scheduler.CallSites;
import dev.lockstep.threads.scheduler.GuestRuntime;
import dev.lockstep.threads.scheduler.JdkInternals;
import java.io.IOException;
import java.net.URL;
import java.util.Enumeration;
import org.jspecify.annotations.Nullable;

/** Defines the rewritten classes for one {@link GuestRuntime}. Classes of the JDK and of Lockstep come from the host. */
public final class GuestLoader extends ClassLoader {
    private final GuestClasses classes;
    private final GuestRuntime runtime = new GuestRuntime(this);

    GuestLoader(GuestClasses classes) {
        super(ClassLoader.getPlatformClassLoader());
        this.classes = classes;
        // whatever the JVM's options say: assertions are on in the library, and off in the JDK's code
        clearAssertionStatus();
        setDefaultAssertionStatus(true);
        setPackageAssertionStatus(CallSites.COPY_PREFIX + "java", false);
        JdkInternals.exportTo(
                getUnnamedModule(),
                "jdk.internal.misc",
                "jdk.internal.access",
                "jdk.internal.util",
                "jdk.internal.ref",
                "jdk.internal.invoke",
                "sun.security.util");
    }

    /** The runtime that executes these classes. */
    public GuestRuntime runtime() {
        return runtime;
    }

    GuestClasses classes() {
        return classes;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> type = findLoadedClass(name);
            if (type == null && !name.equals(Hooks.class.getName())) {
                type = classes.path().hostClass(name.replace('.', '/'));
            }
            return type == null ? findClass(name) : type;
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] bytes = classes.bytesOf(name.replace('.', '/'));
        if (bytes == null) {
            throw new ClassNotFoundException(name);
        }
        return defineClass(name, bytes, 0, bytes.length);
    }

    @Override
    public @Nullable URL getResource(String name) {
        return classes.source().getResource(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return classes.source().getResources(name);
    }

    @Override
    public String toString() {
        return "GuestLoader";
    }
}
