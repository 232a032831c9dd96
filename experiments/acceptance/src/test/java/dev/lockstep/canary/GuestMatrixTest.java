package dev.lockstep.canary;

import static dev.lockstep.scenario.CheckStatus.FAILED;
import static dev.lockstep.scenario.CheckStatus.PASSED;
import static dev.lockstep.scenario.CheckStatus.UNDECIDED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.lockstep.sampling.SampleSize;
import dev.lockstep.scenario.CheckStatus;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.example.logstore.LogStore;
import org.example.logstore.LogStore.Damage;
import org.example.logstore.LogStore.Extent;
import org.example.logstore.LogStore.Failure;
import org.example.logstore.LogStore.Victims;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Generated defects of a whole server and of a threaded library, on every host. */
@Tag("slow")
@Tag("canary")
class GuestMatrixTest {

    /** Selects columns by a regular expression. */
    private static final String HOSTS = System.getProperty("canary.hosts", ".*");

    private static final String SLOW_DISK = "{slow: {node: 0, at: 0s, diskFactor: 2}}";

    private static final String BUSY = "other processes were busy";
    private static final Pattern LONGEST_DELAY = Pattern.compile("scheduling delay .* max ([\\d.]+) ms");

    /** The time between the last write and the kill. */
    private static final int MARGIN_MILLIS = 500;

    /** The checks that detect a defect of recovery. */
    static final String READ_CHECKS = "final-reads|linearizability";

    private static URLClassLoader classes;

    @TempDir
    private Path directory;

    /** What could hide a defect of recovery, or look like one. */
    private enum Condition {
        CALM,
        TIMEOUTS,
        CONCURRENCY,
        LASTING_SLOWNESS,
        REPLICA_STAYS_DOWN,
        TIMEOUTS_CONCURRENCY_AND_SLOWNESS;

        boolean has(Condition part) {
            return this == part || (this == TIMEOUTS_CONCURRENCY_AND_SLOWNESS && part != REPLICA_STAYS_DOWN);
        }
    }

    /** Writes to a store, followed by a restart. */
    private record Load(Condition condition, boolean appends, boolean isLinearizable) {}

    /** A scenario, the settings of the store, and the verdicts that they may get. */
    private record Cell(String name, String settings, String fields, Set<CheckStatus> verdicts) {
        Cell(String name, String settings, String fields, CheckStatus verdict) {
            this(name, settings, fields, EnumSet.of(verdict));
        }
    }

    @BeforeAll
    static void install(@TempDir Path installed) throws IOException {
        GuestHost.install(installed, true);
        classes = new URLClassLoader(new URL[] {installed.toUri().toURL()}, GuestMatrixTest.class.getClassLoader());
    }

    @AfterAll
    static void cleanUp() throws IOException {
        classes.close();
        Matrix.deleteCapsules("log-store");
    }

    @Matrix.Factory
    List<DynamicTest> aDefectOfRecoveryFailsExactlyIfItBreaksTheClaim() {
        return tests(16, READ_CHECKS, host -> {
            List<Cell> cells = new ArrayList<>();
            for (Load load : loads(host)) {
                for (Damage damage : Damage.values()) {
                    for (Extent extent : Extent.values()) {
                        cells.add(restart(host, load, damage + " " + extent, verdict(host, load, damage, extent)));
                    }
                }
            }
            return cells;
        });
    }

    @Matrix.Factory
    List<DynamicTest> aCorrectRecoveryPasses() {
        return tests(
                4,
                "",
                host -> loads(host).stream()
                        .map(load -> restart(host, load, "CORRECT", PASSED))
                        .toList());
    }

    @Matrix.Factory
    List<DynamicTest> writesThatKeepFailingFailEvenAShortRun() {
        return tests(8, "progress", host -> {
            List<Cell> cells = new ArrayList<>();
            for (Victims victims : Victims.values()) {
                for (Failure failure : Failure.values()) {
                    addFailingWrites(cells, host, victims, failure);
                }
            }
            return cells;
        });
    }

