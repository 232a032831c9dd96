package dev.lockstep.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.RecordCopy;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TraceRepeatsTest {

    private static Scenario scenario(String csv) {
        return Scenario.builder("raft")
                .duration(Duration.ofSeconds(4))
                .workload(RecordCopy.with(Trace.defaults(), "csv", csv))
                .build();
    }

    @Test
    void readsTheLayoutOfCacheLib() {
        Trace trace = (Trace)
                scenario("op_time,key,key_size,op,op_count,size\n500000001,b,9,GET_LEASE,2,7\n500000000,a,9,SET,1,7\n")
                        .workload();
        assertThat(trace.spreadingOver(Duration.ofSeconds(1)).rows())
                .map(row -> row.key() + row.atNanos() / 1_000_000)
                .containsExactly("a0", "b1000", "b1500");
    }

    @Test
    void aCountRepeatsItsRow() {
        Scenario scenario = scenario("# Op Count\r\n\r\nat_s;\"Op Count\"\r\n0;3\r\n1;4\r\n");
        assertThat(Runner.run(scenario, 1).operations().invoked()).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1.5", "many", "99999999999"})
    void anInvalidCountIsRejected(String count) {
        String csv = "at_s,op_count\n0," + count + "\n";
        assertThatThrownBy(() -> scenario(csv))
                .hasMessageContaining("line 2")
                .hasMessageContaining("op_count=" + count);
    }
}
