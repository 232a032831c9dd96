package dev.lockstep.calibration.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.calibration.input.BenchmarkPoint.Operation;
import dev.lockstep.calibration.input.BenchmarkPoint.Target;
import dev.lockstep.data.InvalidInputException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PointTableTest {

    static final String HEADER = "members,operation,target,clients,value_bytes,ops_per_s,latency_ms\n";

    @ParameterizedTest
    @ValueSource(
            strings = {
                HEADER + "3,write,all,100,2048,8000.5,12.5",
                "Members,Operation,Target,Clients,Value size,Throughput,Latency\r\n3,Put,All,100,2 KiB,8000.5 ops/s,12.5 ms\r\n",
                "nodes;op;target;clients;Value size (KiB);Throughput (req/s);Mean latency (s)\n3;writes;all;100;2;8.000,5;0,0125",
                "operation\ttarget\tclients\tvalueSize\tRequests/sec\tlatency_us\nwrite\tall members\t100\t2048B\t8,000.5/s\t12500"
            })
    void spellingsOfOneRowGiveTheSamePoint(String text) {
        Measurements read = parse(text);

        assertThat(read.points())
                .containsExactly(new BenchmarkPoint(
                        3,
                        Operation.WRITE,
                        Target.ALL,
                        100,
                        2048,
                        8000.5,
                        Duration.ofNanos(12_500_000),
                        false,
                        false,
                        "t:2"));
        assertThat(read.warnings()).isEmpty();
    }

    @Test
    void filesInAnyEncodingAreCombined(@TempDir Path directory) throws IOException {
        Path table = Files.writeString(
                directory.resolve("t.csv"),
                "# From benchmark put; members, clients, latency, and more\nuse," + HEADER
                        + "fit,5,serializable read,follower,1,8,1000,1\nheld-out,1,linearizable,leader,1,8,500,2",
                StandardCharsets.UTF_16);
        Path ping = Files.writeString(directory.resolve("ping.txt"), "round-trip min/avg/max = 1.0/2.0/3.0 ms");

        Measurements read = Measurements.read(List.of(table, ping), 3);

        assertThat(read.points())
                .containsExactly(
                        new BenchmarkPoint(
                                5,
                                Operation.SERIALIZABLE,
                                Target.FOLLOWER,
                                1,
                                8,
                                1000,
                                Duration.ofMillis(1),
                                false,
                                false,
                                table + ":3"),
                        new BenchmarkPoint(
                                1,
                                Operation.LINEARIZABLE,
                                Target.LEADER,
                                1,
                                8,
                                500,
                                Duration.ofMillis(2),
                                false,
                                true,
                                table + ":4"));
        assertThat(read.roundTrip()).hasMillis(2);
    }

    @Test
    void everyAssumptionIsReported() {
        Measurements read =
                parse("operation,clients,value size,throughput,latency,p99\nread,10,8,5000,2,9\nwrite,1,8,70,,");

        assertThat(read.points()).extracting(BenchmarkPoint::latency).containsExactly(Duration.ofMillis(2), null);
        assertThat(String.join("\n", read.warnings()))
                .contains("columns p99", "in milliseconds", "is linearizable", "to the leader", "without latency");
    }

    @Test
    void informalSizeUnitsAreAccepted() {
        Measurements read = parse(HEADER + "3,write,all,1,64 KB,500,2\n3,write,all,1,256 bytes,500,2");

        assertThat(read.points()).extracting(BenchmarkPoint::valueBytes).containsExactly(64_000, 256);
        assertThat(read.warnings()).singleElement().asString().contains("KB is 1,000 bytes");
    }

    @Test
    void mostlyIdleClientsGiveALowerBound() {
        Measurements read = parse(HEADER + "3,write,all,100,8,4000,10\n3,write,all,100,8,7000,10");

        assertThat(read.points()).extracting(BenchmarkPoint::isLowerBound).containsExactly(true, false);
        assertThat(read.warnings()).singleElement().asString().contains("t:2", "40 requests in flight");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3,write,all,1,8,500,2000     | impossible; check the units
            3,write,all,1,8,0,2          | throughput=0.0 must be positive
            3,write,all,1,8,5k,2         | ops_per_s=5k must be
            3,write,all,1,8,"1,500",2    | ambiguous
            3,write,all,1.000,8,500,2    | ambiguous
            3,write,all,1,1XB,500,2      | must be a number of bytes
            3,watch,all,1,8,500,2        | operation=watch must be
            3,write,,1,8,500,2           | target= must be
            1,write,follower,1,8,500,2   | at least 2 members
            ,,,,,,                       | at least one row
            rtt min/avg/max = 1/2/3 ms   | separate files
            """)
    void invalidRowsAreRejectedWithTheReason(String row, String reason) {
        assertThatThrownBy(() -> parse(HEADER + row))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining(reason);
    }

    private static Measurements parse(String text) {
        return Measurements.parse("t", text, 3);
    }

    @ParameterizedTest
    @CsvSource({"sent_to, follower, target", "mode, Serializable, consistency"})
    void aKnownColumnUnderAnotherNameIsRefused(String name, String value, String known) {
        assertThatThrownBy(() ->
                        parse("members,operation,clients,value_bytes,ops_per_s," + name + "\n3,read,1,8,900," + value))
                .hasMessageContaining("must name the column " + name + " " + known);
    }
}
