package dev.lockstep.instrument;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Defines its own copy of the classes of a protocol and its libraries, and shares Lockstep and the JDK with its parent. */
final class CopyingLoader extends ClassLoader {

    static {
        registerAsParallelCapable();
    }

    private static final String CLASS_FILE = ".class";

    private final ProtocolClasses classes;
    private final Map<String, byte[]> rewritten;
    private final Map<String, Class<?>> loaded = new ConcurrentHashMap<>();
    private final Map<String, List<URL>> resources = new ConcurrentHashMap<>();

    /** Creates a loader that uses the given class files, keyed by binary name, instead of the parent's. */
    CopyingLoader(ProtocolClasses classes, Map<String, byte[]> rewritten) {
        // unnamed, because a name would appear in stack traces
        super(classes.loader);
        this.classes = classes;
        this.rewritten = rewritten;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> type = loaded.get(name);
            if (type == null) {
                Class<?> original = Class.forName(name, false, getParent());
                type = classes.isCopied(original) ? copy(original) : original;
                loaded.put(name, type);
            }
            return type;
        }
    }

    private Class<?> copy(Class<?> original) {
        String name = original.getName();
        byte[] bytes = rewritten.get(name);
        if (bytes == null) {
            bytes = classes.bytes(name);
        }
        setClassAssertionStatus(name, original.desiredAssertionStatus());
        return defineClass(name, bytes, 0, bytes.length, original.getProtectionDomain());
    }

    /**
     * Returns the instrumented bytes of a class file, so that the guest classes that the thread runtime loads have
     * counters too.
     */
    @Override
    public @Nullable InputStream getResourceAsStream(String name) {
        byte[] bytes = name.endsWith(CLASS_FILE)
                ? rewritten.get(
                        name.substring(0, name.length() - CLASS_FILE.length()).replace('/', '.'))
                : null;
        return bytes == null ? super.getResourceAsStream(name) : new ByteArrayInputStream(bytes);
    }

    /**
     * Caches the result, because each run looks up its protocol several times, and each lookup would search every jar.
     */
    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        List<URL> found = resources.get(name);
        if (found == null) {
            found = Collections.list(super.getResources(name));
            resources.put(name, found);
        }
        return Collections.enumeration(found);
    }
}
