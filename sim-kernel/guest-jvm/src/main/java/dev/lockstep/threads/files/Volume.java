package dev.lockstep.threads.files;

import dev.lockstep.node.FileListener;
import dev.lockstep.node.Storage;
import dev.lockstep.threads.files.FileChange.CreateDirectory;
import dev.lockstep.threads.files.FileChange.CreateFile;
import dev.lockstep.threads.files.FileChange.CreateSymbolicLink;
import dev.lockstep.threads.files.FileChange.DeleteFile;
import dev.lockstep.threads.files.FileChange.InodeChange;
import dev.lockstep.threads.files.FileChange.LinkFile;
import dev.lockstep.threads.files.FileChange.RenameFile;
import dev.lockstep.threads.files.FileChange.ResizeFile;
import dev.lockstep.threads.files.FileChange.SetFileAttributes;
import dev.lockstep.threads.files.FileChange.WriteFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.StandardWatchEventKinds;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The file system's system calls. Each validates its arguments and the disk state as Linux does, then journals its
 * changes.
 */
final class Volume {
    /** The unit of atomic writes: a crash cannot tear a sector. */
    static final int SECTOR_BYTES = 512;

    static final long CAPACITY_BYTES = 1L << 40;

    /** A large write is split into about this many records, of several sectors each. */
    private static final int MAX_PIECES = 32;

    private static final int COPY_BYTES = 1 << 20;

    /** The number of symbolic links that Linux follows in one path. */
    private static final int MAX_LINKS = 40;

    private final FileHost host;
    private final Journal journal;
    private final FileTree tree;
    private final MappedFiles mappings;
    private final SystemFiles system;
    private final Watches watches = new Watches();

    /** An absolute, normalized path whose parent exists, and its inode, if any. */
    private record Entry(String path, @Nullable Inode inode) {}

    Volume(Storage storage, FileHost host) {
        this.host = host;
        this.journal = new Journal(storage, host);
        this.tree = journal.tree();
        this.mappings = new MappedFiles(journal, host);
        this.system = new SystemFiles(host);
    }

    Watches watches() {
        return watches;
    }

    MappedFiles mappings() {
        return mappings;
    }

    /** Returns the inode at the path, or null if there is none. */
    @Nullable
    Inode find(NodePath path) {
        return find(path, true);
    }

    @Nullable
    Inode find(NodePath path, boolean followsLink) {
        try {
            return resolve(path, followsLink).inode;
        } catch (IOException missingParent) {
            return null;
        }
    }

    Inode existing(NodePath path) throws IOException {
        return existing(path, true);
    }

    Inode existing(NodePath path, boolean followsLink) throws IOException {
        Inode inode = resolve(path, followsLink).inode;
        if (inode == null) {
            throw new NoSuchFileException(path.toString());
        }
        return inode;
    }

    /** Returns the absolute path without symbolic links. Only its last name may be missing. */
    String realPath(NodePath path) throws IOException {
        String real = resolve(path, true).path;
        return real.isEmpty() ? "/" : real;
    }

    /** Returns the names in a directory, in the order of a listing. */
    List<String> list(NodePath path) throws IOException {
        Inode inode = existing(path);
        if (!inode.isDirectory) {
            throw new NotDirectoryException(path.toString());
        }
        Set<String> names = new TreeSet<>(inode.entries.keySet());
        names.addAll(system.namesIn(realPath(path)));
        return Listing.ordered(names, host.listingSalt());
    }

    void createSymbolicLink(NodePath link, String target) throws IOException {
        if (target.isEmpty()) {
            throw new NoSuchFileException(link.toString());
        }
        record(link, new CreateSymbolicLink(vacant(link), tree.unusedId(), target, host.currentTimeMillis()));
    }

    Inode createFile(NodePath path, int mode) throws IOException {
        record(path, new CreateFile(vacant(path), tree.unusedId(), mode, host.currentTimeMillis()));
        return existing(path);
    }

    void createDirectory(NodePath path, int mode) throws IOException {
        record(path, new CreateDirectory(vacant(path), tree.unusedId(), mode, host.currentTimeMillis()));
    }

    void link(NodePath link, NodePath target) throws IOException {
        Inode inode = existing(target, false);
        String path = vacant(link);
        if (inode.isSystem()) {
            throw new FileSystemException(link.toString(), target.toString(), "Invalid cross-device link");
        }
        if (inode.isDirectory) {
            throw new FileSystemException(link.toString(), target.toString(), "Operation not permitted");
        }
        record(link, new LinkFile(path, inode.id, host.currentTimeMillis()));
    }

