package dev.lockstep.explore.generate;

import dev.lockstep.data.ByteSize;
import dev.lockstep.data.Comparators;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.liveness.Environment;
import dev.lockstep.workload.Arrivals;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.KeyChoice;
import dev.lockstep.workload.Keys;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.OperationMix;
import dev.lockstep.workload.Rate;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.ScriptedOperation;
import dev.lockstep.workload.ValueSize;
import dev.lockstep.workload.Workload;
import dev.lockstep.workload.WriteMix;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Generates workloads. Most are open loops, because closed-loop clients stall behind a partition just when their
 * requests would reveal the most. Runs that only delay messages need closed loops: clients retry unanswered requests,
 * and after a long slow period the retries overload the cluster long after it has recovered.
 */
final class WorkloadGenerator {

    private static final double OPEN = 0.8;
    private static final double MAX_RATE = 200;
    /** The number of sequential hops assumed for one operation. */
    private static final int HOPS = 4;

    /** The target limit on outstanding operations across all closed-loop clients. */
    private static final int MAX_OUTSTANDING = 8;

    /** The fraction of the capacity that is offered; the rest drains the backlog of an outage. */
    private static final double UTILIZATION = 0.5;

    /**
     * The limit on operations times replicas in one run. It keeps long timeouts and large clusters far below the event
     * limit.
     */
    private static final double MAX_WORK = 60_000;

    private static final int MANY_KEYS = 1_000;

    /** The larger size does not fit in 16 bits. */
    private static final List<Integer> LARGE_VALUE_BYTES = List.of(5_000, 70_000);

    private final KeyedDraw draw;
    private final Scenario cluster;
    private final Environment environment;
    private final boolean allowsLargeState;
    private final FaultTiming times;
    private final int cost;

    WorkloadGenerator(KeyedDraw draw, Scenario cluster, Environment environment, FaultTiming times) {
        this(draw, cluster, environment, times, false);
    }

    WorkloadGenerator(
            KeyedDraw draw, Scenario cluster, Environment environment, FaultTiming times, boolean allowsLargeState) {
        this.allowsLargeState = allowsLargeState;
        this.draw = draw;
        this.cluster = cluster;
        this.environment = environment;
        this.times = times;
        this.cost = Math.max(1, cluster.deployment().protocol().simulationCost());
    }

    /**
     * Returns a workload from {@code start} to {@code stop}.
     *
     * @param mayBeOpen whether it may be an open loop
     * @param isLight whether an outage must leave little backlog
     */
    Workload between(Duration start, Duration stop, boolean mayBeOpen, boolean isLight) {
        int clients = cluster.clients();
        if (mayBeOpen && draw.happens("open", isLossy() ? OPEN / 2 : OPEN)) {
            return openBetween(start, stop, isLight);
        }
        double rate = rate(stop, isLight);
        int outstanding = Math.min(
                draw.oneOf("outstanding", List.of(1, 2, 8)), Math.max(1, MAX_OUTSTANDING / Math.max(1, clients)));
        Duration think = Duration.ofMillis((long) (1_000 * outstanding * clients / rate));
        ClosedLoop load = new ClosedLoop(outstanding, think, start, stop, operations());
        return draw.rarely("late clients") ? load.joiningOver(times.healAt().dividedBy(2)) : load;
    }

    /** Returns an open loop from {@code start} to {@code stop}. */
    Workload openBetween(Duration start, Duration stop, boolean isLight) {
        Arrivals arrivals = draw.rarely("arrivals") ? Arrivals.CONSTANT : Arrivals.POISSON;
        return new OpenLoop(
                arrivals, shape(Math.min(rate(stop, isLight), rounded(maxOpenRate()))), start, stop, operations());
    }

    /** Returns a loop that waits for the cluster, unless it would then miss most of the faults. */
    Workload withAutomaticStart(Workload load) {
        OpenLoop usual = OpenLoop.defaults();
        if (usual.start().multipliedBy(2).compareTo(times.healAt()) > 0) {
            return load;
        } else if (load instanceof ClosedLoop closed) {
            return new ClosedLoop(
                    closed.outstanding(),
                    closed.thinkTime(),
                    usual.start(),
                    closed.stop(),
                    closed.operations(),
                    closed.joinOver(),
                    usual.unset());
        }
        OpenLoop open = (OpenLoop) load;
        return new OpenLoop(
                open.arrivals(),
                open.rate(),
                usual.start(),
                open.stop(),
                open.operations(),
                open.gaps(),
                usual.unset());
    }

