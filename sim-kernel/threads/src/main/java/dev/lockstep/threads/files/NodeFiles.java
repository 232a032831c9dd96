package dev.lockstep.threads.files;

import dev.lockstep.node.Storage;
import java.util.List;

/** The files of one incarnation of a node. */
public final class NodeFiles {
    /** The classes that carry a {@link dev.lockstep.threads.substitution.Replaces}, or whose methods do. */
    public static final List<Class<?>> SUBSTITUTES = List.of();

    /** Recovers the files from the storage, which must not be kept. */
    public NodeFiles(Storage storage, FileHost host) {}

    /**
     * Whether a method or constructor of the JDK that has no substitute would reach a real file.
     *
     * @param owner internal name of the class, such as {@code java/io/File}
     */
    public static boolean reachesRealFiles(String owner, String name, String descriptor) {
        return false;
    }
}
