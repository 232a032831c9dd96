package dev.lockstep.measure.waits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.KeyValueOperation.Get;
import dev.lockstep.protocol.Outcome;
import java.time.Duration;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class LivenessTest {

    private static final long SECOND_NANOS = 1_000_000_000L;

    @Nested
    class RecoveryTest {

        private final Recovery recovery = new Recovery(
                Duration.ofSeconds(10),
                Duration.ofSeconds(2),
                Recovery.Allowance.NONE,
                new AnySuccess(),
                new Excuses(null));

        @Test
        void operationsBeforeTheHealingMayTakeForEver() {
            recovery.observe(9 * SECOND_NANOS, 3, invoked(0));
            assertThatNoException().isThrownBy(() -> recovery.finish(100 * SECOND_NANOS));
        }

        @Test
        void operationsBehindTheHealingMustSucceedInTime() {
            recovery.observe(11 * SECOND_NANOS, 3, invoked(0));
            recovery.observe(12 * SECOND_NANOS, 3, invoked(1));
            recovery.observe(13 * SECOND_NANOS, 3, succeeded(0));
            assertThatThrownBy(() -> recovery.observe(15 * SECOND_NANOS, 0, new NodeLifecycle.Paused()))
                    .isInstanceOf(InvariantViolation.class)
                    .hasMessageContaining("operation 1 of client 3, invoked at 12s, had not succeeded 2s later");
        }

        private Recovery withBacklog(Backlog.Order order, int... served) {
            Recovery check = new Recovery(
                    Duration.ZERO,
                    Duration.ofSeconds(2),
                    new Recovery.Allowance(TimeLimit.DERIVED_FOR_EACH_REQUEST, order, Duration.ZERO, false),
                    new AnySuccess(),
                    new Excuses(null));
            for (int id = 0; id < 4; id++) {
                check.observe(id, 3, invoked(id));
            }
            for (int i = 0; i < served.length; i++) {
                check.observe(2L * (i + 1) * SECOND_NANOS, 3, succeeded(served[i]));
            }
            return check;
        }

        @Test
        void aDrainingBacklogIsUndecidedAndAStalledOneFails() {
            Recovery check = withBacklog(Backlog.Order.OLDEST_FIRST, 0, 1, 2);
            check.finish(7 * SECOND_NANOS);

            assertThat(check.undecided()).singleElement().asString().contains("still draining");
            assertThatThrownBy(() -> check.finish(9 * SECOND_NANOS)).hasMessageContaining("operation 3");
        }

        @Test
        void laterOperationsExcuseAWaitOnlyWithLoadShedding() {
            assertThatThrownBy(() -> withBacklog(Backlog.Order.OLDEST_FIRST, 1, 2))
                    .hasMessageContaining("operation 0");
            Recovery shedding = withBacklog(Backlog.Order.ANY, 1, 2, 3);
            assertThatThrownBy(() -> shedding.finish(9 * SECOND_NANOS)).hasMessageContaining("operation 0");
        }

        @Test
        void aRejectionByDesignPassesOnlyOnceItsClientIsServed() {
            Recovery check = new Recovery(
                    Duration.ZERO,
                    Duration.ofSeconds(2),
                    new Recovery.Allowance(TimeLimit.DERIVED_FOR_EACH_REQUEST, Backlog.Order.ANY, Duration.ZERO, true),
                    new AnySuccess(),
                    new Excuses(null));
            check.observe(1, 3, invoked(0));
            check.observe(2, 3, new ClientEvent.Abandoned(0, "tired"));
            check.observe(3, 4, invoked(1));
            check.observe(4, 4, succeeded(1));
            check.finish(5);
            assertThat(check.undecided()).singleElement().asString().contains("client 3 was not served");

            check.observe(6, 3, invoked(2));
            check.observe(7, 3, succeeded(2));
            check.finish(8);
            assertThat(check.undecided()).isEmpty();
        }

        @Test
        void aReusedIdDoesNotStayPending() {
            recovery.observe(11 * SECOND_NANOS, 3, invoked(0));
            recovery.observe(11 * SECOND_NANOS, 4, invoked(0));
            recovery.observe(12 * SECOND_NANOS, 3, succeeded(0));
            recovery.observe(12 * SECOND_NANOS, 4, succeeded(0));
            assertThatNoException().isThrownBy(() -> recovery.finish(100 * SECOND_NANOS));
        }

        @Test
        void theEndOfTheRunIsADeadlineToo() {
            recovery.observe(11 * SECOND_NANOS, 3, invoked(0));
            assertThatNoException().isThrownBy(() -> recovery.finish(13 * SECOND_NANOS));
            assertThatThrownBy(() -> recovery.finish(13 * SECOND_NANOS + 1)).isInstanceOf(InvariantViolation.class);
        }

        @Test
        void givingUpBehindTheHealingIsAViolation() {
            recovery.observe(11 * SECOND_NANOS, 3, invoked(0));
            assertThatThrownBy(() -> recovery.observe(11 * SECOND_NANOS, 3, new ClientEvent.Abandoned(0, "tired")))
                    .isInstanceOf(InvariantViolation.class)
                    .hasMessageContaining("tired");
        }
    }

    private static ClientEvent invoked(long id) {
        return new ClientEvent.Invoked(id, new Get("k"));
    }

    private static ClientEvent succeeded(long id) {
        return new ClientEvent.Succeeded(id, Outcome.DONE);
    }
}
