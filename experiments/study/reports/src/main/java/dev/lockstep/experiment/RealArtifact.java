package dev.lockstep.experiment;

import dev.lockstep.realtime.Disks;
import dev.lockstep.realtime.Transport;
import dev.lockstep.store.LockstepVersion;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Loads TCP and file storage by name, so that only their users need Netty and Kryo. */
final class RealArtifact {

    private RealArtifact() {}

    static Class<?> requireTcp() {
        return load("dev.lockstep.tcp.TcpTransport", "withTcp");
    }

    static Class<?> requireFiles() {
        return load("dev.lockstep.disk.FileDisks", "withFiles");
    }

    static Transport tcp() {
        Consumer<String> warnings = line -> System.err.println("lockstep: " + line);
        try {
            return (Transport) requireTcp().getConstructor(Consumer.class).newInstance(warnings);
        } catch (ReflectiveOperationException e) {
            throw unwrapped(e);
        }
    }

    static Disks files(Path directory, String owner, long seed) {
        try {
            return (Disks) requireFiles()
                    .getMethod("in", Path.class, String.class, long.class)
                    .invoke(null, directory, owner, seed);
        } catch (ReflectiveOperationException e) {
            throw unwrapped(e);
        }
    }

    private static Class<?> load(String name, String method) {
        try {
            return Class.forName(name);
        } catch (ClassNotFoundException | NoClassDefFoundError e) {
            throw new IllegalArgumentException(
                    method + " requires the dependency dev.lockstep:real:" + LockstepVersion.artifact()
                            + ", which brings Netty and Kryo: add it to your build",
                    e);
        }
    }

    private static RuntimeException unwrapped(ReflectiveOperationException failure) {
        return failure.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(failure);
    }
}
