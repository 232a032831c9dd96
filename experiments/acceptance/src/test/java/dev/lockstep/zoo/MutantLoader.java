package dev.lockstep.zoo;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Has the classes of all protocols anew, a mutant's among them, so that they see each other as in one package; everything
 * else is that of the class path. On a thread whose context it is, the mutant is the protocol that scenarios find by its
 * name.
 */
final class MutantLoader extends ClassLoader {

    private static final List<String> OWN =
            List.of("dev.lockstep.raft.", "dev.lockstep.pbft.", "dev.lockstep.gossip.", "dev.lockstep.statemachine.");

    static {
        registerAsParallelCapable();
    }

    private final Map<String, byte[]> mutated;

    /** A loader of these changed classes, by their binary names. */
    MutantLoader(Map<String, byte[]> mutated) {
        super(MutantLoader.class.getClassLoader());
        this.mutated = mutated;
    }

    /** Does something on this thread to which the mutant is the protocol. */
    <T> T call(Callable<T> action) throws Exception {
        return callWith(this, action);
    }

    /** Calls an action that sees the correct protocols, also from within {@link #call}. */
    static <T> T callUnmutated(Callable<T> action) throws Exception {
        return callWith(MutantLoader.class.getClassLoader(), action);
    }

    private static <T> T callWith(ClassLoader loader, Callable<T> action) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader usual = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return action.call();
        } finally {
            thread.setContextClassLoader(usual);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (OWN.stream().noneMatch(name::startsWith)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            return known != null ? known : define(name);
        }
    }

    /** Branch coverage instruments the classes that it reads here. */
    @Override
    public @Nullable InputStream getResourceAsStream(String name) {
        byte[] bytes = mutated.get(name.replaceFirst("\\.class$", "").replace('/', '.'));
        return bytes != null ? new ByteArrayInputStream(bytes) : super.getResourceAsStream(name);
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        byte[] bytes = mutated.get(name);
        if (bytes == null) {
            bytes = unchanged(name);
        }
        return defineClass(name, bytes, 0, bytes.length);
    }

    private byte[] unchanged(String name) throws ClassNotFoundException {
        try (InputStream stream = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (stream == null) {
                throw new ClassNotFoundException(name);
            }
            return stream.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
