package dev.lockstep.kernel;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.CostModel;
import dev.lockstep.host.DiskModel;
import dev.lockstep.host.WorkerPlan.Route;
import dev.lockstep.node.CpuWork;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Placement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A message costs 10 ns, a byte 1 ns and an operation 1,000 ns. */
class WorkersTest {

    private static final CostModel COSTS = new CostModel(
            Duration.ofNanos(10),
            1,
            Duration.ofNanos(10),
            1,
            ZERO,
            Duration.ofNanos(1000),
            ZERO,
            ZERO,
            ZERO,
            ZERO,
            ZERO,
            ZERO,
            null);

    private record Job(Route route, int sizeBytes) implements Message {}

    private final List<Long> arrivals = new ArrayList<>();
    private final Simulation simulation = Simulation.builder()
            .seed(1)
            .network(sent -> sent.deliver(sent.sentNanos()))
            .build();

    WorkersTest() {
        simulation.addNode(context -> new Forwarder(), COSTS, DiskModel.INSTANT);
        simulation.addNode(context -> new Forwarder());
        simulation.hooks().addWorkers(1, message -> ((Job) message).route());
    }

    @ParameterizedTest
    @CsvSource({"MAIN, 220, 220", "DATA, 220, 20", "RELAYED, 220, 10", "RESULT, 1210, 20"})
    void theRouteDividesTheCosts(Route route, long arrivalNanos, long mainNanos) {
        submit(0, route, 100);
        simulation.run();

        assertThat(arrivals).containsExactly(arrivalNanos);
        assertThat(simulation.cpuNanos(0)).isEqualTo(1220);
        assertThat(simulation.hooks().threadCpuNanos(0, 0, simulation.cpuNanos(0)))
                .isEqualTo(mainNanos);
    }

    @Test
    void aFreeMessageCostsOnlyItsReceiver() {
        simulation.hooks().sendWithoutCost(Job.class);
        submit(0, Route.MAIN, 100);
        simulation.run();

        assertThat(arrivals).containsExactly(110L);
        assertThat(simulation.cpuNanos(0)).isEqualTo(1110);
    }

    @Test
    void onlyAnotherRouteOvertakesALargeMessage() {
        submit(0, Route.DATA, 500);
        submit(1, Route.DATA, 0);
        submit(2, Route.MAIN, 0);
        simulation.run();

        assertThat(arrivals).containsExactly(22L, 1020L, 1020L);
        assertThat(simulation.hooks().inboxNanos(0, 1)).isEqualTo(499 + 480);
        assertThat(simulation.hooks().inboxDepartures(0, 1)).isEqualTo(2);
    }

    @Test
    void aPauseInterruptsAJob() {
        submit(0, Route.RESULT, 0);
        simulation.schedule(500, host -> host.pause(0));
        simulation.schedule(5500, host -> host.resume(0));
        simulation.run();

        assertThat(arrivals).containsExactly(6010L);
        assertThat(simulation.cpuNanos(0)).isEqualTo(1020);
    }

    @Test
    void aCrashDiscardsAllJobs() {
        submit(0, Route.RESULT, 0);
        simulation.schedule(500, host -> host.kill(0));
        simulation.schedule(600, host -> host.restart(0));
        submit(700, Route.RESULT, 0);
        simulation.run();

        assertThat(arrivals).containsExactly(1710L);
        assertThat(simulation.hooks().inboxLength(0)).isZero();
    }

    @Test
    void aJobSpeedsUpWhenASlowdownEnds() {
        simulation.schedule(0, host -> host.setCpuFactor(0, 10));
        submit(0, Route.RESULT, 0);
        simulation.schedule(5200, host -> host.setCpuFactor(0, 1));
        simulation.run();

        assertThat(arrivals).containsExactly(5690L);
    }

    @ParameterizedTest
    @CsvSource({"1, 1040", "2, 520"})
    void theMainThreadCompetesWithItsWorkersForCores(int cores, long arrivalNanos) {
        simulation.hooks().shareMachines(new Placement(1, 1, 1, 1, Collections.emptySortedMap()), cores);
        submit(0, Route.MAIN, 0);
        submit(500, Route.MAIN, 0);
        simulation.run();

        assertThat(arrivals).containsExactly(20L, arrivalNanos);
    }

    private void submit(long atNanos, Route route, int sizeBytes) {
        simulation.schedule(atNanos, host -> host.input(0, new Job(route, sizeBytes)));
    }

    /** Node 0 applies each job and sends it to node 1, which records its arrival. */
    private final class Forwarder implements Node {
        @Override
        public void start(NodeContext context) {}

        @Override
        public void receive(NodeContext context, int from, Message message) {
            if (context.id() == 0) {
                context.charge(CpuWork.APPLY, 1);
                context.send(1, message);
            } else {
                arrivals.add(context.monotonicNanos());
            }
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {}
    }
}
