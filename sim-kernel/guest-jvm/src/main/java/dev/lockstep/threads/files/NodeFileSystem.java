package dev.lockstep.threads.files;

import dev.lockstep.threads.scheduler.GapTracker;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A guest's default file system. */
final class NodeFileSystem extends FileSystem {
    private final Volume volume;
    private final NodeFileProvider provider = new NodeFileProvider(this);
    private final NodeFileStore store;

    NodeFileSystem(Volume volume) {
        this.volume = volume;
        this.store = new NodeFileStore(volume);
    }

    Volume volume() {
        return volume;
    }

    FileStore store() {
        return store;
    }

    @Override
    public FileSystemProvider provider() {
        return provider;
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException("the default file system cannot be closed");
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public String getSeparator() {
        return "/";
    }

    @Override
    public Iterable<Path> getRootDirectories() {
        return List.of(getPath("/"));
    }

    @Override
    public Iterable<FileStore> getFileStores() {
        return List.of(store);
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
        return Collections.unmodifiableSet(new TreeSet<>(AttributeView.NAMES));
    }

    @Override
    public NodePath getPath(String first, String... more) {
        String text = first;
        for (String name : more) {
            text = text.isEmpty() ? name : text + "/" + name;
        }
        return NodePath.parse(this, text);
    }

    /** Delegates to the JDK, whose matchers use only the string form of a path. */
    @Override
    public PathMatcher getPathMatcher(String syntaxAndPattern) {
        return FileSystems.getDefault().getPathMatcher(syntaxAndPattern);
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
        throw GapTracker.refuse(
                UnsupportedOperationException::new, "it looks up users (FileSystem.getUserPrincipalLookupService)");
    }

    @Override
    public WatchService newWatchService() {
        return new NodeWatchService(volume.watches());
    }
}