    @ParameterizedTest
    @CsvSource({"start: 1s, requests failed while", "stop: 9s, requests failed while"})
    void theCapsuleOfAServerWhoseWritesThrowReplays(String period, String message) throws Exception {
        String fields =
                cluster(GuestHost.SERVER, 1) + "duration: 15s\nworkload: {openLoop: {rate: 10, " + period + "}}";
        Report run = GuestHost.SERVER.test(classes, directory, Victims.EVERY_WRITE + " " + Failure.THROWS, fields);
        Matcher capsule = Pattern.compile("capsule-log-store[\\w.-]+").matcher(run.text());
        assertThat(capsule.find()).as(run.text()).isTrue();

        Report replay = Commands.lockstep("replay", capsule.group());

        assertThat(replay.failed()).as(replay.text()).isTrue();
        assertThat(replay.text()).contains(message);
    }

    /** The only key belongs to group 0. Nothing is owed after the faults, but the other group has not passed. */
    @Matrix.Factory
    List<DynamicTest> aDeadGroupWithoutOperationsDoesNotPass() {
        return tests(2, "progress", host -> {
            String fields = """
                    nodes: 2
                    clients: 2
                    groups: 2
                    workload: {openLoop: {rate: 20, operations: {keys: {count: 1}}}}
                    duration: 4s
                    """ + (host.hasMachines() ? "machines: {count: 2}\n" : "");
            return host == GuestHost.SERVER_ON_PROCESSES // it rejects groups
                    ? List.of()
                    : List.of(
                            new Cell("idle group", "CORRECT", fields, PASSED),
                            new Cell(
                                    "dead group",
                                    "CORRECT",
                                    fields + "faults: [{kill: {node: 1, at: 1s}}]",
                                    UNDECIDED));
        });
    }

    /** A library has no final reads, so only linearizability or its own invariants constrain its values. */
    private static List<Load> loads(GuestHost host) {
        List<Load> loads = new ArrayList<>();
        for (Condition condition : Condition.values()) {
            for (boolean appends : List.of(true, false)) {
                loads.add(new Load(condition, appends, true));
                if (host.isServer()) {
                    loads.add(new Load(condition, appends, false));
                }
            }
        }
        return loads;
    }

    private static CheckStatus verdict(GuestHost host, Load load, Damage damage, Extent extent) {
        boolean hitsLastWrite = extent != Extent.OLDER_HALF && extent != Extent.ONE_OLD_RECORD;
        boolean changesAValue = load.appends || damage == Damage.REORDER || hitsLastWrite != (damage == Damage.REPEAT);
        boolean isAnotherOrder = switch (damage) {
            case LOSE -> !load.appends && extent == Extent.NEWER_HALF;
            case REPEAT -> !load.appends;
            case REORDER -> true;
            case ALTER -> false;
        };
        if (!changesAValue) {
            return PASSED;
        } else if (isAnotherOrder && !load.isLinearizable) {
            boolean isReplicated = host.hasMachines() || load.condition == Condition.REPLICA_STAYS_DOWN;
            return load.appends ? PASSED : isReplicated ? UNDECIDED : FAILED;
        }
        boolean mayBeOnTheDeadReplica =
                damage == Damage.LOSE && !load.isLinearizable && load.condition == Condition.REPLICA_STAYS_DOWN;
        return mayBeOnTheDeadReplica ? UNDECIDED : FAILED;
    }

