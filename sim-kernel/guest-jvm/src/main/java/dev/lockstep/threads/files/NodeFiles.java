package dev.lockstep.threads.files;

import dev.lockstep.node.Storage;
import dev.lockstep.threads.jdk.rewritten.GuestAsynchronousFileChannel;
import dev.lockstep.threads.scheduler.Incarnation;
import java.io.File;
import java.util.List;

/** The files of one incarnation of a node. */
public final class NodeFiles {
    /** The classes annotated with {@link dev.lockstep.threads.substitution.Replaces}, directly or on their methods. */
    public static final List<Class<?>> SUBSTITUTES = List.of(
            FileMethods.class,
            PathMethods.class,
            MappedFiles.class,
            MappedSegments.class,
            GuestFileDescriptor.class,
            GuestFileInputStream.class,
            GuestFileOutputStream.class,
            GuestFileReader.class,
            GuestFileWriter.class,
            GuestPrintStream.class,
            GuestPrintWriter.class,
            GuestRandomAccessFile.class,
            GuestAsynchronousFileChannel.class,
            GuestZipFile.class,
            GuestJarFile.class,
            ZipFileSystems.class,
            ClassResources.class,
            XmlFiles.class);

    static final String TEMP_DIRECTORY = "/tmp";

    private final NodeFileSystem fileSystem;

    /** Recovers the files from the storage. No reference to the storage is retained. */
    public NodeFiles(Storage storage, FileHost host) {
        fileSystem = new NodeFileSystem(new Volume(storage, host));
    }

    /**
     * Returns whether a JDK method or constructor without a substitute would access the real file system.
     *
     * @param owner the internal name of the class, such as {@code java/io/File}
     */
    public static boolean reachesRealFiles(String owner, String name, String descriptor) {
        return RealFileCalls.contains(owner, name, descriptor);
    }

    /** Returns the file system of the calling guest thread's node. */
    static NodeFileSystem current() {
        return Incarnation.current().service(NodeFiles.class).fileSystem;
    }

    /** Closes the real files behind the archives that an ended incarnation has left open. */
    public static void release(Incarnation incarnation) {
        Archives.of(incarnation).closeAll();
    }

    static NodePath pathOf(File file) {
        return current().getPath(FileNames.of(file));
    }

    NodeFileSystem fileSystem() {
        return fileSystem;
    }

    /** Returns the writable memory mappings. */
    public MappedFiles mappings() {
        return fileSystem.volume().mappings();
    }
}
