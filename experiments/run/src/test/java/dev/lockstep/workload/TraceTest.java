package dev.lockstep.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.Metrics;
import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.KeyValueOperation.Get;
import dev.lockstep.protocol.KeyValueOperation.Put;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TraceTest {

    private static final String LINES = """
        # written down on a quiet day
        at_s,client,kind,key,bytes
        0,1,put,a,5000

        0.5,0,get,a,
        2.25,,,,
        """;

    @TempDir
    private Path folder;

    @Test
    void aLineSaysWhatItSaysAndTheMixTheRest() {
        List<TraceRow> rows = trace(LINES).rows();
        assertThat(rows)
                .containsExactly(
                        new TraceRow(0, 1, TraceRow.Kind.PUT, "a", 5_000),
                        new TraceRow(500_000_000, 0, TraceRow.Kind.GET, "a", TraceRow.SAMPLED),
                        new TraceRow(2_250_000_000L, TraceRow.NEXT, null, null, TraceRow.SAMPLED));
        OperationSource source = new OperationSource(1, OperationMix.defaults(), 1, InitialRecords.NONE);
        assertThat(source.operation(1, 0, rows.get(0))).isInstanceOfSatisfying(Put.class, put -> {
            assertThat(put.key()).isEqualTo("a");
            assertThat(put.value().sizeBytes()).isEqualTo(5_000);
        });
        assertThat(source.operation(0, 0, rows.get(1))).isEqualTo(new Get("a"));
        KeyValueOperation drawn = source.operation(0, 1, rows.get(2));
        assertThat(drawn).isEqualTo(source.operation(0, 1, TraceRow.ANY));
    }

    @Test
    void aTraceFromAFileIsCompleteInItself() throws IOException {
        Path file = folder.resolve("trace.csv");
        Files.writeString(file, LINES);
        Workload read = LockstepMapper.yaml().read("trace: {csv: " + file + ", start: 2s}", Workload.class);
        Files.delete(file);
        String text = LockstepMapper.yaml().write(read);
        assertThat(LockstepMapper.yaml().read(text, Workload.class)).isEqualTo(read);
        assertThat(read.start()).isEqualTo(Duration.ofSeconds(2));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "at_s,kind;0,put;1,scan          | line 3: '1,scan' kind=scan must be one of get, put, append, delete",
                "at_s,client;0,0;x,0             | line 3: 'x,0' at_s=x must be a number of seconds",
                "at_s,key;0                      | line 2: '0' must have 2 cells: at_s,key",
                "when,size;0,1                   | line 1: 'when,size' must name the columns at_s and any of client",
                "at_s,bytes;0,-1                 | line 2: '0,-1' bytes=-1 must be an integer from 0 to 1073741824",
                "at_s;                           | must have a line for each operation"
            })
    void aBadLineIsToldByItsNumber(String lines, String message) {
        assertThatThrownBy(() -> trace(lines.replace(";", "\n") + "\n"))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining(message);
    }

    @Test
    void theSpeedDividesTheTimesAfterTheyAreSpread() {
        Trace fast = trace("at_s\n0\n0\n4\n").withSpeed(4).spreadingOver(Duration.ofSeconds(1));

        assertThat(fast.rows()).extracting(TraceRow::atNanos).containsExactly(0L, 125_000_000L, 1_000_000_000L);
        assertThat(fast.startingAt(Duration.ZERO)
                        .until(Duration.ofSeconds(9))
                        .withOperations(OperationMix.defaults())
                        .rows())
                .isEqualTo(fast.rows());
    }

    @Test
    void aTraceAtTwiceTheSpeedRunsLikeOneWithHalfTheTimes() {
        String yaml =
                "{protocol: raft, nodes: 1, duration: 6s, workload: {trace: {start: 3s, csv: \"at_s\\n%s\\n\"%s}}}";
        RunResult fast = Runner.run(Scenario.fromYaml(yaml.formatted("0\\n1\\n4", ", speed: 2")), 1);
        RunResult halved = Runner.run(Scenario.fromYaml(yaml.formatted("0\\n0.5\\n2", "")), 1);

        assertThat(fast.fingerprint()).isEqualTo(halved.fingerprint());
        assertThat(fast.value(Metrics.THROUGHPUT).orElseThrow())
                .isPositive()
                .isEqualTo(halved.value(Metrics.THROUGHPUT).orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.1, 1e-300})
    void theOperationsThatALowSpeedMovesPastTheEndAreCounted(double speed) {
        assertThat(trace(LINES).withSpeed(speed).notes(Duration.ofSeconds(5)))
                .singleElement()
                .asString()
                .startsWith("2 of 3 operations of the trace are not invoked");
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, -1, Double.NaN, Double.POSITIVE_INFINITY})
    void aSpeedMustBePositiveAndFinite(double speed) {
        assertThatThrownBy(() -> trace(LINES).withSpeed(speed))
                .hasMessageStartingWith("speed=")
                .hasMessageEndingWith("must be a finite number above 0");
    }

    @Test
    void aClientThatIsNotThereIsRefused() {
        assertThatThrownBy(() -> trace(LINES).requireClients(1))
                .hasMessageContaining("client=1 must be below clients=1");
        trace(LINES).requireClients(2);
    }

    private static Trace trace(String lines) {
        return new Trace(lines, Duration.ofSeconds(1), null, OperationMix.defaults());
    }
}