    /** Only the final reads see what a server has recovered. With groups, only the last one restarts. */
    private static Cell restart(GuestHost host, Load load, String defect, CheckStatus verdict) {
        Condition condition = load.condition;
        int replicas = host.hasMachines() || condition.has(Condition.REPLICA_STAYS_DOWN) ? 3 : 1;
        List<String> faults = new ArrayList<>();
        faults.add("{kill: {node: %d, at: 4500ms, restartAfter: 100ms}}".formatted((host.groups() - 1) * replicas));
        if (condition.has(Condition.LASTING_SLOWNESS)) {
            faults.add(host.isRealTime() ? "{degrade: {at: 0s, delay: 2ms}}" : SLOW_DISK);
        } else if (condition.has(Condition.REPLICA_STAYS_DOWN)) {
            faults.add("{kill: {node: 2, at: 2s}}");
        }
        String keys = "keys: {count: " + 2 * host.groups() + "}";
        String arrivals = condition.has(Condition.CONCURRENCY)
                ? "closedLoop: {outstanding: 4, thinkTime: 250ms"
                : "openLoop: {arrivals: CONSTANT, rate: " + 25 * host.groups();
        String writes = "{%s, stop: 4s, operations: {%s, readShare: 0, writes: {put: %d, append: %d}}}}"
                .formatted(arrivals, keys, load.appends ? 0 : 1, load.appends ? 1 : 0);
        String reads = "{openLoop: {start: 6s, arrivals: CONSTANT, rate: %d, operations: {%s, readShare: 1}}}"
                .formatted(25 * host.groups(), keys);
        String fields = cluster(host, replicas)
                + "workload: %s\nfaults: %s\nduration: 7s\n"
                        .formatted(host.isServer() ? writes : "{phases: [" + writes + ", " + reads + "]}", faults)
                + (load.isLinearizable ? "" : "checks: {linearizability: false}\n");
        String settings = defect + (condition.has(Condition.TIMEOUTS) ? " " + LogStore.TIMEOUTS : "");
        // progress is undecided if over 1 % of the requests time out
        Set<CheckStatus> verdicts = verdict == PASSED && condition.has(Condition.TIMEOUTS)
                ? EnumSet.of(PASSED, UNDECIDED)
                : EnumSet.of(verdict);
        return new Cell(defect + ", " + load, settings, fields, verdicts);
    }

    private static void addFailingWrites(List<Cell> cells, GuestHost host, Victims victims, Failure failure) {
        String settings = victims + " " + failure;
        // after a restart, clients may have to time out before they write again
        int shortest = failure == Failure.HANGS || victims == Victims.WRITE_AFTER_A_RESTART ? 5 : 3;
        for (int seconds : host.isRealTime() ? List.of(15) : List.of(shortest, 15)) {
            for (boolean isSlow : host.isRealTime() ? List.of(false) : List.of(false, true)) {
                List<String> faults = new ArrayList<>(isSlow ? List.of(SLOW_DISK) : List.of());
                if (victims == Victims.WRITE_AFTER_A_RESTART) {
                    faults.add("{kill: {node: 0, at: 1500ms, restartAfter: 100ms}}");
                }
                String fields = cluster(host, host.hasMachines() ? 3 : 1) + """
                        workload: {closedLoop: {thinkTime: 100ms, operations: {keys: {count: 8}, writes: {put: 1, append: 1}}}}
                        faults: %s
                        duration: %ds
                        """.formatted(faults, seconds);
                String name = settings + " for " + seconds + " s" + (isSlow ? " on a slow disk" : "");
                cells.add(new Cell(name, settings, fields, verdicts(victims, failure, seconds, host.isRealTime())));
            }
        }
    }

    /**
     * Returns the verdicts on failing writes.
     *
     * @param isLimitUnreachable whether the progress limit may never expire, because the calm phase in real time is short
     */
    private static Set<CheckStatus> verdicts(
            Victims victims, Failure failure, int seconds, boolean isLimitUnreachable) {
        boolean isShort = seconds < 8;
        if (victims == Victims.EVERY_THIRD_WRITE) {
            // the calm phase on real processes may end at its limit
            return isLimitUnreachable ? EnumSet.of(FAILED, UNDECIDED) : EnumSet.of(FAILED);
        } else if (victims == Victims.WRITE_IN_THE_FIRST_EIGHT_SECONDS) {
            // the defect ends, and a lasting fault or the start-up may excuse it
            return isShort && (failure != Failure.HANGS || isLimitUnreachable)
                    ? EnumSet.of(FAILED, UNDECIDED)
                    : EnumSet.of(FAILED, PASSED, UNDECIDED);
        }
        boolean isNeverServed = victims == Victims.EVERY_WRITE || victims == Victims.EVERY_APPEND;
        if (!isLimitUnreachable || (isNeverServed && failure != Failure.HANGS)) {
            return EnumSet.of(FAILED);
        }
        return EnumSet.of(FAILED, UNDECIDED);
    }

