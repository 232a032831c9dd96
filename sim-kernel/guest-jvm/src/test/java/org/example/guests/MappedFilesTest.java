package org.example.guests;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.DiskFate;
import dev.lockstep.threads.GuestProgram;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("golden") // so that CI also runs it on the second JDK
class MappedFilesTest {

    private static final long SECOND = 1_000_000_000;

    static final class StoresTwice extends Script {
        @Override
        void run() throws Exception {
            MappedByteBuffer index;
            try (FileChannel file = FileChannel.open(Path.of("index"), CREATE, READ, WRITE)) {
                index = file.map(MapMode.READ_WRITE, 100, 10_000);
            }
            say(index.getInt(3994) + " " + index.getInt(9000));
            index.putInt(3994, -1);
            index.slice(8, 9000).force();
            index.putInt(9000, 2);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, KEEP, -1 2", "1, LOSE_UNSYNCED, -1 0", "20, LOSE_UNSYNCED, -1 0", "36, LOSE_UNSYNCED, -1 2"})
    void aStoreSurvivesItsProcessAndIsDurableAfterAForceOrWriteback(long seconds, DiskFate fate, String found) {
        Stage stage = new Stage(1, GuestProgram.of(StoresTwice.class), 2);
        stage.simulation.runUntil(seconds * SECOND);
        stage.simulation.crash(0, fate);
        stage.simulation.restart(0);

        assertThat(stage.run().said).containsExactly("0 0", "0 0", found);
    }

    static final class ForcesOnePage extends Script {
        private final boolean usesSlice;

        ForcesOnePage(boolean usesSlice) {
            this.usesSlice = usesSlice;
        }

        @Override
        void run() throws Exception {
            MappedByteBuffer log =
                    FileChannel.open(Path.of("log"), CREATE, READ, WRITE).map(MapMode.READ_WRITE, 96, 12_000);
            List<Integer> edges = List.of(3999, 4000, 8095, 8096);
            say(edges.stream().map(log::get).toList());
            edges.forEach(index -> log.put(index, (byte) 1));
            if (usesSlice) {
                log.slice(5000, 10).force();
            } else {
                log.force(5000, 10);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aForceCoversOnlyThePagesOfItsRange(boolean usesSlice) {
        Stage stage = new Stage(1, GuestProgram.of(ForcesOnePage.class, usesSlice), 1);
        stage.simulation.runUntil(SECOND);
        stage.simulation.crash(0, DiskFate.LOSE_UNSYNCED);
        stage.simulation.restart(0);

        assertThat(stage.run().said).endsWith("[0, 1, 1, 0]");
    }

    static final class ReportsDurability extends Script {
        @Override
        void run() throws Exception {
            MappedByteBuffer log =
                    FileChannel.open(Path.of("log"), CREATE, READ, WRITE).map(MapMode.READ_WRITE, 0, 8);
            log.force().putInt(0, 1);
            services.emitWhenDurable(new Said("durable"));
            Thread.sleep(1000);
            say("forcing");
            log.force();
        }
    }

    @Test
    void aDurableEventWaitsForEarlierStores() {
        assertThat(Stage.run(ReportsDurability.class).said).containsExactly("forcing", "durable");
    }

    static final class MixesMappingsAndCalls extends Script {
        @Override
        void run() throws Exception {
            say(observe(Path.of("file")));
        }

        static List<Object> observe(Path path) throws Exception {
            List<Object> seen = new ArrayList<>();
            try (FileChannel file = FileChannel.open(path, CREATE, READ, WRITE)) {
                MappedByteBuffer small = file.map(MapMode.READ_WRITE, 0, 4);
                MappedByteBuffer reader = file.map(MapMode.READ_ONLY, 1, 2);
                MappedByteBuffer large = file.map(MapMode.READ_WRITE, 0, 8);
                small.put(1, (byte) 1).put(3, (byte) 3);
                seen.add(reader.get(0));
                large.put(2, (byte) 2).put(7, (byte) 7);
                file.write(ByteBuffer.wrap(new byte[] {9}), 0);
                seen.add(small.getInt(0));
                seen.add(file.map(MapMode.PRIVATE, 0, 8).put(4, (byte) 4).getLong(0));
                large.put(5, (byte) 5);
                unmap(large);
                unmap(reader);
                unmap(reader);
                try {
                    unmap(small.duplicate());
                } catch (InvocationTargetException e) {
                    seen.add(e.getCause().getClass());
                }
                file.truncate(7);
                small.put(0, (byte) 8);
            }
            seen.add(Arrays.toString(Files.readAllBytes(path)));
            return seen;
        }

        private static void unmap(ByteBuffer buffer) throws ReflectiveOperationException {
            Field unsafe = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
            unsafe.setAccessible(true);
            unsafe.getType().getMethod("invokeCleaner", ByteBuffer.class).invoke(unsafe.get(null), buffer);
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "compares with the file system of Linux")
    void mappingsAndSystemCallsSeeEachOtherAsOnARealFileSystem(@TempDir Path directory) throws Exception {
        assertThat(Stage.run(MixesMappingsAndCalls.class).said)
                .containsExactly(
                        MixesMappingsAndCalls.observe(directory.resolve("file")).toString());
    }
}