    /** Returns an open loop with this many operations per group and longest timeout, or as many as are safe. */
    Workload open(int perTimeout, Duration start, Duration stop, OperationMix mix, boolean isLight) {
        double limit = Math.min(maxOpenRate(), (isLight ? 0.1 : 1) * maxRate(times.healAt()));
        return new OpenLoop(Arrivals.POISSON, rounded(Math.min(perSecond(perTimeout), limit)), start, stop, mix);
    }

    /** Like {@link #open}, with one outstanding operation per client. */
    Workload closed(int perTimeout, Duration start, Duration stop, OperationMix mix) {
        double rate = Math.min(perSecond(perTimeout), maxRate(stop));
        return new ClosedLoop(1, Duration.ofMillis((long) (1_000 * cluster.clients() / rate)), start, stop, mix);
    }

    /** Returns a closed loop of a few concurrent operations, which leaves no backlog however long they stall. Most are slow, since a round without faults shows little. */
    Workload concurrent(Duration start, Duration stop) {
        int outstanding = Math.max(1, MAX_OUTSTANDING / 2 * cluster.groups() / Math.max(1, cluster.clients()));
        Duration affordable = Duration.ofMillis((long) (1_000 * outstanding * cluster.clients() / maxRate(stop)));
        Duration think = times.scale()
                .longest()
                .multipliedBy(draw.oneOf("concurrent think time", List.of(1, 4, 12, 12)))
                .dividedBy(4);
        return new ClosedLoop(outstanding, Comparators.max(think, affordable), start, stop, mix(3, 0.5, 20));
    }

    /**
     * Returns a closed loop with enough requests to continue while some are stuck, until the healing, and then a light load
     * until {@code stop}.
     */
    List<Workload> dense(Duration start, Duration stop) {
        int clients = Math.max(1, cluster.clients());
        int outstanding = Math.max(1, draw.oneOf("requests", List.of(2, 8, 24)) * cluster.groups() / clients);
        // an operation takes several times as many messages if replicas may be Byzantine
        double groups = cluster.groups() / (cluster.deployment().survivedByzantine() > 0 ? 3.0 : 1);
        double perTimeout = groups * draw.oneOf("operations per timeout", List.of(2, 5, 12, 30));
        double rate = Math.min(1e9 * perTimeout / times.scale().shortest().toNanos(), maxRate(times.healAt()));
        Duration think = Duration.ofMillis(1 + (long) (1_000 * outstanding * clients / rate));
        ClosedLoop load = RecordCopy.with(
                new ClosedLoop(outstanding, think, start, times.healAt(), operations()),
                "thinkTime",
                DurationDistribution.exponential(think));
        return stop.compareTo(times.healAt()) > 0 ? List.of(load, sustained(times.healAt(), stop)) : List.of(load);
    }

    private double perSecond(int perTimeout) {
        return 1e9 * perTimeout * cluster.groups() / times.scale().longest().toNanos();
    }

    private double maxOpenRate() {
        // under loss, each operation of a backlog may take a timeout
        return isLossy()
                ? Math.min(maxRateWithRetries(), 1e9 / times.scale().longest().toNanos())
                : maxRateWithRetries();
    }

    private double rate(Duration stop, boolean isLight) {
        double fraction = isLight ? 0.1 : draw.oneOf("rate", List.of(0.1, 0.3, 1.0));
        return rounded(fraction * maxRate(stop));
    }

    private boolean isLossy() {
        return !environment.synchronousHop().equals(Optional.of(environment.hop()));
    }

    /**
     * Returns a light load of about one request per client per timeout. It lasts to the end of the run if {@code stop}
     * is null.
     */
    Workload sustained(Duration start, @Nullable Duration stop) {
        Duration longest = times.scale().longest();
        TimeoutScale scale =
                cluster.deployment().capabilities().isExpensive() ? new TimeoutScale(longest, longest) : times.scale();
        Duration think = scale.sample(draw, "sustained think time", 0.25, 1);
        Duration affordable = Duration.ofNanos((long) (1e9 * cluster.clients() / maxRate(start)));
        return new ClosedLoop(
                draw.oneOf("sustained outstanding", List.of(1, 1, 2)),
                Comparators.max(think, Duration.ofMillis(2 * affordable.toMillis())),
                start,
                stop,
                operations());
    }

