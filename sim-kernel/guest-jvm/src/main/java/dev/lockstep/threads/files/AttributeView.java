package dev.lockstep.threads.files;

import java.io.IOException;
import java.nio.file.LinkOption;
import java.nio.file.ProviderMismatchException;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The basic, owner and POSIX attributes of a file. Root owns every file, and the only time stored is that of the last modification. */
final class AttributeView implements PosixFileAttributeView {
    static final List<String> NAMES = List.of("basic", "owner", "posix");

    private static final Principal ROOT = new Principal("root");

    private final NodePath path;
    private final boolean followsLink;

    AttributeView(NodePath path, LinkOption... options) {
        followsLink = NodePath.followsLinks(options);
        this.path = path;
    }

    /** Returns the permission bits for a new file. */
    static int mode(FileAttribute<?>[] attributes, int defaultMode) {
        int mode = defaultMode;
        for (FileAttribute<?> attribute : attributes) {
            if (!attribute.name().equals("posix:permissions")) {
                throw new UnsupportedOperationException(attribute.name() + " cannot be set when a file is created");
            }
            mode = mode((Set<?>) attribute.value());
        }
        return mode;
    }

    private static int mode(Set<?> permissions) {
        int mode = 0;
        for (Object permission : permissions) {
            mode |= bit((PosixFilePermission) permission);
        }
        return mode;
    }

    @SuppressWarnings("EnumOrdinal") // the constants are declared in the order of their bits
    private static int bit(PosixFilePermission permission) {
        return 0400 >> permission.ordinal();
    }

    @Override
    public String name() {
        return "posix";
    }

    @Override
    public PosixFileAttributes readAttributes() throws IOException {
        Inode inode = inode();
        return new Attributes(
                inode.id,
                inode.isDirectory,
                inode.target != null,
                inode.isDevice(),
                inode.target != null ? inode.target.length() : inode.content.size(),
                FileTime.fromMillis(inode.modifiedMillis),
                inode.mode);
    }

    /** Reads attributes by name, as in {@code posix:size,permissions} or {@code *}. */
    Map<String, Object> read(String query) throws IOException {
        Map<String, Object> all = all(viewOf(query));
        Map<String, Object> selected = new TreeMap<>();
        for (String name : query.substring(query.indexOf(':') + 1).split(",", -1)) {
            Object value = all.get(name);
            if (name.equals("*")) {
                selected.putAll(all);
            } else if (value != null) {
                selected.put(name, value);
            } else {
                throw new IllegalArgumentException("a file has no attribute " + name);
            }
        }
        return selected;
    }

    void set(String attribute, Object value) throws IOException {
        read(attribute);
        switch (attribute.substring(attribute.indexOf(':') + 1)) {
            case "lastModifiedTime" -> setTimes((FileTime) value, null, null);
            case "lastAccessTime", "creationTime" -> setTimes(null, (FileTime) value, null);
            case "permissions" -> setMode(mode((Set<?>) value));
            case "owner", "group" -> setOwner((UserPrincipal) value);
            default -> throw new IllegalArgumentException("the attribute " + attribute + " cannot be set");
        }
    }

    @Override
    public void setTimes(@Nullable FileTime modified, @Nullable FileTime accessed, @Nullable FileTime created)
            throws IOException {
        Inode inode = inode();
        if (modified != null) {
            path.volume().setAttributes(path, inode, inode.mode, modified.toMillis());
        }
    }

    @Override
    public void setPermissions(Set<PosixFilePermission> permissions) throws IOException {
        setMode(mode(permissions));
    }

    void setMode(int mode) throws IOException {
        Inode inode = inode();
        path.volume().setAttributes(path, inode, mode, inode.modifiedMillis);
    }

    private Inode inode() throws IOException {
        return path.volume().existing(path, followsLink);
    }

    @Override
    public UserPrincipal getOwner() throws IOException {
        return readAttributes().owner();
    }

    @Override
    public void setOwner(UserPrincipal owner) throws IOException {
        if (!owner.equals(getOwner())) {
            throw new ProviderMismatchException(owner + " is not a user or group of the node");
        }
    }

    @Override
    public void setGroup(GroupPrincipal group) throws IOException {
        setOwner(group);
    }

    private static String viewOf(String query) {
        String view = query.contains(":") ? query.substring(0, query.indexOf(':')) : "basic";
        if (!NAMES.contains(view)) {
            throw new UnsupportedOperationException("view=" + view + " must be one of " + NAMES);
        }
        return view;
    }

    private Map<String, Object> all(String view) throws IOException {
        PosixFileAttributes attributes = readAttributes();
        Map<String, Object> all = new TreeMap<>();
        if (!view.equals("basic")) {
            all.put("owner", attributes.owner());
        }
        if (view.equals("posix")) {
            all.put("group", attributes.group());
            all.put("permissions", attributes.permissions());
        }
        if (!view.equals("owner")) {
            all.put("size", attributes.size());
            all.put("fileKey", attributes.fileKey());
            all.put("creationTime", attributes.creationTime());
            all.put("lastAccessTime", attributes.lastAccessTime());
            all.put("lastModifiedTime", attributes.lastModifiedTime());
            all.put("isDirectory", attributes.isDirectory());
            all.put("isRegularFile", attributes.isRegularFile());
            all.put("isSymbolicLink", attributes.isSymbolicLink());
            all.put("isOther", attributes.isOther());
        }
        return all;
    }

    private record Principal(String name) implements GroupPrincipal {
        @Override
        public String getName() {
            return name;
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private record Attributes(
            Object fileKey,
            boolean isDirectory,
            boolean isSymbolicLink,
            boolean isOther,
            long size,
            FileTime lastModifiedTime,
            int mode)
            implements PosixFileAttributes {
        @Override
        public FileTime lastAccessTime() {
            return lastModifiedTime;
        }

        @Override
        public FileTime creationTime() {
            return lastModifiedTime;
        }

        @Override
        public boolean isRegularFile() {
            return !isDirectory && !isSymbolicLink && !isOther;
        }

        @Override
        public UserPrincipal owner() {
            return ROOT;
        }

        @Override
        public GroupPrincipal group() {
            return ROOT;
        }

        @Override
        public Set<PosixFilePermission> permissions() {
            Set<PosixFilePermission> permissions = EnumSet.allOf(PosixFilePermission.class);
            permissions.removeIf(permission -> (mode & bit(permission)) == 0);
            return permissions;
        }
    }
}
