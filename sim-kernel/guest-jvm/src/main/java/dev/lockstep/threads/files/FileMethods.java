package dev.lockstep.threads.files;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.ShutdownHooks;
import dev.lockstep.threads.substitution.Replaces;
import java.io.File;
import java.io.FileFilter;
import java.io.FilenameFilter;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.nio.file.AccessMode;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Substitutes for the methods of {@link File} that use the disk or the working directory. The class itself is not
 * replaced, since it only holds a path name.
 */
public final class FileMethods {
    private FileMethods() {}

    @Replaces(File.class)
    public static Path toPath(File file) {
        return NodeFiles.pathOf(file);
    }

    @Replaces(File.class)
    public static URI toURI(File file) {
        return NodeFiles.pathOf(file).toUri(null);
    }

    @Replaces(File.class)
    public static URL toURL(File file) throws MalformedURLException {
        String path = getAbsolutePath(file);
        return NodeUrls.parse("file:" + path + (isDirectory(file) && !path.endsWith("/") ? "/" : ""));
    }

    @Replaces(File.class)
    public static String getAbsolutePath(File file) {
        return NodeFiles.pathOf(file).toAbsolutePath().toString();
    }

    @Replaces(File.class)
    public static File getAbsoluteFile(File file) {
        return new File(getAbsolutePath(file));
    }

    @Replaces(File.class)
    public static String getCanonicalPath(File file) {
        return NodeFiles.pathOf(file).canonical().toString();
    }

    @Replaces(File.class)
    public static File getCanonicalFile(File file) {
        return new File(getCanonicalPath(file));
    }

    @Replaces(File.class)
    public static boolean exists(File file) {
        return find(file) != null;
    }

    @Replaces(File.class)
    public static boolean canRead(File file) {
        return exists(file);
    }

    @Replaces(File.class)
    public static boolean canWrite(File file) {
        return succeeds(file, path -> path.getFileSystem().provider().checkAccess(path, AccessMode.WRITE));
    }

    @Replaces(File.class)
    public static boolean canExecute(File file) {
        return exists(file) && Files.isExecutable(toPath(file));
    }

    @Replaces(File.class)
    public static boolean isDirectory(File file) {
        Inode inode = find(file);
        return inode != null && inode.isDirectory;
    }

    @Replaces(File.class)
    public static boolean isFile(File file) {
        Inode inode = find(file);
        return inode != null && !inode.isDirectory && !inode.isDevice();
    }

    @Replaces(File.class)
    public static boolean isHidden(File file) {
        return file.getName().startsWith(".");
    }

    @Replaces(File.class)
    public static long lastModified(File file) {
        Inode inode = find(file);
        return inode == null ? 0 : inode.modifiedMillis;
    }

    @Replaces(File.class)
    public static long length(File file) {
        Inode inode = find(file);
        return inode == null ? 0 : inode.content.size();
    }

    @Replaces(File.class)
    public static boolean createNewFile(File file) throws IOException {
        try {
            Files.createFile(toPath(file));
            return true;
        } catch (FileAlreadyExistsException e) {
            return false;
        } catch (FileSystemException e) {
            throw new IOException(OpenFile.reasonOf(e), e);
        }
    }

    @Replaces(File.class)
    public static boolean delete(File file) {
        return succeeds(file, Files::delete);
    }

    @Replaces(File.class)
    public static void deleteOnExit(File file) {
        ShutdownHooks.of(Incarnation.current()).addDeletion(file.getPath(), () -> delete(file));
    }

    @Replaces(File.class)
    public static String @Nullable [] list(File file) {
        return list(file, null);
    }

    @Replaces(File.class)
    public static String @Nullable [] list(File file, @Nullable FilenameFilter filter) {
        List<String> names = new ArrayList<>();
        if (!succeeds(file, path -> names.addAll(path.volume().list(path)))) {
            return null;
        }
        return names.stream()
                .filter(name -> filter == null || filter.accept(file, name))
                .toArray(String[]::new);
    }

    @Replaces(File.class)
    public static File @Nullable [] listFiles(File file) {
        return listFiles(file, (FilenameFilter) null);
    }

    @Replaces(File.class)
    public static File @Nullable [] listFiles(File file, @Nullable FilenameFilter filter) {
        String[] names = list(file, filter);
        return names == null
                ? null
                : Arrays.stream(names).map(name -> new File(file, name)).toArray(File[]::new);
    }

