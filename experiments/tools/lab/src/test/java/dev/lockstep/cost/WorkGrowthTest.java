package dev.lockstep.cost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.lockstep.cost.CountedRun.Work;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Guards against work that grows with the number of nodes or faults. It compares the {@link Steps} of a small and a
 * large run, so it needs no recorded reference and does not depend on the host.
 */
@Tag("slow")
@Tag("full")
@Isolated("the counters are global")
class WorkGrowthTest {

    /** The allowed growth with 10 times the faults. */
    private static final double FAULT_FACTOR = 1.5;

    /** The allowed growth with 16 times the nodes. The kernel prefetches only in large clusters, which adds steps. */
    private static final double NODE_FACTOR = 2;

    private static final int FEW_FAULTS = 100;
    private static final int MANY_FAULTS = 1_000;

    /** In Raft, the nodes with ids from here to twice as much are clients, whose faults change few events. */
    private static final int BYSTANDERS = 50;

    private static final String LOAD = ", duration: 10s, workload: {openLoop: {rate: 30, start: 3s, stop: 9s}}";
    private static final String RAFT = "protocol: raft, nodes: 3, clients: 97" + LOAD;
    private static final String GROUPS = "protocol: raft, groups: 10, nodes: 30, clients: 70" + LOAD;
    private static final String QUIET = "protocol: raft, nodes: 3, clients: 1, workload: {openLoop: {rate: 0.5}},"
            + " options: {heartbeatInterval: 2s, electionTimeoutMin: 5s, electionTimeoutMax: 8s}";
    private static final String SWIM = "protocol: swim, nodes: 100, clients: 0, duration: 10s";

    /** A scenario or a fault, as a function of its size or index. */
    private record Family(String name, IntFunction<String> yaml) {
        @Override
        public String toString() {
            return name;
        }
    }

    /** Clusters of size 1 or 16. Their slices are short enough that some have no event. */
    static Stream<Arguments> clusters() {
        String regions = "network: {ordering: DATAGRAM, topology: {regions: {names: [us-east-1, eu-west-1]}}}";
        String rumor = "protocol: rumor, clients: 0, options: {exchange: PULL, removal: NEVER, timing: PERIODIC,"
                + " period: 1000s}, " + regions;
        String load = ", duration: 6s, workload: {openLoop: {rate: 10, start: 1s}}";
        return withThreads(
                new Family("Raft clients", size -> "protocol: raft, nodes: 3, clients: " + 100 * size + load),
                new Family("PBFT clients", size -> "protocol: pbft, nodes: 4, clients: " + 100 * size + load),
                new Family("Raft groups", WorkGrowthTest::groups),
                new Family("rumor", size -> rumor + ", nodes: " + 500 * size + ", duration: " + 160 / size + "s"),
                new Family(
                        "rumor in logical processes",
                        size -> rumor + ", logicalProcesses: 2, nodes: " + 500 * size + ", duration: " + 160 / size
                                + "s"),
                new Family(
                        "SWIM",
                        size -> "protocol: swim, clients: 0, options: {period: 100s}, " + regions + ", nodes: "
                                + 100 * size + ", duration: " + 16_000 / size + "ms"));
    }

    private static String groups(int size) {
        return "protocol: raft, groups: " + 10 * size + ", nodes: " + 30 * size + ", clients: " + 10 * size
                + ", duration: 4s, workload: {openLoop: {rate: " + 20 * size + ", start: 1s}}";
    }

    /** Faults that are active throughout the steady phase, and change few events if any. */
    static Stream<Arguments> faults() {
        String pause = "inject: [pause: {node: self, lasts: 1ms}]";
        String never = "nth: 1000000, " + pause;
        return withThreads(
                faults("triggers for a type", RAFT, i -> "trigger: {when: EMIT, type: LeaderElected, " + never),
                faults("triggers that count", RAFT, i -> "trigger: {when: SEND, nth: " + (100_000 + i) + ", " + pause),
                faults("triggers on a role", RAFT, i -> "trigger: {when: RECEIVE, node: follower, " + never),
                faults("triggers on nodes", SWIM, i -> "trigger: {when: TIMEOUT, node: " + i % 100 + ", " + never),
                faults("triggers in groups", GROUPS, i -> "trigger: {when: SYNC, node: " + i % 30 + ", " + never),
                faults("degraded links", SWIM, i -> "degrade: {delay: 1us, " + link(i)),
                faults("degraded links in groups", GROUPS, i -> "degrade: {delay: 1us, " + link(i)),
                faults("delayed messages", SWIM, i -> "delayMessages: {type: Ping, delay: 1us, " + link(i)),
                faults("dropped messages", RAFT, i -> "dropMessages: {type: RequestVote, share: 0.01, " + link(i)),
                faults("cut links", RAFT, i -> "oneWay: {" + (i == 0 ? "from: [2]" : link(i))),
                faults("partitions", RAFT, i -> "partition: {groups: " + (i == 0 ? "[[2], [0, 1]]" : sides(i))),
                faults("slow disks", GROUPS, i -> "slow: {diskFactor: 1.001, node: " + i % 100),
                faults("clocks", RAFT, i -> "clock: {driftPartsPerMillion: 1, node: " + i % 100),
                faults("pauses", RAFT, i -> "pause: {node: " + bystander(i)));
    }

