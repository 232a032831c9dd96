package dev.lockstep.realtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs each garbage collector in a separate JVM, which performs one collection under both meters. */
@Tag("slow")
@Tag("full")
class CollectorsTest {

    @ParameterizedTest
    @ValueSource(strings = {"G1", "Z", "Shenandoah"})
    void bothSourcesTellCyclesAndPausesApart(String collector) throws IOException, InterruptedException {
        List<String> lines = lines(collector);
        assumeThat(lines)
                .as("this JVM has the collector")
                .noneMatch(line -> line.contains("Unrecognized VM option") || line.contains("not supported"));

        // a concurrent cycle contains several pauses, but is not itself a pause
        boolean isConcurrent = !collector.equals("G1");
        assertThat(lines).extracting(line -> line.split(" ")[0]).containsExactly("FLIGHT_RECORDER", "PLATFORM_BEANS");
        for (String line : lines) {
            String[] figures = line.split(" ");
            long collections = Long.parseLong(figures[1]);
            long pauses = Long.parseLong(figures[3]);
            assertThat(collections).as(line).isPositive();
            if (isConcurrent) {
                assertThat(figures[2]).as(line).isEqualTo(figures[1]);
                assertThat(pauses).as(line).isGreaterThan(collections);
            } else {
                assertThat(figures[2]).as(line).isIn("0", "null");
                assertThat(pauses).as(line).isEqualTo(collections);
            }
        }
    }

    private static List<String> lines(String collector) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+Use" + collector + "GC",
                        "-XX:TieredStopAtLevel=1",
                        // concurrent collectors start a warm-up cycle when a tenth of the heap is first in use
                        "-Xmx1g",
                        // prevents collections triggered by metaspace growth
                        "-XX:MetaspaceSize=128m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        OneCollection.class.getName())
                .redirectErrorStream(true)
                .start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return text.lines().toList();
    }

    /** The main class of the child JVM. */
    static final class OneCollection {

        private OneCollection() {}

        public static void main(String[] arguments) {
            try (GcMeter recorder = GcMeter.of(true);
                    GcMeter beans = GcMeter.of(false)) {
                recorder.begin();
                beans.begin();
                System.gc();
                // read the beans first, because collections while waiting for JFR events must not count
                GarbageUse ofBeans = beans.end();
                print(recorder.end());
                print(ofBeans);
            }
        }

        private static void print(GarbageUse use) {
            System.out.println(
                    use.source() + " " + use.collections() + " " + use.concurrentCycles() + " " + use.pauses());
        }
    }
}
