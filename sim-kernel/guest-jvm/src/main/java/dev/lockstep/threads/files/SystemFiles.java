package dev.lockstep.threads.files;

import com.google.common.hash.Hashing;
import dev.lockstep.threads.scheduler.Incarnation;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The files that a node has without storing them: the class path, an empty {@code java.home} and a few devices. They are outside the journal,
 * so no disk fault or metric concerns them. The root does not list them, because it is also the working directory, which servers scan and clean.
 */
final class SystemFiles {
    /** The time of all these files: 2019-01-01 00:00 UTC, a year before a run begins. */
    static final long MODIFIED_MILLIS = 1_546_300_800_000L;

    private static final int DEVICE_MODE = 0666;

    private final FileHost host;
    private final Map<String, Inode> inodes = new HashMap<>();

    SystemFiles(FileHost host) {
        this.host = host;
    }

    /** Returns whether an absolute, normalized path may be that of a system file. */
    static boolean mayContain(String path) {
        return path.startsWith("/dev") || path.startsWith("/jdk") || ClassPathFiles.contains(path);
    }

    /** Returns the file at an absolute, normalized path, or null if there is none. */
    @Nullable
    Inode find(String path) {
        ClassPathFiles classPath = mayContain(path) ? host.classPath() : null;
        return classPath == null ? null : inodes.computeIfAbsent(path, key -> load(key, classPath));
    }

    List<String> namesIn(String path) {
        ClassPathFiles classPath = mayContain(path) ? host.classPath() : null;
        if (classPath == null) {
            return List.of();
        }
        return switch (path) {
            case "/dev" -> List.of("null", "random", "urandom", "zero");
            case "/jdk" -> List.of("conf", "lib");
            default -> ClassPathFiles.contains(path) ? classPath.namesIn(path) : List.of();
        };
    }

    private @Nullable Inode load(String path, ClassPathFiles classPath) {
        return switch (path) {
            case "/dev", "/jdk", "/jdk/conf", "/jdk/lib" -> directory(path);
            case "/dev/null" -> file(path, DEVICE_MODE, new Device(null));
            case "/dev/zero" -> file(path, DEVICE_MODE, new Device(() -> 0));
            case "/dev/random", "/dev/urandom" ->
                file(path, DEVICE_MODE, new Device(() -> Incarnation.current().nextRandom()));
            default -> ClassPathFiles.contains(path) ? ofClassPath(path, classPath) : null;
        };
    }

    private static @Nullable Inode ofClassPath(String path, ClassPathFiles classPath) {
        Path real = classPath.hostFile(path);
        if (real == null) {
            return classPath.namesIn(path).isEmpty() ? null : directory(path);
        }
        return Files.isDirectory(real) ? directory(path) : file(path, Inode.FILE_MODE, new HostContent(real.toFile()));
    }

    private static Inode directory(String path) {
        return new Inode(idOf(path), true, Inode.DIRECTORY_MODE, MODIFIED_MILLIS);
    }

    private static Inode file(String path, int mode, Content.Source source) {
        return new Inode(idOf(path), false, mode, MODIFIED_MILLIS, new Content(source), null);
    }

    private static long idOf(String path) {
        return Hashing.sipHash24().hashUnencodedChars(path).asLong() | Long.MIN_VALUE;
    }

    /** A device, which discards what is written to it. */
    static final class Device implements Content.Source {
        /** Supplies the endless input; null if there is none. */
        private final @Nullable LongSupplier input;

        private Device(@Nullable LongSupplier input) {
            this.input = input;
        }

        @Override
        public long size() {
            return 0;
        }

        @Override
        public int read(long offset, ByteBuffer target) {
            if (input == null) {
                return 0;
            }
            int length = target.remaining();
            long bits = 0;
            for (int i = 0; i < length; i++) {
                bits = i % Long.BYTES == 0 ? input.getAsLong() : bits >>> Byte.SIZE;
                target.put((byte) bits);
            }
            return length;
        }
    }
}
