package dev.lockstep.threads.files;

import dev.lockstep.threads.files.FileChange.CreateDirectory;
import dev.lockstep.threads.files.FileChange.CreateFile;
import dev.lockstep.threads.files.FileChange.CreateSymbolicLink;
import dev.lockstep.threads.files.FileChange.DeleteFile;
import dev.lockstep.threads.files.FileChange.LinkFile;
import dev.lockstep.threads.files.FileChange.RenameFile;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.util.ArrayList;
import java.util.List;

/** The watched directories of an incarnation. Changes are reported at once, as by Linux's inotify. */
final class Watches {
    private final List<NodeWatchService.Key> keys = new ArrayList<>();

    boolean isEmpty() {
        return keys.isEmpty();
    }

    void add(NodeWatchService.Key key) {
        keys.add(key);
    }

    void remove(NodeWatchService.Key key) {
        keys.remove(key);
    }

    List<NodeWatchService.Key> keys() {
        return List.copyOf(keys);
    }

    /** Reports a change of directory entries that has been applied to the tree. */
    void changed(FileChange change, FileTree tree) {
        switch (change) {
            case CreateFile file -> signal(StandardWatchEventKinds.ENTRY_CREATE, file.path(), tree);
            case CreateDirectory directory -> signal(StandardWatchEventKinds.ENTRY_CREATE, directory.path(), tree);
            case CreateSymbolicLink link -> signal(StandardWatchEventKinds.ENTRY_CREATE, link.path(), tree);
            case LinkFile link -> signal(StandardWatchEventKinds.ENTRY_CREATE, link.path(), tree);
            case RenameFile rename -> {
                signal(StandardWatchEventKinds.ENTRY_DELETE, rename.from(), tree);
                signal(StandardWatchEventKinds.ENTRY_CREATE, rename.to(), tree);
            }
            case DeleteFile delete -> signal(StandardWatchEventKinds.ENTRY_DELETE, delete.path(), tree);
            case FileChange.InodeChange _, FileChange.FileCheckpoint _ -> {}
        }
        keys().stream()
                .filter(key -> key.directory.links == 0 && !key.directory.isSystem())
                .forEach(NodeWatchService.Key::invalidate);
    }

    void signal(WatchEvent.Kind<Path> kind, String path, FileTree tree) {
        Inode parent = tree.parentOf(path);
        String name = path.substring(path.lastIndexOf('/') + 1);
        for (NodeWatchService.Key key : keys) {
            if (key.directory == parent && !name.isEmpty()) {
                key.add(kind, name);
            }
        }
    }
}