    private static String cluster(GuestHost host, int replicas) {
        return "groups: %d\nnodes: %d\nclients: %d\n"
                        .formatted(host.groups(), replicas * host.groups(), 2 * host.groups())
                + (host.hasMachines() ? "machines: {count: 3, cores: 2}\n" : "");
    }

    /**
     * Runs the cells of each column, or a random sample of them.
     *
     * @param sample the number of cells of a column that takes wall-clock time, in the complete matrix
     * @param checks the checks that may fail
     */
    private List<DynamicTest> tests(int sample, String checks, Function<GuestHost, List<Cell>> column) {
        Matrix matrix = new Matrix();
        Random random = new Random(SampleSize.firstSeed());
        for (GuestHost host : GuestHost.values()) {
            List<Cell> cells = new ArrayList<>(column.apply(host));
            Collections.shuffle(cells, random);
            boolean waits = host.isRealTime() || host.isWatched();
            int size = Matrix.IS_COMPLETE ? (waits ? sample : cells.size()) : (waits ? 0 : sample / 2);
            int weight = host.isRealTime() ? (host.isServer() ? 2 : 1) : 0;
            for (Cell cell : cells.stream().limit(size).toList()) {
                int seed = 1 + random.nextInt(1_000_000);
                String fields = "seed: " + seed + "\n" + cell.fields;
                if (host.name().matches(HOSTS)) {
                    matrix.add(
                            host + ", " + cell.name,
                            weight,
                            () -> host.test(
                                    classes, Files.createTempDirectory(directory, "cell"), cell.settings, fields),
                            report -> assertVerdict(
                                    cell.verdicts, checks, host + ", " + cell.name + "\n" + fields, report));
                }
            }
        }
        return matrix.tests();
    }

    static void assertVerdict(Set<CheckStatus> expected, String checks, String cell, Report report) {
        CheckStatus unlessFailed = report.text().contains("UNDECIDED") ? UNDECIDED : PASSED;
        CheckStatus actual = report.failed() ? FAILED : unlessFailed;
        // on a busy machine, the last operation of a real run may time out
        if (expected.equals(EnumSet.of(PASSED))
                && actual == UNDECIDED
                && report.text().contains(BUSY)) {
            assertThat(report.text().lines()).as(cell).contains("no check failed, but UNDECIDED: progress");
            abort("progress is undecided on a busy machine: " + cell);
        }
        assertThat(actual).as("%s%n%s", cell, report.text()).isIn(expected);
        if (actual == FAILED && checks.equals(READ_CHECKS) && stalledPastTheDefect(report.text())) {
            abort("only the simulation failed, and the real run stalled on a busy machine: " + cell);
        }
        assertThat(report.text())
                .as(cell)
                .containsPattern(
                        switch (actual) {
                            // the table of checks is that of the real run, whereas the exit code includes its
                            // simulation
                            case FAILED ->
                                "(" + checks + ") +" + (expected.size() == 1 ? "failed" : "(failed|undecided)");
                            case UNDECIDED ->
                                expected.contains(PASSED) ? "UNDECIDED: progress\\R" : "UNDECIDED.*(" + checks + ")";
                            default -> "all checks held";
                        });
    }

    /** In a stalled run, writes may overwrite the damage after the restart, or no read may return before the end. */
    private static boolean stalledPastTheDefect(String output) {
        Matcher delay = LONGEST_DELAY.matcher(output);
        return output.contains(BUSY)
                && delay.find()
                && Double.parseDouble(delay.group(1)) > MARGIN_MILLIS
                && !Pattern.compile("(" + READ_CHECKS + ") +failed")
                        .matcher(output)
                        .find();
    }
}
