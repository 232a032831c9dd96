package dev.lockstep.threads.files;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Seeded operations below a directory of any file system. Channels stay open while their files are renamed and deleted. */
final class RandomOperations implements Closeable {
    private static final List<Set<OpenOption>> MODES = List.of(
            Set.of(READ),
            Set.of(READ, WRITE),
            Set.of(READ, WRITE, CREATE),
            Set.of(READ, WRITE, CREATE),
            Set.of(WRITE, CREATE_NEW),
            Set.of(WRITE, CREATE, TRUNCATE_EXISTING),
            Set.of(APPEND, CREATE));

    private final Path root;
    private final Random random;
    private final int maxBytes;
    private final List<FileChannel> channels = new ArrayList<>();
    private String operation = "";

    RandomOperations(Path root, long seed, int maxBytes) {
        this.root = root;
        this.random = new Random(seed);
        this.maxBytes = maxBytes;
    }

    /** Executes an operation, and describes it with its result or the class of its exception. */
    String next() {
        operation = "";
        Object result;
        try {
            result = channels.isEmpty() || random.nextBoolean() ? onNames() : onChannel();
        } catch (IOException | IllegalStateException | IllegalArgumentException e) {
            // JDK versions differ in how they report a file in the middle of a path
            boolean isMissing = e instanceof NoSuchFileException
                    || String.valueOf(e.getMessage()).endsWith("Not a directory");
            result = isMissing ? "missing" : e.getClass().getSimpleName();
        }
        return operation + " -> " + result;
    }

    private Object onNames() throws IOException {
        Path path = path();
        return switch (choose("names", 12)) {
            case 0 -> name(Files.createDirectory(path));
            case 1 -> Files.deleteIfExists(path);
            case 2 -> name(Files.move(path, path()));
            case 3 -> name(Files.move(path, path(), ATOMIC_MOVE));
            case 4 -> name(Files.move(path, path(), REPLACE_EXISTING));
            case 5 -> name(Files.copy(path, path(), REPLACE_EXISTING));
            case 6 -> name(Files.createLink(path, path()));
            case 7 -> name(Files.write(path, bytes().array()));
            case 8 -> Files.isRegularFile(path) ? Files.size(path) : Files.exists(path);
            case 9 -> Files.deleteIfExists(path.resolve("a"));
            default -> open(path);
        };
    }

    private Object open(Path path) throws IOException {
        Set<OpenOption> mode = MODES.get(choose("mode", MODES.size()));
        if (Files.isDirectory(path)) {
            return "directory";
        }
        if (channels.size() > 3) {
            channels.remove(0).close();
        }
        return channels.add(FileChannel.open(path, mode));
    }

    private Object onChannel() throws IOException {
        FileChannel channel = channels.get(random.nextInt(channels.size()));
        int offset = random.nextInt(maxBytes);
        ByteBuffer target = ByteBuffer.allocate(1 + random.nextInt(maxBytes));
        ByteBuffer second = ByteBuffer.allocate(100);
        long result = switch (choose("channel", 9)) {
            case 0 -> channel.write(bytes());
            case 1 -> channel.write(bytes(), offset);
            case 2 -> channel.write(new ByteBuffer[] {bytes(), bytes()});
            case 3 -> channel.read(target);
            case 4 -> channel.read(target, offset);
            case 5 -> channel.read(new ByteBuffer[] {target, second});
            case 6 -> channel.truncate(offset).size();
            case 7 -> channel.position(offset).size();
            default -> transfer(channel, offset, target);
        };
        return List.of(result, channel.position(), TestDisk.digest(target.array()), TestDisk.digest(second.array()));
    }

    private static long transfer(FileChannel channel, int offset, ByteBuffer target) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        long count = channel.transferTo(offset, target.remaining(), Channels.newChannel(out));
        target.put(out.toByteArray());
        return count;
    }

    /** Random bytes, with a random number of zeros at the end. */
    private ByteBuffer bytes() {
        byte[] bytes = new byte[1 + random.nextInt(maxBytes)];
        random.nextBytes(bytes);
        Arrays.fill(bytes, Math.min(bytes.length, random.nextInt(maxBytes)), bytes.length, (byte) 0);
        return ByteBuffer.wrap(bytes);
    }

    private Path path() {
        Path path = root;
        do {
            path = path.resolve(String.valueOf("abc".charAt(random.nextInt(3))));
        } while (random.nextInt(3) == 0);
        operation += name(path) + " ";
        return path;
    }

    private int choose(String what, int count) {
        int choice = random.nextInt(count);
        operation += what + choice + " ";
        return choice;
    }

    private String name(Path path) {
        return root.relativize(path).toString();
    }

    @Override
    public void close() throws IOException {
        for (FileChannel channel : channels) {
            channel.close();
        }
    }
}
