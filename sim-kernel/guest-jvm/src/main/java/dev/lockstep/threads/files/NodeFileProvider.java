package dev.lockstep.threads.files;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.lockstep.threads.scheduler.Incarnation;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemAlreadyExistsException;
import java.nio.file.LinkOption;
import java.nio.file.NotLinkException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.spi.FileSystemProvider;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link java.nio.file.Files} and {@link FileChannel#open} on a {@link Volume}, with the same sequence of
 * system calls as the JDK on Linux.
 */
final class NodeFileProvider extends FileSystemProvider {
    private final NodeFileSystem fileSystem;

    NodeFileProvider(NodeFileSystem fileSystem) {
        this.fileSystem = fileSystem;
    }

    @Override
    public String getScheme() {
        return "file";
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
        throw new FileSystemAlreadyExistsException(uri.toString());
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        return fileSystem;
    }

    @Override
    public Path getPath(URI uri) {
        if (uri.isAbsolute() && !getScheme().equalsIgnoreCase(uri.getScheme())) {
            return ZipFileSystems.pathOf(uri);
        }
        return fileSystem.getPath(FileNames.of(new File(uri)));
    }

    @Override
    public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        return new NodeFileChannel(open(path, options, attributes), true);
    }

    /**
     * Returns an uninterruptible channel, because the JDK builds its input streams and {@code readAllBytes} on this
     * method, and they ignore interrupts.
     */
    @Override
    public SeekableByteChannel newByteChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
        return new NodeFileChannel(open(path, options, attributes), false);
    }

    /** Overridden because the inherited stream would hold a real monitor during a synchronous write. */
    @Override
    public OutputStream newOutputStream(Path path, OpenOption... options) throws IOException {
        Set<OpenOption> all =
                new LinkedHashSet<>(options.length == 0 ? List.of(CREATE, TRUNCATE_EXISTING) : List.of(options));
        if (all.contains(READ)) {
            throw new IllegalArgumentException("READ is not allowed for an output stream");
        }
        all.add(WRITE);
        return new GuestFileOutputStream(open(path, all));
    }

    @Override
    public AsynchronousFileChannel newAsynchronousFileChannel(
            Path path, Set<? extends OpenOption> options, ExecutorService executor, FileAttribute<?>... attributes) {
        throw Incarnation.current().reject("it uses asynchronous file I/O (AsynchronousFileChannel.open)");
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(Path directory, DirectoryStream.Filter<? super Path> filter)
            throws IOException {
        return new Listing(NodePath.cast(directory), filter);
    }

    @Override
    public void createDirectory(Path directory, FileAttribute<?>... attributes) throws IOException {
        volume().createDirectory(NodePath.cast(directory), AttributeView.mode(attributes, Inode.DIRECTORY_MODE));
    }

    @Override
    public void createLink(Path link, Path existing) throws IOException {
        volume().link(NodePath.cast(link), NodePath.cast(existing));
    }

    @Override
    public void createSymbolicLink(Path link, Path target, FileAttribute<?>... attributes) throws IOException {
        if (attributes.length > 0) {
            throw new UnsupportedOperationException("a symbolic link has no initial attributes");
        }
        volume().createSymbolicLink(NodePath.cast(link), NodePath.cast(target).toString());
    }

    @Override
    public Path readSymbolicLink(Path link) throws IOException {
        String target = volume().existing(NodePath.cast(link), false).target;
        if (target == null) {
            throw new NotLinkException(link.toString());
        }
        return fileSystem.getPath(target);
    }

    @Override
    public void delete(Path path) throws IOException {
        volume().delete(NodePath.cast(path));
    }

    @Override
    public void copy(Path source, Path target, CopyOption... options) throws IOException {
        if (List.of(options).contains(StandardCopyOption.ATOMIC_MOVE)) {
            throw new UnsupportedOperationException("a copy cannot be atomic");
        }
        Inode inode = volume().existing(NodePath.cast(source), NodePath.followsLinks(options));
        NodePath to = NodePath.cast(target);
        if (vacate(to, inode, options)) {
            Inode copy = volume().copy(inode, to);
            if (List.of(options).contains(StandardCopyOption.COPY_ATTRIBUTES)) {
                volume().setAttributes(to, copy, inode.mode, inode.modifiedMillis);
            }
        }
    }

    /** Without {@code ATOMIC_MOVE}, the target is deleted first, so a crash can leave no file at the target path. */
    @Override
    public void move(Path source, Path target, CopyOption... options) throws IOException {
        NodePath to = NodePath.cast(target);
        if (List.of(options).contains(StandardCopyOption.ATOMIC_MOVE)
                || vacate(to, volume().existing(NodePath.cast(source), false), options)) {
            volume().rename(NodePath.cast(source), to);
        }
    }

    @Override
    public boolean isSameFile(Path first, Path second) throws IOException {
        return first.equals(second) || (second instanceof NodePath && existing(first) == existing(second));
    }

    @Override
    public boolean isHidden(Path path) {
        Path name = path.getFileName();
        return name != null && name.toString().startsWith(".");
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
        existing(path);
        return fileSystem.store();
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        Inode inode = existing(path);
        if (List.of(modes).contains(AccessMode.WRITE) && inode.isSystem() && !inode.isDevice()) {
            throw Volume.readOnly(NodePath.cast(path));
        }
        if (List.of(modes).contains(AccessMode.EXECUTE) && !inode.isDirectory && (inode.mode & 0111) == 0) {
            throw new AccessDeniedException(path.toString());
        }
    }

    @Override
    public <V extends FileAttributeView> @Nullable V getFileAttributeView(
            Path path, Class<V> type, LinkOption... options) {
        return type.isAssignableFrom(PosixFileAttributeView.class) ? type.cast(view(path, options)) : null;
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        if (!type.isAssignableFrom(PosixFileAttributes.class)) {
            throw new UnsupportedOperationException(type.getName() + " is not supported");
        }
        return type.cast(view(path, options).readAttributes());
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options) throws IOException {
        return view(path, options).read(attributes);
    }

    @Override
    public void setAttribute(Path path, String attribute, Object value, LinkOption... options) throws IOException {
        view(path, options).set(attribute, value);
    }

    /**
     * Deletes the target of a copy or move, if the options allow it. Returns false if the target is the source, in
     * which case there is nothing to do.
     */
    private boolean vacate(NodePath target, Inode source, CopyOption... options) throws IOException {
        Inode existing = volume().find(target, false);
        if (existing != null && existing != source) {
            if (!List.of(options).contains(StandardCopyOption.REPLACE_EXISTING)) {
                throw new FileAlreadyExistsException(target.toString());
            }
            volume().delete(target);
        }
        return existing != source;
    }

    private static OpenFile open(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        if (options.contains(StandardOpenOption.CREATE_NEW)) {
            ZipFileSystems.rejectUpdate(path);
        }
        return new OpenFile(NodePath.cast(path), options, AttributeView.mode(attributes, Inode.FILE_MODE));
    }

    private static AttributeView view(Path path, LinkOption... options) {
        return new AttributeView(NodePath.cast(path), options);
    }

    private Inode existing(Path path) throws IOException {
        return volume().existing(NodePath.cast(path));
    }

    private Volume volume() {
        return fileSystem.volume();
    }
}
