package dev.lockstep.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlacementTest {

    private static final int GROUPS = 23;

    @Test
    void smallPlacementsAreDistinctBalancedAndSpreadOverRegions() {
        for (int machines = 1; machines <= 12; machines++) {
            for (int size = 1; size <= Math.min(7, machines); size++) {
                for (int regions = 1; regions <= 5; regions++) {
                    check(machines, size, regions);
                }
            }
        }
    }

    private static void check(int machines, int size, int regions) {
        Placement placement = new Placement(machines, GROUPS * size, size, regions, Collections.emptySortedMap());
        String which = machines + " machines, groups of " + size + ", " + regions + " regions";
        for (int group = 0; group < GROUPS; group++) {
            int[] used = machinesOf(placement, group, size).toArray();
            assertThat(used).as(which).doesNotHaveDuplicates();
            int[] perRegion = new int[Math.min(regions, machines)];
            IntStream.of(used).forEach(machine -> perRegion[machine % regions]++);
            assertThat(spread(IntStream.of(perRegion))).as(which).isLessThanOrEqualTo(1);
        }
        for (int region = 0; region < Math.min(regions, machines); region++) {
            IntStream counts = IntStream.iterate(region, machine -> machine < machines, machine -> machine + regions)
                    .map(machine -> placement.replicasOn(machine).size());
            assertThat(spread(counts)).as(which).isLessThanOrEqualTo(1);
        }
        for (int replica = 0; replica < placement.replicas(); replica++) {
            assertThat(placement.replicasOn(placement.machineOf(replica)).contains(replica))
                    .isTrue();
        }
    }

    @Test
    void aMachineSharesGroupsWithNearlyAllOthers() {
        Placement placement = new Placement(100, 30_000, 3, 1, Collections.emptySortedMap());

        for (int machine = 0; machine < 100; machine++) {
            long peers = placement.replicasOn(machine).stream()
                    .flatMapToInt(replica -> machinesOf(placement, replica / 3, 3))
                    .distinct()
                    .count();
            assertThat(peers).isGreaterThan(95);
        }
        assertThat(placement.mostReplicasPerMachine()).isEqualTo(300);
    }

    @Test
    void aGroupThatIsLargerThanTheMachinesIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Placement(2, 6, 3, 1, Collections.emptySortedMap()))
                .withMessageStartingWith("machines.count=2 must be at least 3");
    }

    private static IntStream machinesOf(Placement placement, int group, int size) {
        return IntStream.range(group * size, (group + 1) * size).map(placement::machineOf);
    }

    private static int spread(IntStream counts) {
        IntSummaryStatistics statistics = counts.summaryStatistics();
        return statistics.getMax() - statistics.getMin();
    }
}
