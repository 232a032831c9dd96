package dev.lockstep.canary;

import com.google.common.collect.ImmutableList;
import dev.lockstep.network.LinkModel;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.DynamicTest;

/** The cells of the canary matrix's mirror: correct protocols in harsh environments, with default checks. None may fail. */
final class MirrorCells {

    /** Stores. The last two are plug-ins, and the canary declares neither a quorum nor timeouts. */
    private static final List<String> STORES = List.of("raft", "pbft", "anti-entropy", "canary-register", "canary");

    private static final List<String> OTHERS = List.of("rumor", "broadcast", "gossipsub", "swim");

    /** These take no faults and no duration from the subject, so most environments would repeat the same runs. */
    private static final Set<EntryPoint> OWN_ENVIRONMENT = EnumSet.of(
            EntryPoint.CALIBRATE,
            EntryPoint.SCORECARD,
            EntryPoint.JAVA_SCORECARD,
            EntryPoint.GROWTH,
            EntryPoint.EXPLORE_BY_NAME,
            EntryPoint.EXPLORE_EXHAUSTIVE,
            EntryPoint.GENERATED_SCENARIOS);

    /** These begin with a failed run, which JAVA_RUNNER shows not to exist. */
    private static final Set<EntryPoint> NEED_A_CAPSULE = EnumSet.of(
            EntryPoint.REPLAY,
            EntryPoint.REPLAY_ALL,
            EntryPoint.SHRINK,
            EntryPoint.JAVA_REPLAY,
            EntryPoint.JAVA_REGRESSION_TEST);

    /** These reject a scenario that ends before a request can be measured, and so give no verdict on it. */
    private static final Set<EntryPoint> SEARCH_FOR_CAPACITY =
            EnumSet.of(EntryPoint.SATURATE, EntryPoint.JAVA_CAPACITY, EntryPoint.JAVA_CAPACITY_TUNING);

    /** Real processes reject a link model, and the other entry points share the limits of JAVA_RUNNER. */
    private static final Set<Environment> WITHOUT_MODEL =
            EnumSet.range(Environment.WAN, Environment.THROTTLED_FOR_EVER);

    enum Environment {
        WAN("network.topology={regions: {names: [us-east-1, ap-southeast-2, sa-east-1]}}", "network.loss=0.02"),
        OVERLOAD(
                "costs.receiveMessage=5ms",
                "workload={openLoop: {rate: {spike: {base: 10, peak: 600, at: 4s, lasts: 2s}}}}"),
        SLOW_DISKS("disk.fsync=200ms"),
        SLOW_NODE("faults=[{slow: {node: 0, at: 3s, lasts: 8s, cpuFactor: 5000, diskFactor: 1000}}]"),
        OVERLAPPING_SLOW_FAULTS("faults=[{slow: {node: 0, at: 2s, lasts: 12s, cpuFactor: 300, diskFactor: 100}},"
                + " {slow: {node: 0, at: 3s, lasts: 12s, cpuFactor: 300, diskFactor: 100}}]"),
        LOSS("network.ordering=DATAGRAM", "network.loss=0.2"),
        MINORITY_CRASHED("faults=[{crash: {node: 0, at: 3s}}]"),
        QUORUM_LOST("faults=[{crash: {node: 0, at: 3s}}, {crash: {node: 1, at: 3s}}, {crash: {node: 2, at: 3s}}]"),
        CLIENT_ISOLATED("faults=[{isolate: {node: 5, at: 3s}}]"),
        TOO_SHORT_FOR_AN_ELECTION("duration=100ms", "workload={openLoop: {rate: 200, start: 0s}}"),
        THROTTLED("faults=[{degrade: {at: 3s, lasts: 5s, bandwidth: 2kbps}}]"),
        THROTTLED_FOR_EVER("faults=[{degrade: {at: 3s, bandwidth: 200bps}}]"),
        LONG_TAIL(Pareto.assignment(2)),
        VERY_LONG_TAIL(Pareto.assignment(0.8), "faults=[{isolate: {node: 0, at: 3s, lasts: 2s}}]");

        private final ImmutableList<String> settings;

        Environment(String... settings) {
            this.settings = ImmutableList.copyOf(settings);
        }

        /** Whether it names no node but the first, and so fits any cluster. */
        boolean fitsAnySize() {
            return this != QUORUM_LOST && this != CLIENT_ISOLATED;
        }
    }

