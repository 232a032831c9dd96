package dev.lockstep.kernel;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.CostModel;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.DiskModel;
import dev.lockstep.host.WorkerPlan.Route;
import dev.lockstep.node.CpuWork;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Placement;
import dev.lockstep.random.Distribution;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A job is a string of steps: {@code s} sends for 100 ns, {@code w} works for 1,000 ns, and {@code f} forces the disk for 10,000 ns. */
class DeparturesTest {

    private static final CostModel COSTS =
            new CostModel(ZERO, 0, Duration.ofNanos(100), 0, ZERO, ZERO, ZERO, ZERO, ZERO, ZERO, ZERO, ZERO, null);

    private static final int RECEIVER = 2;

    private final List<Long> departures = new ArrayList<>();
    private final Simulation simulation = Simulation.builder()
            .network(sent -> departures.add(sent.sentNanos()))
            .build();

    DeparturesTest() {
        for (int node = 0; node <= RECEIVER; node++) {
            simulation.addNode(context -> new Sender(), COSTS, new DiskModel(Distribution.constant(10_000), 0));
        }
    }

    @Test
    void eachMessageLeavesWhenTheWorkUpToItIsDone() {
        assertThat(departuresOf("sswsw")).containsExactly(100L, 200L, 1_300L);
    }

    @Test
    void theNextCallbackWaitsForTheWorkAfterTheLastMessage() {
        submit(0, 150, "s");
        assertThat(departuresOf("sw")).containsExactly(100L, 1_200L);
    }

    @Test
    void aBlockingSyncHoldsTheEarlierMessagesOfItsCallback() {
        assertThat(departuresOf("ssfs")).containsExactly(10_200L, 10_200L, 10_300L);
    }

    @ParameterizedTest
    @CsvSource({"50, 0", "150, 1", "250, 2", "350, 3"})
    void aCrashLosesExactlyTheMessagesThatHaveNotLeft(long atNanos, int left) {
        simulation.schedule(atNanos, host -> host.crash(0, DiskFate.KEEP));
        simulation.schedule(atNanos + 1, host -> host.restart(0));
        assertThat(departuresOf("sssw")).isEqualTo(List.of(100L, 200L, 300L).subList(0, left));
    }

    @Test
    void aRestartedNodeIsNotMisledByTheEventsOfAKilledProcess() {
        simulation.schedule(150, host -> host.kill(0));
        simulation.schedule(160, host -> host.restart(0));
        submit(0, 170, "ss");
        assertThat(departuresOf("sss")).containsExactly(100L, 270L, 370L);
    }

    @Test
    void aPauseDelaysOnlyTheMessagesThatHaveNotLeft() {
        simulation.schedule(150, host -> host.pause(0));
        simulation.schedule(5_150, host -> host.resume(0));
        assertThat(departuresOf("sss")).containsExactly(100L, 5_200L, 5_300L);
    }

    @Test
    void theRemainingMessagesSpeedUpWhenASlowdownEnds() {
        simulation.schedule(0, host -> host.setCpuFactor(0, 10));
        simulation.schedule(1_500, host -> host.setCpuFactor(0, 1));
        assertThat(departuresOf("sssw")).containsExactly(1_000L, 1_550L, 1_650L);
    }

    @Test
    void aSlowdownCanEndDuringAPause() {
        simulation.schedule(0, host -> host.setCpuFactor(0, 10));
        simulation.schedule(1_500, host -> host.pause(0));
        simulation.schedule(2_000, host -> host.setCpuFactor(0, 1));
        simulation.schedule(9_000, host -> host.resume(0));
        assertThat(departuresOf("sssw")).containsExactly(1_000L, 9_050L, 9_150L);
    }

    @Test
    void noMessageOvertakesASyncThatHangs() {
        simulation.schedule(0, host -> host.expectDiskHang(0));
        simulation.schedule(5_000, host -> host.setDiskHung(0, true));
        simulation.schedule(50_000, host -> host.setDiskHung(0, false));
        List<Long> times = departuresOf("sfs");
        assertThat(times).hasSize(2).allMatch(nanos -> nanos >= 50_000);
        assertThat(times.get(1) - times.get(0)).isEqualTo(100);
    }

    @Test
    void aCallbackKeepsItsSharedCoreUntilItsEnd() {
        simulation.hooks().shareMachines(new Placement(1, 3, 1, 1, Collections.emptySortedMap()), 1);
        submit(1, 50, "ss");
        assertThat(departuresOf("ssw")).containsExactly(100L, 200L, 1_300L, 1_400L);
    }

    @Test
    void aWorkerSendsWhileTheMainThreadContinues() {
        simulation.hooks().addWorkers(1, message -> Route.RELAYED);
        assertThat(departuresOf("sws")).containsExactly(100L, 1_100L);
    }

    private List<Long> departuresOf(String steps) {
        submit(0, 0, steps);
        simulation.run();
        return departures;
    }

    private void submit(int node, long atNanos, String steps) {
        simulation.schedule(atNanos, host -> host.input(node, Probe.Text.of(steps)));
    }

    private static final class Sender extends Probe {
        @Override
        public void receive(NodeContext context, int from, Message message) {
            for (char step : ((Text) message).text().toCharArray()) {
                switch (step) {
                    case 's' -> context.send(RECEIVER, message);
                    case 'w' -> context.charge(CpuWork.NANOSECOND, 1_000);
                    default -> {
                        context.storage().append(1L, 8);
                        context.storage().force();
                    }
                }
            }
        }
    }
}
