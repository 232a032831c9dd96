package dev.lockstep.threads.files;

import dev.lockstep.node.Storage;
import dev.lockstep.testing.RecordingStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A host that writes at once to a storage that can be crashed after any write. */
final class TestDisk implements FileHost {
    final RecordingStorage storage;
    final NodeFileSystem files;
    boolean isFailing;
    boolean isFull;
    boolean isInterrupted;
    long nowMillis;
    int syncs;
    /** What other threads do while one waits for a sync. */
    Runnable duringSync = () -> {};

    TestDisk() {
        this(new RecordingStorage());
    }

    TestDisk(RecordingStorage storage) {
        this.storage = storage;
        files = new NodeFiles(storage, this).fileSystem();
    }

    NodePath path(String text) {
        return files.getPath(text);
    }

    TestDisk afterPowerLoss() {
        return new TestDisk(storage.afterLosingUnsynced());
    }

    TestDisk afterKeeping(int writes) {
        return new TestDisk(storage.afterKeeping(writes));
    }

    int writes() {
        return storage.writes().size();
    }

    /** Every name with its content, permissions and time. */
    Map<String, String> state() throws IOException {
        Map<String, String> state = contents(path("/"));
        for (String name : List.copyOf(state.keySet())) {
            state.merge(name, Files.readAttributes(path(name), "posix:*").toString(), String::concat);
        }
        return state;
    }

    /** Every name below a directory of any file system, with a digest of its content. */
    static Map<String, String> contents(Path root) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.toList()) {
                contents.put(
                        root.relativize(path).toString(),
                        Files.isDirectory(path) ? "directory" : digest(Files.readAllBytes(path)));
            }
        }
        return contents;
    }

    static String digest(byte[] bytes) {
        return bytes.length + " bytes, hash " + Arrays.hashCode(bytes);
    }

    @Override
    public void write(Consumer<Storage> writes) {
        writes.accept(storage);
    }

    @Override
    public void sync(long inode) {
        syncs++;
        storage.force();
        duringSync.run();
    }

    @Override
    public boolean isFailing() {
        return isFailing;
    }

    @Override
    public boolean isFull() {
        return isFull;
    }

    @Override
    public boolean isInterrupted() {
        return isInterrupted;
    }

    @Override
    public long currentTimeMillis() {
        return nowMillis;
    }
}
