package dev.lockstep.measure.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.protocol.AdministrationEvent;
import dev.lockstep.protocol.AdministrativeAction;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AdministrationLogTest {
    private static final int CLIENT = 3;

    private record Compact() implements AdministrativeAction {
        @Override
        public int sizeBytes() {
            return 0;
        }

        @Override
        public long contentHash() {
            return 0;
        }
    }

    static List<AdministrationEvent> completions() {
        return List.of(
                new AdministrationEvent.Done(0),
                new AdministrationEvent.Refused(0, "busy"),
                new AdministrationEvent.Done(1));
    }

    @ParameterizedTest
    @MethodSource("completions")
    void completingAnActionThatIsNotPendingIsAViolation(AdministrationEvent completion) {
        AdministrationLog log = new AdministrationLog();
        log.observe(0, CLIENT, new AdministrationEvent.Requested(0, new Compact()));
        log.observe(1, CLIENT, new AdministrationEvent.Done(0));

        assertThatThrownBy(() -> log.observe(2, CLIENT, completion))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContainingAll("node-failed", "completed twice or was never made");
    }
}
