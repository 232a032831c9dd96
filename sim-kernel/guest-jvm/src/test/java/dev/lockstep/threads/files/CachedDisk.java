package dev.lockstep.threads.files;

import dev.lockstep.host.DiskFate;
import dev.lockstep.host.DiskModel;
import dev.lockstep.machine.SimulatedStorage;
import dev.lockstep.machine.StorageHost;
import dev.lockstep.node.Message;
import dev.lockstep.node.Storage;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Consumer;

/** A machine with a page cache, whose syncs take no time. */
final class CachedDisk implements FileHost, StorageHost {
    final SimulatedStorage storage;
    long nowNanos;
    Consumer<Object> onRecord = logRecord -> {};
    private final boolean hasDurableNewFiles;
    private NodeFileSystem files;

    CachedDisk(long seed, boolean hasDurableNewFiles) {
        this.hasDurableNewFiles = hasDurableNewFiles;
        storage = new SimulatedStorage(0, seed, DiskModel.INSTANT, this);
        files = boot();
    }

    NodePath path(String text) {
        return files.getPath(text);
    }

    Inode inode(Path path) throws IOException {
        return files.volume().existing((NodePath) path);
    }

    PageCache cache() {
        return Objects.requireNonNull(PageCache.of(storage));
    }

    void crash(DiskFate fate) {
        storage.crash(nowNanos, fate);
        files = boot();
    }

    void fsync(String name) throws IOException {
        try (FileChannel channel = FileChannel.open(path(name))) {
            channel.force(false);
        }
    }

    /** Returns a file's text, or "missing". */
    String read(String name) throws IOException {
        return Files.exists(path(name)) ? Files.readString(path(name)) : "missing";
    }

    private NodeFileSystem boot() {
        cache().setDurableNewFiles(hasDurableNewFiles);
        return new NodeFiles(storage, this).fileSystem();
    }

    @Override
    public void write(Consumer<Storage> writes) {
        writes.accept(storage);
    }

    @Override
    public void sync(long inode) {
        cache().restrictNextSync(inode);
        storage.force();
    }

    @Override
    public void wrote(Object value) {
        onRecord.accept(value);
    }

    @Override
    public boolean isFailing() {
        return false;
    }

    @Override
    public boolean isFull() {
        return false;
    }

    @Override
    public boolean isInterrupted() {
        return false;
    }

    @Override
    public long currentTimeMillis() {
        return 0;
    }

    @Override
    public long startNanos() {
        return nowNanos;
    }

    @Override
    public long instantNanos() {
        return nowNanos;
    }

    @Override
    public void blockUntil(long timeNanos) {}

    @Override
    public void deliverToSelf(long atNanos, Message message) {}
}
