package dev.lockstep.threads.files;

import dev.lockstep.node.Storage;
import dev.lockstep.threads.scheduler.Incarnation;
import java.io.File;
import java.util.List;

/** The files of one incarnation of a node. */
public final class NodeFiles {
    /** The classes that carry a {@link dev.lockstep.threads.substitution.Replaces}, or whose methods do. */
    public static final List<Class<?>> SUBSTITUTES = List.of(
            FileMethods.class,
            PathMethods.class,
            GuestFileDescriptor.class,
            GuestFileInputStream.class,
            GuestFileOutputStream.class,
            GuestFileReader.class,
            GuestFileWriter.class,
            GuestPrintStream.class,
            GuestPrintWriter.class,
            GuestRandomAccessFile.class);

    static final String TEMP_DIRECTORY = "/tmp";

    private final NodeFileSystem fileSystem;

    /** Recovers the files from the storage, which must not be kept. */
    public NodeFiles(Storage storage, FileHost host) {
        fileSystem = new NodeFileSystem(new Volume(storage, host));
    }

    /**
     * Whether a method or constructor of the JDK that has no substitute would reach a real file.
     *
     * @param owner internal name of the class, such as {@code java/io/File}
     */
    public static boolean reachesRealFiles(String owner, String name, String descriptor) {
        return RealFileCalls.contains(owner, name, descriptor);
    }

    /** The files of the calling guest thread's node. */
    static NodeFileSystem current() {
        return Incarnation.current().service(NodeFiles.class).fileSystem;
    }

    static NodePath pathOf(File file) {
        return current().getPath(file.getPath().replace(File.separatorChar, '/'));
    }

    NodeFileSystem fileSystem() {
        return fileSystem;
    }
}
