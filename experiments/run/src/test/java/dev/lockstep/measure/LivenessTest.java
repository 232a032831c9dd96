package dev.lockstep.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.measure.waits.AnySuccess;
import dev.lockstep.measure.waits.Backlog;
import dev.lockstep.measure.waits.Excuses;
import dev.lockstep.measure.waits.TimeLimit;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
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
                new Excuses() {});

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
                    new Recovery.Allowance(TimeLimit.DERIVED_RECOVERY, order, Duration.ZERO),
                    new AnySuccess(),
                    new Excuses() {});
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

    @Nested
    class WatchdogTest {

        private static Watchdog watchdog(Cluster cluster, Duration timeout, int quorum) {
            return new Watchdog(
                    cluster,
                    timeout,
                    new Quorum(cluster.replicas(), quorum, null),
                    node -> node,
                    null,
                    null,
                    new AnySuccess(),
                    new Excuses() {});
        }

        private final Watchdog watchdog = watchdog(new Cluster(3, 2), Duration.ofSeconds(5), 0);

        @Test
        void nobodyIsOwedProgressWhileNothingIsAskedFor() {
            watchdog.observe(SECOND_NANOS, 3, invoked(0));
            watchdog.observe(2 * SECOND_NANOS, 3, succeeded(0));
            watchdog.observe(60 * SECOND_NANOS, 3, invoked(1));
            watchdog.observe(61 * SECOND_NANOS, 3, succeeded(1));
            assertThatNoException().isThrownBy(() -> watchdog.finish(100 * SECOND_NANOS));
        }

        @Test
        void progressOfOneClientIsProgress() {
            watchdog.observe(SECOND_NANOS, 3, invoked(0));
            for (int i = 1; i < 10; i++) {
                watchdog.observe(4 * i * SECOND_NANOS, 4, invoked(i));
                watchdog.observe(4 * i * SECOND_NANOS + 1, 4, succeeded(i));
            }
            assertThatThrownBy(() -> watchdog.finish(42 * SECOND_NANOS))
                    .isInstanceOf(InvariantViolation.class)
                    .hasMessageContaining("no progress since 36.000000001s, with 1 operation pending");
        }

        @Test
        void nobodyIsBlamedWhileNoQuorumIsConnected() {
            Watchdog ofMajorities = watchdog(new Cluster(3, 1), Duration.ofSeconds(5), 2);
            ofMajorities.observe(SECOND_NANOS, 3, invoked(0));
            ofMajorities.observe(2 * SECOND_NANOS, -1, cutOff(0));
            ofMajorities.observe(3 * SECOND_NANOS, -1, cutOff(1));
            assertThatNoException().isThrownBy(() -> ofMajorities.finish(100 * SECOND_NANOS));
            assertThat(ofMajorities.undecided())
                    .singleElement()
                    .extracting(Undecided::text)
                    .isEqualTo("undecided for the period since 3s (1 operation):"
                            + " no quorum (at most 1 of 3 replicas connected, 2 required)");
        }

        @Test
        void aQuorumThatIsLeftOrComesBackMustGetOn() {
            Watchdog ofMajorities = watchdog(new Cluster(3, 1), Duration.ofSeconds(5), 2);
            ofMajorities.observe(SECOND_NANOS, 3, invoked(0));
            ofMajorities.observe(2 * SECOND_NANOS, -1, cutOff(0));
            ofMajorities.observe(3 * SECOND_NANOS, -1, cutOff(1));
            FaultEvent healed = new FaultEvent.Ended(1, cutOff(1).fault());
            ofMajorities.observe(50 * SECOND_NANOS, -1, healed);
            assertThatNoException().isThrownBy(() -> ofMajorities.finish(55 * SECOND_NANOS));
            assertThatThrownBy(() -> ofMajorities.finish(56 * SECOND_NANOS))
                    .isInstanceOf(InvariantViolation.class)
                    .hasMessageContaining("no progress since 50s");
        }

        @Test
        void operationsOfACrashedClientAreForgotten() {
            watchdog.observe(SECOND_NANOS, 3, invoked(0));
            watchdog.observe(2 * SECOND_NANOS, 3, new NodeLifecycle.Crashed(DiskFate.KEEP));
            assertThatNoException().isThrownBy(() -> watchdog.finish(100 * SECOND_NANOS));
        }
    }

    private static FaultEvent cutOff(int node) {
        return new FaultEvent.Began(node, new LinkFault.Isolate(NodeTarget.node(node), Duration.ofSeconds(2), null));
    }

    private static ClientEvent invoked(long id) {
        return new ClientEvent.Invoked(id, new Get("k"));
    }

    private static ClientEvent succeeded(long id) {
        return new ClientEvent.Succeeded(id, Outcome.DONE);
    }
}
