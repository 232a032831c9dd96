package dev.lockstep.threads.files;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.ProviderMismatchException;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A Unix path, regardless of the host's operating system. The working directory is the root. */
final class NodePath implements Path {
    private final NodeFileSystem fileSystem;
    private final boolean isAbsolute;
    /** The root has no names, and the empty path has one empty name. */
    private final List<String> names;

    private final String text;

    private NodePath(NodeFileSystem fileSystem, boolean isAbsolute, List<String> names) {
        this.fileSystem = fileSystem;
        this.isAbsolute = isAbsolute;
        this.names = names.isEmpty() && !isAbsolute ? List.of("") : List.copyOf(names);
        this.text = (isAbsolute ? "/" : "") + String.join("/", names);
    }

    static NodePath parse(NodeFileSystem fileSystem, String text) {
        if (text.indexOf('\0') >= 0) {
            throw new InvalidPathException(text, "Nul character not allowed");
        }
        List<String> names = new ArrayList<>(Arrays.asList(text.split("/", -1)));
        names.removeIf(String::isEmpty);
        return new NodePath(fileSystem, text.startsWith("/"), names);
    }

    static NodePath cast(Path path) {
        if (Objects.requireNonNull(path) instanceof NodePath own) {
            return own;
        }
        throw new ProviderMismatchException(path + " is not a path of the node's file system");
    }

    List<String> names() {
        return names;
    }

    Volume volume() {
        return fileSystem.volume();
    }

    @Override
    public FileSystem getFileSystem() {
        return fileSystem;
    }

    @Override
    public boolean isAbsolute() {
        return isAbsolute;
    }

    @Override
    public @Nullable Path getRoot() {
        return isAbsolute ? with(true, List.of()) : null;
    }

    @Override
    public @Nullable Path getFileName() {
        return names.isEmpty() ? null : getName(names.size() - 1);
    }

    @Override
    public @Nullable Path getParent() {
        return names.size() > (isAbsolute ? 0 : 1) ? with(isAbsolute, names.subList(0, names.size() - 1)) : null;
    }

    @Override
    public int getNameCount() {
        return names.size();
    }

    @Override
    public Path getName(int index) {
        return subpath(index, index + 1);
    }

    @Override
    public Path subpath(int begin, int end) {
        if (begin < 0 || begin >= end || end > names.size()) {
            throw new IllegalArgumentException("begin=" + begin + " and end=" + end + " are no range of " + text);
        }
        return with(false, names.subList(begin, end));
    }

    @Override
    public boolean startsWith(Path other) {
        return other instanceof NodePath prefix
                && isAbsolute == prefix.isAbsolute
                && Collections.indexOfSubList(names, prefix.names) == 0;
    }

    @Override
    public boolean endsWith(Path other) {
        if (!(other instanceof NodePath suffix) || suffix.isAbsolute) {
            return equals(other);
        }
        int start = names.size() - suffix.names.size();
        return start >= 0 && names.subList(start, names.size()).equals(suffix.names);
    }

    @Override
    public NodePath normalize() {
        List<String> kept = new ArrayList<>();
        for (String name : steps()) {
            boolean isUp = name.equals("..");
            if (isUp && !kept.isEmpty() && !kept.getLast().equals("..")) {
                kept.removeLast();
            } else if (!name.equals(".") && !(isUp && isAbsolute)) {
                kept.add(name);
            }
        }
        return with(isAbsolute, kept);
    }

    @Override
    public Path resolve(Path other) {
        NodePath child = cast(other);
        if (child.isAbsolute) {
            return child;
        }
        List<String> joined = new ArrayList<>(steps());
        joined.addAll(child.steps());
        return with(isAbsolute, joined);
    }

    @Override
    public Path relativize(Path other) {
        NodePath target = cast(other);
        if (isAbsolute != target.isAbsolute) {
            throw new IllegalArgumentException("only one of " + this + " and " + other + " is absolute");
        }
        if (text.isEmpty()) {
            return target;
        }
        List<String> from = normalize().steps();
        List<String> to = target.normalize().steps();
        int common = 0;
        while (common < Math.min(from.size(), to.size()) && from.get(common).equals(to.get(common))) {
            common++;
        }
        if (from.subList(common, from.size()).contains("..")) {
            throw new IllegalArgumentException("there is no relative path from " + this + " to " + other);
        }
        List<String> route = new ArrayList<>(Collections.nCopies(from.size() - common, ".."));
        route.addAll(to.subList(common, to.size()));
        return with(false, route);
    }

    @Override
    public URI toUri() {
        return toUri("");
    }

    /**
     * Returns a URI that starts with {@code file:/} if the authority is null, like the URI of a {@link File}, and with
     * {@code file:///} otherwise.
     */
    URI toUri(@Nullable String authority) {
        Inode inode = volume().find(this);
        boolean endsWithSlash = inode != null && inode.isDirectory && !steps().isEmpty();
        try {
            return new URI("file", authority, toAbsolutePath() + (endsWithSlash ? "/" : ""), null, null);
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public NodePath toAbsolutePath() {
        return with(true, steps());
    }

    @Override
    public Path toRealPath(LinkOption... options) throws IOException {
        boolean followsLinks = followsLinks(options);
        volume().existing(this, followsLinks);
        return followsLinks ? canonical() : toAbsolutePath().normalize();
    }

    static boolean followsLinks(Object[] options) {
        return !Arrays.asList(options).contains(LinkOption.NOFOLLOW_LINKS);
    }

    /** Returns the absolute, normalized path, with the symbolic links of its existing part resolved. */
    NodePath canonical() {
        NodePath absolute = toAbsolutePath();
        for (int count = absolute.names.size(); count > 0; count--) {
            try {
                String real = volume().realPath(with(true, absolute.names.subList(0, count)));
                return fileSystem
                        .getPath(real, absolute.names.stream().skip(count).toArray(String[]::new))
                        .normalize();
            } catch (IOException missingParent) {
                // try a shorter prefix
            }
        }
        return absolute.normalize();
    }

    @Override
    public File toFile() {
        return new File(text);
    }

    @Override
    public WatchKey register(WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers)
            throws IOException {
        if (Objects.requireNonNull(watcher) instanceof NodeWatchService service) {
            return service.register(this, events, modifiers);
        }
        throw new ProviderMismatchException();
    }

    @Override
    public int compareTo(Path other) {
        return text.compareTo(((NodePath) other).text);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NodePath path && text.equals(path.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }

    /** Returns the name elements, or an empty list for the empty path. */
    private List<String> steps() {
        return text.isEmpty() ? List.of() : names;
    }

    private NodePath with(boolean absolute, List<String> newNames) {
        return new NodePath(fileSystem, absolute, newNames);
    }
}
