package dev.lockstep.server.child;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** What the patched classes of the JDK call. It is on the boot class path, so it can use only the JDK. */
public final class JdkHooks {
    private static final AtomicReference<Machine> MACHINE = new AtomicReference<>();
    private static final Charset FILE_NAMES = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));

    /** Translates the paths and addresses of a node to those of this computer. */
    public interface Machine {
        String path(String path);

        InetAddress localHost();

        InetSocketAddress bind(InetAddress address, int port) throws IOException;

        InetSocketAddress connect(InetAddress address, int port) throws IOException;

        InetSocketAddress send(InetSocketAddress target) throws IOException;

        /** Ends the run because the node needs something that real processes lack. */
        void reject(String feature) throws IOException;
    }

    private JdkHooks() {}

    public static void install(Machine machine) {
        MACHINE.set(machine);
    }

    public static String path(String path) {
        return machine().path(path);
    }

    public static @Nullable File path(@Nullable File file) {
        return file == null ? null : new File(path(file.getPath()));
    }

    public static byte[] path(byte[] path) {
        return path(new String(path, FILE_NAMES)).getBytes(FILE_NAMES);
    }

    /** A relative target is relative to its link, and not to the working directory. */
    public static byte[] linkTarget(byte[] target) {
        return target.length > 0 && target[0] == '/' ? path(target) : target;
    }

    public static InetAddress localHost() {
        return machine().localHost();
    }

    public static InetSocketAddress bind(InetAddress address, int port) throws IOException {
        return machine().bind(address, port);
    }

    public static InetSocketAddress connect(InetAddress address, int port) throws IOException {
        return machine().connect(address, port);
    }

    public static InetSocketAddress send(InetSocketAddress target) throws IOException {
        return machine().send(target);
    }

    public static void join() throws IOException {
        machine().reject("multicast");
    }

    /** A subprocess would escape the other hooks. */
    public static void startProcess() throws IOException {
        throw new IOException("Lockstep lets a server start no other process");
    }

    /** Native code would escape the other hooks. Libraries such as Netty fall back to the JDK. */
    public static @Nullable Class<?> loadLibrary(@Nullable Class<?> caller) {
        ClassLoader loader = caller == null ? null : caller.getClassLoader();
        if (loader != null && !loader.equals(ClassLoader.getPlatformClassLoader())) {
            throw new UnsatisfiedLinkError("Lockstep lets a server load no native library");
        }
        return caller;
    }

    private static Machine machine() {
        return Objects.requireNonNull(MACHINE.get());
    }
}
