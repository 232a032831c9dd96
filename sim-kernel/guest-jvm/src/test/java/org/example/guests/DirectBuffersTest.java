package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.DiskFate;
import dev.lockstep.threads.GuestProgram;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel.MapMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectBuffersTest {
    private static final int BYTES = 32 << 20;

    static final class Allocates extends Script {
        private final String kind;

        Allocates(String kind) {
            this.kind = kind;
        }

        @Override
        void run() throws Exception {
            ByteBuffer buffer = switch (kind) {
                case "writable" -> map(MapMode.READ_WRITE);
                case "read-only" -> map(MapMode.READ_ONLY);
                case "private" -> map(MapMode.PRIVATE);
                default -> ByteBuffer.allocateDirect(BYTES);
            };
            Thread.sleep(1_000);
            say(buffer.get());
        }

        private static ByteBuffer map(MapMode mode) throws IOException {
            try (RandomAccessFile file = new RandomAccessFile("file", "rw")) {
                return file.getChannel().map(mode, 0, BYTES);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "plain, crash",
        "plain, kill",
        "plain, end of run",
        "writable, kill",
        "read-only, crash",
        "private, end of run"
    })
    void directBuffersAndMappingsAreFreedWithTheirProcess(String kind, String end) {
        Stage stage = new Stage(1, GuestProgram.of(Allocates.class, kind), 1);
        stage.simulation.runUntil(1_000_000);
        long before = directBytes();

        switch (end) {
            case "crash" -> stage.simulation.crash(0, DiskFate.KEEP);
            case "kill" -> stage.simulation.kill(0);
            default -> stage.simulation.close();
        }

        assertThat(before - directBytes()).isGreaterThan(BYTES / 2);
    }

    private static long directBytes() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
    }
}