    private static String link(int index) {
        return "from: [" + otherEnd(index) + "], to: [" + bystander(index) + "]";
    }

    private static String sides(int index) {
        return "[[" + otherEnd(index) + "], [" + bystander(index) + "]]";
    }

    private static int otherEnd(int index) {
        return BYSTANDERS - 1 - index / BYSTANDERS;
    }

    private static int bystander(int index) {
        return BYSTANDERS + index % BYSTANDERS;
    }

    /** Returns scenarios whose faults begin in the first 5 % of the run and end in the last 10 %. {@code fault} omits the closing brace. */
    private static Family faults(String name, String cluster, IntFunction<String> fault) {
        return new Family(
                name,
                count -> IntStream.range(0, count)
                        .mapToObj(i -> "{" + fault.apply(i) + ", at: " + 100 * i + "us, lasts: 9500ms}}")
                        .collect(Collectors.joining(", ", cluster + ", faults: [", "]")));
    }

    private static Stream<Arguments> withThreads(Family... families) {
        return Stream.of(families).flatMap(family -> Stream.of(Arguments.of(family, 1), Arguments.of(family, 3)));
    }

    @ParameterizedTest(name = "{0}, threads={1}")
    @MethodSource("clusters")
    void workDoesNotGrowWithTheNumberOfNodes(Family cluster, int threads) throws ReflectiveOperationException {
        CountedRun small = run(cluster, 1, threads);
        CountedRun large = run(cluster, 16, threads);

        assertAll(
                () -> assertGrowth(NODE_FACTOR, "slice without events", small.perEmptySlice(), large.perEmptySlice()),
                () -> assertGrowth(NODE_FACTOR, "event", small.perEvent(), large.perEvent()));
    }

    @ParameterizedTest(name = "{0}, threads={1}")
    @MethodSource("faults")
    void workDoesNotGrowWithTheNumberOfFaults(Family faults, int threads) throws ReflectiveOperationException {
        CountedRun few = run(faults, FEW_FAULTS, threads);
        CountedRun many = run(faults, MANY_FAULTS, threads);

        assertAll(
                () -> assertGrowth(FAULT_FACTOR, "event", few.perEvent(), many.perEvent()),
                () -> assertGrowth(FAULT_FACTOR, "fault", few.perFault(FEW_FAULTS), many.perFault(MANY_FAULTS)));
    }

    /** The checks assess the cluster once it has been stable for a few seconds, which here is after each fault. */
    @ParameterizedTest
    @ValueSource(strings = {"pause", "isolate", "slow"})
    void workDoesNotGrowWithTheLengthOfThePlan(String kind) throws ReflectiveOperationException {
        String fault = kind + ": {node: 1, " + (kind.equals("slow") ? "diskFactor: 2, " : "") + "lasts: 100ms, at: ";
        Family plan = new Family(
                kind,
                count -> IntStream.range(0, count)
                        .mapToObj(i -> "{" + fault + (5 + 10 * i) + "s}}")
                        .collect(Collectors.joining(", ", QUIET + ", duration: " + 10 * count + "s, faults: [", "]")));

        assertGrowth(
                FAULT_FACTOR,
                "event",
                run(plan, 20, 1).perEvent(),
                run(plan, 200, 1).perEvent());
    }

    private static CountedRun run(Family family, int size, int threads) throws ReflectiveOperationException {
        return CountedRun.of("{" + family.yaml.apply(size) + "}", threads);
    }

    private static void assertGrowth(double allowed, String unit, Work small, Work large) {
        assertThat(large.steps())
                .withFailMessage(() -> "the steps per " + unit + " grew from " + Math.round(small.steps()) + " to "
                        + Math.round(large.steps()) + ":\n" + large.growthOver(small))
                .isLessThanOrEqualTo(allowed * small.steps());
    }
}