    void delete(NodePath path) throws IOException {
        Inode inode = existing(path, false);
        if (!inode.entries.isEmpty()) {
            throw new DirectoryNotEmptyException(path.toString());
        }
        record(path, new DeleteFile(removable(path), host.currentTimeMillis()));
    }

    /**
     * Implements {@code rename(2)}, which atomically replaces a file with a file, or an empty directory with a
     * directory.
     */
    void rename(NodePath from, NodePath to) throws IOException {
        resolve(from, false);
        Entry target = resolve(to, false);
        Inode inode = existing(from, false);
        if (target.inode == inode) {
            return;
        }
        String source = removable(from);
        String obstacle = target.path.startsWith(source + "/") ? "Invalid argument" : obstacle(inode, target.inode);
        if (obstacle != null) {
            throw new FileSystemException(from.toString(), to.toString(), obstacle);
        }
        prepareParent(to, target.path);
        record(from, new RenameFile(source, removable(to), host.currentTimeMillis()));
    }

    /** Copies a file. If the source is a directory, creates an empty directory. */
    Inode copy(Inode source, NodePath to) throws IOException {
        if (source.target != null) {
            createSymbolicLink(to, source.target);
            return existing(to, false);
        }
        if (source.isDirectory) {
            createDirectory(to, source.mode);
            return existing(to);
        }
        mappings.collect(source);
        Inode copy = createFile(to, source.mode);
        ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(COPY_BYTES, source.content.size()));
        while (source.content.read(copy.content.size(), buffer.clear()) > 0) {
            write(to, copy, copy.content.size(), buffer.flip());
        }
        return copy;
    }

    /** Writes all remaining bytes. The write is split into records at sector boundaries, where a crash can tear it. */
    void write(NodePath path, Inode inode, long offset, ByteBuffer source) throws IOException {
        if (inode.isDevice()) {
            source.position(source.limit());
            return;
        }
        if (offset > CAPACITY_BYTES - source.remaining()) {
            throw new IOException("File too large");
        }
        mappings.collect(inode);
        long pieceBytes = (source.remaining() / (MAX_PIECES * SECTOR_BYTES) + 1L) * SECTOR_BYTES;
        for (long next = offset; source.hasRemaining(); ) {
            int length = (int) Math.min(source.remaining(), pieceBytes - next % SECTOR_BYTES);
            Block data = Block.of(source, source.position(), length);
            update(inode, new WriteFile(path.toString(), inode.id, next, data, host.currentTimeMillis()));
            source.position(source.position() + length);
            next += length;
        }
        modified(path, inode);
    }

    void resize(NodePath path, Inode inode, long size) throws IOException {
        if (inode.isDevice()) {
            throw new IOException("Invalid argument");
        }
        if (size > CAPACITY_BYTES) {
            throw new IOException("File too large");
        }
        mappings.collect(inode);
        update(inode, new ResizeFile(path.toString(), inode.id, size, host.currentTimeMillis()));
        modified(path, inode);
    }

    void setAttributes(NodePath path, Inode inode, int mode, long modifiedMillis) throws IOException {
        if (inode.isSystem()) {
            throw readOnly(path);
        }
        record(path, new SetFileAttributes(path.toString(), inode.id, mode, modifiedMillis));
        modified(path, inode);
    }

    /**
     * Implements {@code fsync(2)} and {@code fdatasync(2)}. Other guest threads run during the sync, so the caller must not hold a
     * real lock.
     */
    void sync(Inode inode) throws IOException {
        sync(inode, 0, Long.MAX_VALUE);
    }

    /** Implements {@code msync(2)}: like {@link #sync(Inode)}, but collects only the stores into a range. */
    void sync(Inode inode, long from, long to) throws IOException {
        if (inode.isSystem()) {
            return;
        }
        requireDisk(false);
        mappings.collect(inode, from, to);
        FileListener listener = host.listener();
        Runnable completion = listener == null ? () -> {} : listener.syncing(inode.id);
        host.sync(inode.id);
        completion.run();
    }

    /** Reads until the buffer is full or the file ends, and returns the number of bytes read. */
    int read(Inode inode, long offset, ByteBuffer target) {
        mappings.collect(inode);
        int count = inode.content.read(offset, target);
        FileListener listener = host.listener();
        if (listener != null) {
            listener.called(FileListener.Call.READ, inode.id, offset, offset + count);
        }
        return count;
    }

    boolean isInterrupted() {
        return host.isInterrupted();
    }

    long freeBytes() {
        return host.isFull() ? 0 : CAPACITY_BYTES - tree.liveBytes();
    }

    private void update(Inode inode, InodeChange change) throws IOException {
        requireDisk(change.sizeBytes() > 0);
        journal.record(change);
        if (inode.links == 0) {
            // deleted but still open: the disk does the work, but the tree no longer has the file
            change.applyTo(inode);
        }
    }

    private void record(NodePath path, FileChange change) throws IOException {
        String error = diskError(change.sizeBytes() > 0);
        if (error != null) {
            throw new FileSystemException(path.toString(), null, error);
        }
        journal.record(change);
        if (!watches.isEmpty()) {
            watches.changed(change, tree);
        }
    }

    /** Tells the watchers of the directory through which a file was opened, if the file is still there. */
    private void modified(NodePath path, Inode inode) throws IOException {
        if (!watches.isEmpty() && find(path) == inode) {
            watches.signal(StandardWatchEventKinds.ENTRY_MODIFY, realPath(path), tree);
        }
    }

    private void requireDisk(boolean needsSpace) throws IOException {
        String error = diskError(needsSpace);
        if (error != null) {
            throw new IOException(error);
        }
    }

    private @Nullable String diskError(boolean needsSpace) {
        if (host.isFailing()) {
            return "Input/output error";
        }
        return needsSpace && host.isFull() ? "No space left on device" : null;
    }

    private static @Nullable String obstacle(Inode source, @Nullable Inode target) {
        if (target == null) {
            return null;
        }
        if (source.isDirectory != target.isDirectory) {
            return target.isDirectory ? "Is a directory" : "Not a directory";
        }
        return target.entries.isEmpty() ? null : "Directory not empty";
    }

    private String vacant(NodePath path) throws IOException {
        Entry entry = resolve(path, false);
        if (entry.inode != null) {
            throw new FileAlreadyExistsException(path.toString());
        }
        prepareParent(path, entry.path);
        return entry.path;
    }

    /** Moves a system directory such as {@code /dev} to the disk, when the guest first adds a file to it. */
    private void prepareParent(NodePath path, String absolute) throws IOException {
        if (!SystemFiles.mayContain(absolute) || tree.parentOf(absolute) != null) {
            return;
        }
        if (ClassPathFiles.contains(absolute)) {
            throw readOnly(path);
        }
        String parent = absolute.substring(0, absolute.lastIndexOf('/'));
        prepareParent(path, parent);
        record(path, new CreateDirectory(parent, tree.unusedId(), Inode.DIRECTORY_MODE, host.currentTimeMillis()));
    }

    private String removable(NodePath path) throws IOException {
        Entry entry = resolve(path, false);
        if (entry.inode == tree.root()) {
            throw new FileSystemException(path.toString(), null, "Device or resource busy");
        }
        if (entry.inode != null && entry.inode.isSystem()) {
            throw readOnly(path);
        }
        return entry.path;
    }

    static FileSystemException readOnly(NodePath path) {
        return new FileSystemException(path.toString(), null, "Read-only file system");
    }

    /** Walks a path. A symbolic link is followed unless it is the last name and {@code followsLast} is false. */
    private Entry resolve(NodePath path, boolean followsLast) throws IOException {
        Deque<Entry> parents = new ArrayDeque<>();
        Entry entry = new Entry("", tree.root());
        List<String> names = path.names();
        int links = 0;
        int next = 0;
        while (next < names.size()) {
            String name = names.get(next++);
            Inode directory = directoryAt(entry, path);
            if (name.equals("..")) {
                entry = parents.isEmpty() ? entry : parents.pop();
            } else if (!name.equals(".") && !name.isEmpty()) {
                Entry child = child(directory, entry.path + "/" + name, name);
                String target = child.inode == null ? null : child.inode.target;
                if (target == null || (next == names.size() && !followsLast)) {
                    parents.push(entry);
                    entry = child;
                } else if (++links > MAX_LINKS) {
                    throw tooManyLinks(path);
                } else {
                    names = Stream.concat(
                                    Stream.of(target.split("/", -1)),
                                    names.stream().skip(next))
                            .toList();
                    next = 0;
                    if (target.startsWith("/")) {
                        parents.clear();
                        entry = new Entry("", tree.root());
                    }
                }
            }
        }
        return entry;
    }

    static FileSystemException tooManyLinks(NodePath path) {
        return new FileSystemException(path.toString(), null, "Too many levels of symbolic links");
    }

    private static Inode directoryAt(Entry entry, NodePath path) throws IOException {
        if (entry.inode == null) {
            throw new NoSuchFileException(path.toString());
        }
        if (!entry.inode.isDirectory) {
            throw new FileSystemException(path.toString(), null, "Not a directory");
        }
        return entry.inode;
    }

    private Entry child(Inode directory, String path, String name) {
        Inode inode = directory.entries.get(name);
        return new Entry(path, inode != null ? inode : system.find(path));
    }
}