    /**
     * Returns a workload in which each client invokes one operation at the given time. With groups it is a script,
     * because sampled keys may miss a group.
     */
    Workload probe(Duration at, Set<OperationKind> allowed) {
        List<OperationKind> kinds = Stream.of(OperationKind.GET, OperationKind.PUT)
                .filter(allowed::contains)
                .toList();
        if (cluster.groups() == 1 || kinds.isEmpty()) {
            return new ClosedLoop(1, Duration.ofMillis(2), at, at.plusMillis(1), operations());
        }
        return new Script(IntStream.range(0, cluster.clients())
                .mapToObj(client -> {
                    String key = "k" + client % cluster.groups();
                    return draw.oneOf("probe of client " + client, kinds) == OperationKind.GET
                            ? ScriptedOperation.get(at, client, key)
                            : ScriptedOperation.put(at, client, key, "probe" + client);
                })
                .toList());
    }

    /** Returns a steady rate, or a varying rate with the given peak. */
    private Rate shape(double peak) {
        double low = rounded(peak / 10);
        Duration timeout = times.scale().longest();
        Duration half = times.healAt().dividedBy(2);
        return draw.withRarity(0.4)
                .mostly(
                        "shape",
                        Rate.steady(peak),
                        List.of(
                                new Rate.Ramp(low, peak, half),
                                new Rate.Spike(low, peak, timeout, half),
                                new Rate.Burst(low, peak, timeout.multipliedBy(3), timeout)));
    }

    private double maxRate(Duration stop) {
        double sequential = 1e9 / (HOPS * (double) times.delayScale().longest().toNanos());

        double affordable = MAX_WORK / cost * cluster.groups() / cluster.nodes() / (stop.toNanos() / 1e9);
        return Math.min(Math.min(MAX_RATE, sequential), Math.min(affordable, UTILIZATION * environment.capacity()));
    }

    /**
     * Returns the highest rate that leaves room for retries. Clients retry the whole backlog of an outage once per
     * timeout, and a replica that this saturates never recovers.
     */
    private double maxRateWithRetries() {
        double retries =
                (double) times.healAt().toNanos() / times.scale().longest().toNanos();
        return Math.min(MAX_RATE, UTILIZATION * 1e9 / (retries * environment.messageNanos()));
    }

    private static double rounded(double rate) {
        return rate >= 1 ? Math.rint(rate) : Math.max(1, Math.floor(rate * 100)) / 100;
    }

    /** Returns a mix of operations on few keys, so that their results constrain each other. */
    private OperationMix operations() {
        return operations(
                draw.oneOf("keys", List.of(1, 3, 20)),
                draw.oneOf("reads", List.of(0.1, 0.5, 0.9)),
                draw.oneOf("size", List.of(20, 100, 300)));
    }

    /** Returns a mix with this many keys per group, and values of about this size. */
    OperationMix operations(int keys, double readFraction, int bytes) {

        if (allowsLargeState && draw.happens("large state", 0.2)) {
            return draw.happens("many keys", 0.5)
                    ? mix(MANY_KEYS, readFraction, bytes)
                    : mix(1, readFraction, draw.oneOf("large values", LARGE_VALUE_BYTES));
        }
        return mix(keys, readFraction, bytes);
    }

    private OperationMix mix(int keys, double readFraction, int bytes) {
        KeyChoice choice = draw.mostly(
                "key choice", KeyChoice.UNIFORM, List.of(KeyChoice.ZIPFIAN, KeyChoice.HOTSPOT, KeyChoice.LATEST));
        WriteMix writes = draw.oneOf(
                "writes", List.of(new WriteMix(1, 0, 0, 0), new WriteMix(4, 1, 1, 1), new WriteMix(1, 4, 0, 1)));

        OperationMix mix = new OperationMix(
                new Keys(cluster.groups() * keys, choice, choice == KeyChoice.UNIFORM ? 0 : 1),
                readFraction,
                writes,
                draw.rarely("sizes")
                        ? new ValueSize.Uniform(new ByteSize(Math.max(1, bytes / 20)), new ByteSize(2L * bytes))
                        : new ValueSize.Fixed(new ByteSize(bytes)));
        // keep inserts rare because each grows the state, and omit them with groups because a new key has no group
        return draw.rarely("inserts") && cluster.groups() == 1 ? mix.withInserts(0.1) : mix;
    }
}
