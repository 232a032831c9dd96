package dev.lockstep.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.RecordCopy;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TraceRepeatsTest {

    private static Scenario scenario(int revision, String csv) {
        return Scenario.builder("raft")
                .runtimeRevision(revision)
                .duration(Duration.ofSeconds(4))
                .workload(RecordCopy.with(Trace.defaults(), "csv", csv))
                .build();
    }

    @Test
    void readsTheLayoutOfCacheLib() {
        Trace trace = (Trace) scenario(
                        6,
                        "op_time,key,key_size,op,op_count,size\n500000001,b,9,GET_LEASE,2,7\n500000000,a,9,SET,1,7\n")
                .workload();
        assertThat(trace.spreadingOver(Duration.ofSeconds(1)).rows())
                .map(row -> row.key() + row.atNanos() / 1_000_000)
                .containsExactly("a0", "b1000", "b1500");
    }

    @ParameterizedTest
    @CsvSource({"5, 2", "6, 7"})
    void onlyRevisionSixRepeatsARow(int revision, int operations) {
        Scenario scenario = scenario(revision, "# Op Count\r\n\r\nat_s;\"Op Count\"\r\n0;3\r\n1;4\r\n");
        assertThat(Runner.run(scenario, 1).operations().invoked()).isEqualTo(operations);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1.5", "many", "99999999999"})
    void anInvalidCountIsRejectedOnlyWhereItIsRead(String count) {
        String csv = "at_s,op_count\n0," + count + "\n";
        assertThatThrownBy(() -> scenario(6, csv))
                .hasMessageContaining("line 2")
                .hasMessageContaining("op_count=" + count);
        assertThat(scenario(5, csv).notes())
                .contains("ignored columns of the trace: op_count (requires runtime revision 6)");
    }
}
