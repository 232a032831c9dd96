package dev.lockstep.kernel;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.CostModel;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.DiskModel;
import dev.lockstep.host.DropReason;
import dev.lockstep.host.Network;
import dev.lockstep.host.Transmission;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.trace.Dispatch;
import dev.lockstep.trace.DispatchListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A node broadcasts to ten others whenever it starts, and each copy costs 300 µs. The oracle is the same run on a network that
 * accepts no message early, so that each departure is an event.
 */
class EarlyDeparturesTest {

    private static final int RECEIVERS = 10;
    private static final long SEND_NANOS = 300_000;
    private static final long BOOT_NANOS = 1_000;
    private static final CostModel COSTS = new CostModel(
            ZERO, 0, Duration.ofNanos(SEND_NANOS), 0, ZERO, ZERO, ZERO, ZERO, ZERO, ZERO, ZERO, ZERO, null);

    /** Times throughout the broadcast, and those of two departures. */
    private static final long[] TIMES = LongStream.concat(
                    LongStream.iterate(BOOT_NANOS + 1, at -> at < 3_200_000, at -> at + 37_000),
                    LongStream.of(BOOT_NANOS + SEND_NANOS, BOOT_NANOS + 5 * SEND_NANOS))
            .toArray();

    private enum Begin implements Timer {
        BROADCAST
    }

    private record Hello(int sizeBytes) implements Message {}

    /** One run, and what its receivers and its listeners see. */
    private static final class Broadcast implements Network, DispatchListener {
        private final boolean acceptsEarly;
        private final Simulation simulation;
        private final List<String> arrivals = new ArrayList<>();
        private final List<String> trace = new ArrayList<>();
        private int early;
        private boolean isCut;

        Broadcast(boolean acceptsEarly, long limitNanos, Consumer<Broadcast> script) {
            this.acceptsEarly = acceptsEarly;
            SimulationBuilder builder = Simulation.builder();
            builder.exactMessages = 0;
            simulation = builder.seed(1)
                    .network(this)
                    .listener(this)
                    .timeLimit(Duration.ofNanos(limitNanos))
                    .build();
            for (int node = 0; node <= RECEIVERS; node++) {
                simulation.addNode(_ -> new Member(arrivals), COSTS, DiskModel.INSTANT);
            }
            simulation.addTriggerListener((point, _, _, _, peer, timeNanos) -> {
                if (point == TriggerPoint.SEND) {
                    trace.add(timeNanos + " point " + peer);
                }
            });
            script.accept(this);
            simulation.run();
        }

        Broadcast(boolean acceptsEarly, Consumer<Broadcast> script) {
            this(acceptsEarly, 1_000_000_000, script);
        }

        @Override
        public boolean acceptsEarly() {
            return acceptsEarly;
        }

        @Override
        public void transmit(Transmission message) {
            early += message.sentNanos() > simulation.nowNanos() ? 1 : 0;
            if (isCut) {
                message.drop(DropReason.PARTITION);
            } else {
                message.deliver(message.sentNanos() + 450_000 + message.to());
            }
        }

        @Override
        public void dispatched(Dispatch dispatch) {
            trace.add(dispatch.timeNanos() + " event " + dispatch.node());
        }

        @Override
        public void sent(long sentNanos, long arrivesNanos, int from, int to, Message message, long cause) {
            trace.add(sentNanos + " sent " + to);
        }

        @Override
        public void lost(long sentNanos, int from, int to, Message message, DropReason reason, long cause) {
            trace.add(sentNanos + " lost " + to);
        }
    }

    private record Member(List<String> arrivals) implements Node {
        @Override
        public void start(NodeContext context) {
            if (context.id() == 0) {
                context.setTimer(Begin.BROADCAST, BOOT_NANOS);
            }
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            arrivals.add(context.id() + " at " + context.monotonicNanos());
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {
            Hello hello = new Hello(1);
            for (int to = 1; to <= RECEIVERS; to++) {
                context.send(to, hello);
            }
        }
    }

    private static void assertSameAsWithEvents(Consumer<Broadcast> script) {
        Broadcast early = new Broadcast(true, script);
        Broadcast exact = new Broadcast(false, script);

        assertThat(early.trace).isEqualTo(exact.trace);
        assertThat(early.simulation.fingerprint()).isEqualTo(exact.simulation.fingerprint());
        assertThat(early.simulation.traffic()).isEqualTo(exact.simulation.traffic());
    }

    @Test
    void listenersHearOfEachDepartureAtItsOwnTime() {
        assertThat(new Broadcast(true, _ -> {}).early).isGreaterThan(RECEIVERS / 2);
        assertSameAsWithEvents(_ -> {});
    }

    @Test
    void aPlannedFaultMeetsExactlyTheMessagesThatLeaveDuringIt() {
        for (long atNanos : TIMES) {
            assertSameAsWithEvents(run -> {
                run.simulation.schedule(atNanos, _ -> run.isCut = true);
                run.simulation.schedule(atNanos + 700_000, _ -> run.isCut = false);
            });
            assertSameAsWithEvents(run -> {
                run.simulation.schedule(atNanos, host -> host.pause(0));
                run.simulation.schedule(atNanos + 700_003, host -> host.resume(0));
            });
            assertSameAsWithEvents(run -> run.simulation.schedule(atNanos, host -> host.crash(0, DiskFate.KEEP)));
        }
    }

    @Test
    void aMessageThatWouldLeaveAfterTheEndIsNotCounted() {
        for (long endNanos : TIMES) {
            Broadcast early = new Broadcast(true, endNanos, _ -> {});
            Broadcast exact = new Broadcast(false, endNanos, _ -> {});

            assertThat(early.trace).isEqualTo(exact.trace);
            assertThat(early.simulation.traffic()).isEqualTo(exact.simulation.traffic());
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 100_001, 999_999, 1_000_001, 5_000_000})
    void anUnplannedCrashStopsTheSameMessagesAsWithAnEventForEach(long downNanos) {
        for (long atNanos : TIMES) {
            Consumer<Broadcast> crash = run -> {
                run.simulation.runUntil(atNanos);
                run.simulation.crash(0, DiskFate.KEEP);
                run.simulation.schedule(atNanos + downNanos, host -> host.restart(0));
            };
            Broadcast early = new Broadcast(true, crash);

            assertThat(early.arrivals)
                    .isEqualTo(new Broadcast(false, crash).arrivals)
                    .hasSize(RECEIVERS + (int) Math.min(RECEIVERS, (atNanos - BOOT_NANOS) / SEND_NANOS));
            assertThat(early.trace).filteredOn(line -> line.contains("sent")).hasSameSizeAs(early.arrivals);
        }
    }
}
