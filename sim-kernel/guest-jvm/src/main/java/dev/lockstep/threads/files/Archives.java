package dev.lockstep.threads.files;

import dev.lockstep.threads.scheduler.Incarnation;
import java.io.Closeable;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * The zip files that an incarnation has open. The JDK reads only real ones, so it is given the real jar of the class path, or a temporary copy
 * of a node's file, which it deletes as soon as it has opened it.
 */
final class Archives {
    private final Set<Closeable> open = new LinkedHashSet<>();

    /** The arguments with which the JDK opens an archive, and the guest's name for it. */
    record Source(String name, File hostFile, int mode) {}

    static Archives of(Incarnation incarnation) {
        return incarnation.service(Archives.class, Archives::new);
    }

    /** Returns the real file behind a regular file of the class path, or null for any other. It does not use the node's disk. */
    static @Nullable Path onClassPath(File file) {
        String path = FileNames.of(file);
        Path real = ClassPathFiles.contains(path) ? ClassPathFiles.current().hostFile(path) : null;
        return real != null && !path.contains("/..") && Files.isRegularFile(real) ? real : null;
    }

    static Source sourceOf(File file, int mode) throws IOException {
        if ((mode & ~ZipFile.OPEN_DELETE) != ZipFile.OPEN_READ) {
            throw new IllegalArgumentException("Illegal mode: 0x" + Integer.toHexString(mode));
        }
        Path real = onClassPath(file);
        if (real != null) {
            return new Source(FileNames.of(file), real.toFile(), ZipFile.OPEN_READ);
        }
        NodePath path = NodeFiles.pathOf(file);
        Inode inode = path.volume().existing(path);
        if (inode.content.source instanceof HostContent content) {
            return new Source(FileNames.of(file), content.file, ZipFile.OPEN_READ);
        }
        if (inode.isDevice()) {
            throw new ZipException("zip file is empty");
        }
        try (InputStream in = new GuestFileInputStream(file)) {
            if (mode != ZipFile.OPEN_READ) {
                var _ = FileMethods.delete(file);
            }
            return new Source(FileNames.of(file), copyOf(in), ZipFile.OPEN_READ | ZipFile.OPEN_DELETE);
        }
    }

    private static File copyOf(InputStream in) {
        try {
            File copy = Files.createTempFile("lockstep", ".zip").toFile();
            // not a channel, which an interrupt of the real thread would close
            try (OutputStream out = new FileOutputStream(copy)) {
                in.transferTo(out);
            } catch (IOException e) {
                Files.delete(copy.toPath());
                throw e;
            }
            return copy;
        } catch (IOException e) {
            throw Incarnation.current()
                    .reject("it opens a zip file, which cannot be copied to the machine's temporary directory (" + e
                            + "); free some space there, or set java.io.tmpdir");
        }
    }

    /** Registers how to close an archive without calling guest code. */
    Closeable add(Closeable archive) {
        open.add(archive);
        return () -> {
            open.remove(archive);
            archive.close();
        };
    }

    void closeAll() {
        for (Closeable archive : open) {
            try {
                archive.close();
            } catch (IOException e) {
                throw new UncheckedIOException("cannot close an archive of a guest", e);
            }
        }
        open.clear();
    }
}