    /** A link model with a Pareto delay of at least 1 ms. With a shape of 0.8, one transmission in 250 takes over a second. */
    record Pareto(double shape) implements LinkModel {
        static String assignment(double shape) {
            return "network.model={type: " + Pareto.class.getName() + ", settings: {shape: " + shape + "}}";
        }

        @Override
        public long delayNanos(Link link) {
            return (long)
                    Math.min((double) maxDelay().toNanos(), 1e6 * StrictMath.pow(1 - link.random("delay"), -1 / shape));
        }

        @Override
        public Duration maxDelay() {
            return Duration.ofSeconds(10);
        }
    }

    private final Path directory;

    MirrorCells(Path directory) {
        this.directory = directory;
    }

    List<DynamicTest> ofProtocols() {
        Matrix matrix = new Matrix();
        for (String protocol :
                ImmutableList.<String>builder().addAll(STORES).addAll(OTHERS).build()) {
            for (Environment environment : Environment.values()) {
                for (int nodes : environment.fitsAnySize() ? List.of(1, 2, 4) : List.of(4)) {
                    if (nodes >= Protocols.named(protocol).fewestReplicas()) {
                        add(matrix, EntryPoint.JAVA_RUNNER, protocol, environment, nodes);
                    }
                }
            }
        }
        return matrix.tests();
    }

    /** The stores take turns, unless the matrix is complete and a cell does not keep others waiting. */
    List<DynamicTest> ofEntryPoints(Predicate<EntryPoint> columns) {
        Matrix matrix = new Matrix();
        int turn = 0;
        for (EntryPoint entry : EnumSet.complementOf(EnumSet.copyOf(NEED_A_CAPSULE))) {
            for (Environment environment : WITHOUT_MODEL) {
                if (isTested(entry, environment)) {
                    List<String> stores = stores(entry, turn++);
                    if (columns.test(entry)) {
                        stores.forEach(store -> add(matrix, entry, store, environment, 4));
                    }
                }
            }
        }
        return matrix.tests();
    }

    private static List<String> stores(EntryPoint entry, int turn) {
        if (entry == EntryPoint.CALIBRATE || entry == EntryPoint.GENERATED_SCENARIOS) {
            // the stages of the one end before an election, and the other names its protocol in an annotation
            return List.of("canary");
        }
        if (entry == EntryPoint.WHOLE_SERVER) {
            return List.of("canary"); // no other store exists as a server
        }
        if (entry == EntryPoint.JAVA_CAPACITY_TUNING) {
            return List.of("canary"); // the cheapest to simulate
        }
        return Matrix.IS_COMPLETE && !entry.runsAlone() ? STORES : List.of(STORES.get(turn % STORES.size()));
    }

    private static boolean isTested(EntryPoint entry, Environment environment) {
        if (OWN_ENVIRONMENT.contains(entry)) {
            return environment == Environment.SLOW_DISKS;
        }
        if (SEARCH_FOR_CAPACITY.contains(entry) && environment == Environment.TOO_SHORT_FOR_AN_ELECTION) {
            return false;
        }
        if (entry == EntryPoint.JAVA_CAPACITY_TUNING && !Matrix.IS_COMPLETE) {
            return false; // each cell repeats the search of JAVA_CAPACITY several times
        }
        return Matrix.isSampled(entry, environment, WITHOUT_MODEL, Math.min(entry.cost() + 4, WITHOUT_MODEL.size()));
    }

    private void add(Matrix matrix, EntryPoint entry, String protocol, Environment environment, int nodes) {
        matrix.add(
                entry,
                protocol + " on " + nodes + " nodes, " + environment,
                () -> entry.test(subject(entry, protocol, environment, nodes)),
                report -> new Report(isAlarm(entry, report), report.text(), report.hasVerdict()).assertNoAlarm());
    }

    /** {@code saturate} also exits with 1 if no load meets its thresholds, as without a quorum. */
    private static boolean isAlarm(EntryPoint entry, Report report) {
        return report.failed() && (entry != EntryPoint.SATURATE || report.text().contains("A CHECK FAILED"));
    }

    Subject subject(EntryPoint entry, String protocol, Environment environment, int nodes) throws IOException {
        Scenario scenario = ScenarioTree.parse("""
                name: mirror
                protocol: %s
                nodes: %d
                clients: 2
                workload: {openLoop: {rate: 10}}
                duration: %s
                """.formatted(protocol, nodes, entry.isRealTime() ? "9s" : "40s"))
                .with(environment.settings)
                .bind();
        return new Subject(scenario, Subject.NO_BOUND, Files.createTempDirectory(directory, "cell"));
    }
}
