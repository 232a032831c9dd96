package dev.lockstep.threads.files;

import dev.lockstep.node.FileListener;
import dev.lockstep.node.FileListener.Call;
import dev.lockstep.threads.files.FileChange.ResizeFile;
import dev.lockstep.threads.files.FileChange.SetFileAttributes;
import dev.lockstep.threads.files.FileChange.WriteFile;
import dev.lockstep.threads.scheduler.CallSites;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Shows a {@link FileTree} and its changes to a listener. */
record ObservedFiles(FileTree tree, FileListener listener) implements FileListener.Files {

    /** Reports a change that has been applied. */
    void changed(FileChange change, Call writing) {
        if (change instanceof WriteFile write) {
            listener.called(writing, write.inode(), write.offset(), write.offset() + write.sizeBytes());
        } else if (change instanceof ResizeFile resize) {
            listener.called(Call.RESIZE, resize.inode(), resize.size(), Volume.CAPACITY_BYTES);
        } else if (!(change instanceof SetFileAttributes)) {
            listener.namesChanged();
        }
    }

    @Override
    public SortedMap<Long, String> paths() {
        SortedMap<Long, String> paths = new TreeMap<>();
        addPaths("", tree.root(), paths);
        return paths;
    }

    private static void addPaths(String path, Inode inode, SortedMap<Long, String> paths) {
        if (!inode.isDirectory && inode.target == null) {
            paths.putIfAbsent(inode.id, path);
        }
        inode.entries.forEach((name, child) -> addPaths(path + "/" + name, child, paths));
    }

    @Override
    public long size(long inode) {
        return tree.contentOf(inode).size();
    }

    @Override
    public long nextData(long inode, long offset) {
        return tree.contentOf(inode).nextData(offset);
    }

    @Override
    public byte[] read(long inode, long offset, int length) {
        byte[] bytes = new byte[(int) Math.max(0, Math.min(length, size(inode) - offset))];
        tree.contentOf(inode).read(offset, ByteBuffer.wrap(bytes));
        return bytes;
    }

    @Override
    public Supplier<List<StackTraceElement>> stack() {
        Throwable here = new Throwable();
        return () -> List.of(CallSites.ofGuest(here.getStackTrace()));
    }
}
