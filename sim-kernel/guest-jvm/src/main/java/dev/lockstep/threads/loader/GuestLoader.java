package dev.lockstep.threads.loader;

import dev.lockstep.threads.defined.InjectedClasses;
import dev.lockstep.threads.defined.LoaderInternals;
import dev.lockstep.threads.files.ClassPathFiles;
import dev.lockstep.threads.scheduler.CallSites;
import dev.lockstep.threads.scheduler.GuestRuntime;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.JdkInternals;
import dev.lockstep.threads.substitution.JdkCopies;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.util.Enumeration;
import java.util.jar.Attributes;
import java.util.jar.Attributes.Name;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/** Defines the rewritten classes for one {@link GuestRuntime}. JDK and Lockstep classes come from the host. */
public final class GuestLoader extends ClassLoader implements ClassPathFiles.Owner {
    private final GuestClasses classes;
    private final GuestRuntime runtime = new GuestRuntime(this);
    private final InjectedClasses definitions = new InjectedClasses(this);

    GuestLoader(GuestClasses classes) {
        super(ClassLoader.getPlatformClassLoader());
        this.classes = classes;
        // regardless of JVM options, assertions are enabled in the library and disabled in the JDK copies
        clearAssertionStatus();
        setDefaultAssertionStatus(true);
        setPackageAssertionStatus(CallSites.COPY_PREFIX.replace(".", ""), false);
        JdkInternals.exportTo(getUnnamedModule(), JdkCopies.internalPackages());
        JdkInternals.exportTo(
                getUnnamedModule(),
                "jdk.internal.misc",
                "jdk.internal.access",
                "jdk.internal.util",
                "jdk.internal.ref",
                "jdk.internal.invoke",
                "sun.security.util");
        classes.path().settings().applyTo(this);
    }

    /** Returns whether a class is one of Lockstep's that guests share with the host, as opposed to its guest code. */
    public static boolean isLockstep(Class<?> type) {
        return ClassNames.isLockstep(type.getName().replace('.', '/'));
    }

    /** Returns the runtime that executes these classes. */
    public GuestRuntime runtime() {
        return runtime;
    }

    /** Returns the class path of the calling guest thread. */
    public static ClassPath currentPath() {
        return current().classes.path();
    }

    /** Returns the loader of the calling guest thread's class path. */
    public static GuestLoader current() {
        return (GuestLoader) Incarnation.current().loader();
    }

    public InjectedClasses definitions() {
        return definitions;
    }

    /** Makes the assertions of a guest's own loader independent of the host's JVM options. */
    public void copyAssertionStatusTo(ClassLoader other) {
        LoaderInternals.copyAssertionStatus(this, other);
    }

    public GuestClasses classes() {
        return classes;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (definitions.isTaken(name)) {
            Class<?> defined = definitions.find(name);
            if (defined == null) {
                throw new ClassNotFoundException(name);
            }
            return defined;
        }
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
        definePackageOf(name.replace(CallSites.STATICS_SUFFIX, ""));
        return defineClass(name, bytes, 0, bytes.length);
    }

    /** Defines the class's package with its manifest attributes, from which libraries read their own version. */
    private void definePackageOf(String className) {
        String name = className.substring(0, Math.max(0, className.lastIndexOf('.')));
        if (getDefinedPackage(name) == null) {
            Attributes manifest = manifestOf(className);
            var _ = definePackage(
                    name,
                    manifest.getValue(Name.SPECIFICATION_TITLE),
                    manifest.getValue(Name.SPECIFICATION_VERSION),
                    manifest.getValue(Name.SPECIFICATION_VENDOR),
                    manifest.getValue(Name.IMPLEMENTATION_TITLE),
                    manifest.getValue(Name.IMPLEMENTATION_VERSION),
                    manifest.getValue(Name.IMPLEMENTATION_VENDOR),
                    null);
        }
    }

    /** Returns the main attributes of the class's jar manifest, which are empty if there is no jar or no manifest. */
    private Attributes manifestOf(String className) {
        URL file = classes.source().getResource(className.replace('.', '/') + ".class");
        try {
            if (file == null || !(file.openConnection() instanceof JarURLConnection connection)) {
                return new Attributes();
            }
            connection.setUseCaches(false);
            try (JarFile jar = connection.getJarFile()) {
                Manifest manifest = jar.getManifest();
                return manifest == null ? new Attributes() : manifest.getMainAttributes();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the manifest of " + file, e);
        }
    }

    @Override
    public ClassPathFiles classPathFiles() {
        return classes.files;
    }

    @Override
    public @Nullable URL getResource(String name) {
        return classes.files == null ? classes.source().getResource(name) : classes.files.resource(name);
    }

    @Override
    public @Nullable InputStream getResourceAsStream(String name) {
        return classes.files == null ? classes.source().getResourceAsStream(name) : classes.files.openResource(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return classes.files == null ? classes.source().getResources(name) : classes.files.resources(name);
    }

    @Override
    public String toString() {
        return "GuestLoader";
    }
}