    @Replaces(File.class)
    public static File @Nullable [] listFiles(File file, @Nullable FileFilter filter) {
        return listFiles(file, (directory, name) -> filter == null || filter.accept(new File(directory, name)));
    }

    @Replaces(File.class)
    public static File[] listRoots() {
        return new File[] {new File("/")};
    }

    @Replaces(File.class)
    public static boolean mkdir(File file) {
        return succeeds(file, Files::createDirectory);
    }

    @Replaces(File.class)
    public static boolean mkdirs(File file) {
        return !exists(file)
                && succeeds(
                        file,
                        path -> Files.createDirectories(path.toAbsolutePath().normalize()));
    }

    @Replaces(File.class)
    public static boolean renameTo(File file, File target) {
        return isValid(target) && succeeds(file, path -> path.volume().rename(path, NodeFiles.pathOf(target)));
    }

    @Replaces(File.class)
    public static boolean setLastModified(File file, long millis) {
        if (millis < 0) {
            throw new IllegalArgumentException("millis=" + millis + " must not be negative");
        }
        return succeeds(file, path -> Files.setLastModifiedTime(path, FileTime.fromMillis(millis)));
    }

    @Replaces(File.class)
    public static boolean setReadOnly(File file) {
        return setWritable(file, false, false);
    }

    @Replaces(File.class)
    public static boolean setReadable(File file, boolean isAllowed) {
        return setReadable(file, isAllowed, true);
    }

    @Replaces(File.class)
    public static boolean setReadable(File file, boolean isAllowed, boolean ownerOnly) {
        return setPermission(file, 0444, isAllowed, ownerOnly);
    }

    @Replaces(File.class)
    public static boolean setWritable(File file, boolean isAllowed) {
        return setWritable(file, isAllowed, true);
    }

    @Replaces(File.class)
    public static boolean setWritable(File file, boolean isAllowed, boolean ownerOnly) {
        return setPermission(file, 0222, isAllowed, ownerOnly);
    }

    @Replaces(File.class)
    public static boolean setExecutable(File file, boolean isAllowed) {
        return setExecutable(file, isAllowed, true);
    }

    @Replaces(File.class)
    public static boolean setExecutable(File file, boolean isAllowed, boolean ownerOnly) {
        return setPermission(file, 0111, isAllowed, ownerOnly);
    }

    @Replaces(File.class)
    public static long getTotalSpace(File file) {
        return exists(file) ? Volume.CAPACITY_BYTES : 0;
    }

    @Replaces(File.class)
    public static long getFreeSpace(File file) {
        return exists(file) ? NodeFiles.current().volume().freeBytes() : 0;
    }

    @Replaces(File.class)
    public static long getUsableSpace(File file) {
        return getFreeSpace(file);
    }

    @Replaces(File.class)
    public static File createTempFile(String prefix, @Nullable String suffix) throws IOException {
        return createTempFile(prefix, suffix, null);
    }

    @Replaces(File.class)
    public static File createTempFile(String prefix, @Nullable String suffix, @Nullable File directory)
            throws IOException {
        if (prefix.length() < 3) {
            throw new IllegalArgumentException("prefix=" + prefix + " must have at least 3 characters");
        }
        Path parent = toPath(directory == null ? new File(NodeFiles.TEMP_DIRECTORY) : directory);
        return PathMethods.createTempFile(parent, new File(prefix).getName(), suffix)
                .toFile();
    }

    private static boolean setPermission(File file, int bitsOfAll, boolean isAllowed, boolean ownerOnly) {
        int bits = ownerOnly ? bitsOfAll & 0700 : bitsOfAll;
        return succeeds(file, path -> {
            int mode = path.volume().existing(path).mode;
            new AttributeView(path).setMode(isAllowed ? mode | bits : mode & ~bits);
        });
    }

    private static @Nullable Inode find(File file) {
        return isValid(file) ? NodeFiles.current().volume().find(NodeFiles.pathOf(file)) : null;
    }

    private static boolean isValid(File file) {
        return !file.getPath().isEmpty() && file.getPath().indexOf('\0') < 0;
    }

    private static boolean succeeds(File file, Operation operation) {
        if (!isValid(file)) {
            return false;
        }
        try {
            operation.run(NodeFiles.pathOf(file));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private interface Operation {
        void run(NodePath path) throws IOException;
    }
}
