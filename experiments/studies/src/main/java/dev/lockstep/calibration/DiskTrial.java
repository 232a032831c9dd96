package dev.lockstep.calibration;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Random;
import org.HdrHistogram.Histogram;

/**
 * What appends to a file take, each with an fsync.
 *
 * @param fsyncCpu the part of the time of an fsync that is CPU time of whoever asks for it
 */
record DiskTrial(Disk disk, Duration fsyncCpu) {

    private static final int SMALL_BYTES = 256;
    private static final int LARGE_BYTES = 1 << 20;
    private static final int MOST_SMALL = 10_000;
    private static final int MOST_LARGE = 16;

    /** Tries the disk of a folder for about so long, and leaves nothing on it. */
    static DiskTrial in(Path folder, Duration time) {
        Path file = folder.resolve(".lockstep-fsync-" + ProcessHandle.current().pid());
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            Histogram large = append(channel, LARGE_BYTES, MOST_LARGE, time);
            long beforeNanos = CpuClock.nanos();
            Histogram small = append(channel, SMALL_BYTES, MOST_SMALL, time);
            double cpuNanos = (double) (CpuClock.nanos() - beforeNanos) / small.getTotalCount();
            double byteNanos =
                    (double) Math.max(0, large.getValueAtPercentile(50) - small.getValueAtPercentile(50)) / LARGE_BYTES;
            return new DiskTrial(
                    new Disk(Rounded.quantiles(small), Rounded.number(byteNanos)), Rounded.duration(cpuNanos));
        } catch (IOException e) {
            throw new InvalidInputException("cannot measure the disk of " + folder + ": " + e.getMessage(), e);
        }
    }

    private static Histogram append(FileChannel channel, int size, int most, Duration time) throws IOException {
        // no zeros, which a file system may compress
        byte[] content = new byte[size];
        new Random(size).nextBytes(content);
        Histogram nanos = new Histogram(2);
        long untilNanos = System.nanoTime() + time.toNanos();
        do {
            long beganNanos = System.nanoTime();
            ByteBuffer left = ByteBuffer.wrap(content);
            while (left.hasRemaining()) {
                channel.write(left);
            }
            channel.force(false);
            nanos.recordValue(System.nanoTime() - beganNanos);
        } while (nanos.getTotalCount() < most && System.nanoTime() < untilNanos);
        return nanos;
    }
}
