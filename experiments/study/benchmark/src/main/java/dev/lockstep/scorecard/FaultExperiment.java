package dev.lockstep.scorecard;

import com.google.common.base.CaseFormat;
import dev.lockstep.data.Comparators;
import dev.lockstep.data.DurationText;
import dev.lockstep.host.NodeFailures;
import dev.lockstep.measure.availability.SuccessTimeline;
import dev.lockstep.network.Topology;
import dev.lockstep.node.ContentHash;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Arrivals;
import dev.lockstep.workload.Trace;
import dev.lockstep.workload.Workload;
import dev.lockstep.workload.Workloads;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Measures availability and durability under one fault. Each write goes to a new key, so that no later write can hide its
 * loss, and reads choose among the keys so far. After the fault and a quiet period, every key is read back.
 */
final class FaultExperiment {

    static final List<Criterion> AVAILABILITY = List.of(Criterion.SERVED, Criterion.RECOVERY);
    static final List<Criterion> CONSISTENCY = List.of(Criterion.LOST_WRITES, Criterion.CONVERGENCE);

    private static final long KIND = ContentHash.hash("scorecard operation");
    private static final long KEY = ContentHash.hash("scorecard key");
    private static final double MICROS_PER_SECOND = 1e6;

    /** The fewest operations over which throughput is compared with that before the fault. */
    private static final int MIN_IN_STEP = 5;

    /** Gives a replica the load that it has in a cluster of five. */
    private static final int AIMED_EVERY = 5;

    /** The keys that are read back at once under the usual load. */
    private static final int MIN_BURST = 200;

    // cells of a trace's client column
    private static final String IN_TURN = "";
    private static final String FIRST_CLIENT = "0";

    private final ScorecardPlan plan;
    private final Schedule schedule;
    private final Trial trial;
    private final Disruption disruption;
    private final double rate;
    private final boolean canAudit;

    private FaultExperiment(ScorecardPlan plan, Trial trial, Disruption disruption) {
        this.plan = plan;
        this.schedule = plan.schedule();
        this.trial = trial;
        this.disruption = disruption;
        this.rate = plan.faultRate(trial.contender);
        this.canAudit = plan.allSupport(OperationKind.GET) && plan.allSupport(OperationKind.PUT);
    }

    static void run(ScorecardPlan plan, Trial trial, Disruption disruption) {
        new FaultExperiment(plan, trial, disruption).run();
    }

    /** Returns the rows of one fault. Lost writes are not reported under forgery, where they would be meaningless. */
    static List<Criterion> criteria(Disruption disruption) {
        return Stream.concat(AVAILABILITY.stream(), audited(disruption).stream())
                .map(criterion -> criterion.under(disruption))
                .toList();
    }

    private static List<Criterion> audited(Disruption disruption) {
        return Disruption.BENIGN.contains(disruption) ? CONSISTENCY : List.of(Criterion.FORGED_READS);
    }

    private void run() {
        if (trial.contender.scenario().nodes() < disruption.fewestNodes()) {
            trial.omit(criteria(disruption), "n/a: needs " + disruption.fewestNodes() + " nodes");
            return;
        }
        if (trial.contender.capabilities().hasOpaqueMessages() && !Disruption.BENIGN.contains(disruption)) {
            trial.omit(criteria(disruption), "n/a: opaque messages");
            return;
        }
        trial.isChecked = Disruption.BENIGN.contains(disruption) || trial.contender.toleratedByzantine() > 0;
        ClientAudit audit = new ClientAudit(schedule, canAudit, timeline());
        Scenario scenario = scenario();
        if (hasAddedReader(scenario.cluster())) {
            audit.omitFromThroughput(scenario.cluster().replicas());
        }
        RunResult result = trial.run(scenario, audit);
        if (!result.held()) {
            trial.omit(criteria(disruption), Absence.CHECK_FAILED);
        } else if (result.operations().succeeded() == 0) {
            trial.omit(criteria(disruption), Absence.NO_SUCCESS);
        } else {
            recordAvailability(audit, !result.faultImpacts().isEmpty());
            recordConsistency(audit, !result.faultImpacts().isEmpty());
        }
    }

    /** The operations are evenly spaced, so a few of them show a recovery, and a light load need not last longer. */
    private SuccessTimeline timeline() {
        Duration step = Comparators.max(schedule.deadline(), Duration.ofMillis(Math.round(MIN_IN_STEP * 1e3 / rate)));
        return new SuccessTimeline().withLongestStep(step);
    }

    private void recordAvailability(ClientAudit audit, boolean hadEffect) {
        if (!hadEffect) {
            AVAILABILITY.forEach(criterion -> put(criterion, null, Trial.NO_EFFECT));
            return;
        }
        put(Criterion.SERVED, audit.servedShare(), "no operations");
        put(
                Criterion.RECOVERY,
                audit.recoverySeconds(),
                audit.isThroughputLost()
                        ? "not in " + DurationText.format(schedule.faultLength().plus(schedule.afterFault()))
                        : "not measured");
    }

    /** A benign fault without effect still counts towards the totals: it lost nothing. */
    private void recordConsistency(ClientAudit audit, boolean hadEffect) {
        if (!canAudit) {
            audited(disruption).forEach(criterion -> put(criterion, null, "n/a: needs get and put"));
        } else if (Disruption.BENIGN.contains(disruption)) {
            put(Criterion.LOST_WRITES, audit.lostWrites(), "read-back failed");
            put(Criterion.CONVERGENCE, audit.convergenceSeconds(), "not observed");
        } else {
            put(
                    Criterion.FORGED_READS,
                    hadEffect ? audit.forgedShare() : null,
                    hadEffect ? "no read succeeded" : Trial.NO_EFFECT);
        }
    }

    private void put(Criterion criterion, @Nullable Number value, String whyAbsent) {
        trial.put(criterion.under(disruption), value, whyAbsent);
    }

    private Scenario scenario() {
        // In the worst case, every operation wrote a key that must be read back.
        Duration readBackLength = schedule.loadStop().minus(schedule.loadStart());
        Scenario layout = trial.contender.scenario();
        Cluster cluster = layout.cluster();
        if (needsClientPerReplica(layout) || aimsAtCrash()) {
            layout = withClientPerReplica(layout);
            cluster = layout.deployment().cluster();
        }
        Workload load = canAudit
                ? auditedLoad(cluster)
                : Workloads.openLoop(rate)
                        .withArrivals(Arrivals.CONSTANT)
                        .withOperations(plan.load().operations())
                        .startingAt(schedule.loadStart())
                        .until(schedule.loadStop());
        return trial.scenario(CaseFormat.LOWER_CAMEL.to(CaseFormat.LOWER_HYPHEN, disruption.key()))
                .clients(cluster.clients())
                .network(layout.network())
                .workload(load)
                .fault(
                        aimsAtCrash()
                                ? Disruption.crashAtFirstClient(cluster, schedule.faultStart(), schedule.faultLength())
                                : disruption.fault(cluster, schedule.faultStart(), schedule.faultLength()))
                .duration(schedule.readBack().plus(readBackLength).plus(schedule.drain()))
                .checks(
                        trial.isChecked
                                ? trial.contender.checks()
                                : Checks.none().withNodeFailures(NodeFailures.CRASH, null))
                .build();
    }

    /**
     * If one replica can serve alone, a partition must leave each client with its own. That depends on the client's region,
     * and is random if there are fewer clients than replicas.
     */
    private boolean needsClientPerReplica(Scenario own) {
        return disruption == Disruption.MAJORITY_PARTITION && own.deployment().needsNoQuorum();
    }

    /**
     * Returns whether the crash hits the replica of the first client, which is kept busy until then. Without a leader, an
     * arbitrary replica of a large cluster has hardly any writes to lose.
     */
    private boolean aimsAtCrash() {
        Scenario own = trial.contender.scenario();
        return disruption == Disruption.LEADER_CRASH
                && canAudit
                && trial.contender.leaderRole() == null
                && own.deployment().needsNoQuorum()
                && (own.nodes() > own.clients() || plan.isLarge(own));
    }

    /**
     * Returns how many reads the first client adds per operation of the load. A client of a BFT protocol may ask the replicas
     * in turn for the full result, so it needs a read per replica during the fault for the leader to have a value to forge.
     */
    private double addedReadsPerOperation() {
        Scenario own = trial.contender.scenario();
        boolean isNeeded = disruption == Disruption.BYZANTINE_LEADER
                && trial.contender.toleratedByzantine() > 0
                && (plan.isLarge(own) || plan.hasLightFaultLoad(trial.contender));
        double seconds = schedule.faultLength().minus(schedule.unit()).toMillis() / 1e3;
        return isNeeded ? own.nodes() / (rate * seconds) : 0;
    }

    /**
     * Returns whether the first client sends only the added reads. They then need not continue outside the fault to keep the
     * throughput even.
     */
    private boolean hasAddedReader(Cluster cluster) {
        return canAudit && addedReadsPerOperation() > 0 && cluster.clients() > 1;
    }

    /** Adds clients until there is one per replica, in total and in each region that has a client. */
    private static Scenario withClientPerReplica(Scenario own) {
        Scenario scenario =
                own.edit().clients(Math.max(own.clients(), own.nodes())).build();
        if (!(own.network().topology() instanceof Topology.Regions regions)) {
            return scenario;
        }
        int[] regionOf = regions.regionNumbers(scenario.cluster());
        List<String> names = regions.matrix().regions();
        int[] clients = new int[names.size()];
        Arrays.stream(regionOf).skip(own.nodes()).forEach(region -> clients[region]++);

        int[] replicas = new int[names.size()];
        SortedMap<Integer, String> placement = new TreeMap<>(regions.placement());
        int size = regionOf.length;
        for (int replica = 0; replica < own.nodes(); replica++) {
            int region = regionOf[replica];
            replicas[region]++;
            if (clients[region] > 0 && clients[region] < replicas[region]) {
                placement.put(size++, names.get(region));
            }
        }
        Topology topology =
                new Topology.Regions(regions.names(), placement, regions.clients(), regions.csv(), regions.links());
        return scenario.edit()
                .clients(size - own.nodes())
                .network(own.network().withTopology(topology))
                .build();
    }

    /** Returns evenly spaced operations, half of them puts, followed by the read-back. Clients take turns. */
    private Trace auditedLoad(Cluster cluster) {
        StringBuilder csv = new StringBuilder("at_us,kind,key,client\n");
        double addedReads = addedReadsPerOperation();
        boolean hasAddedReader = hasAddedReader(cluster);
        double aimedSeconds = aimsAtCrash()
                ? schedule.faultStart().minus(schedule.loadStart()).toMillis() / 1e3
                : 0;
        int keys = 0;
        // the audit needs keys that have no value yet
        int firstKey = trial.scenario("audit")
                .workload(plan.load())
                .build()
                .initialRecords()
                .count();
        for (int i = 0; i < rate * schedule.loadSeconds(); i++) {
            boolean isPut = keys == 0 || Draws.happens(Mix.key(trial.seed, KIND, i, 0, 0), 0.5);
            long key = isPut ? keys++ : Draws.below(Mix.key(trial.seed, KEY, i, 0, 0), keys);
            String client = IN_TURN;
            if (i / rate < aimedSeconds && i % AIMED_EVERY == AIMED_EVERY - 1) {
                client = FIRST_CLIENT;
            } else if (hasAddedReader) {
                // a write of the first client could take the leader's turn
                client = String.valueOf(1 + i % (cluster.clients() - 1));
            }
            addRow(csv, i / rate, isPut ? "put" : "get", firstKey + key, client);
            if (!hasAddedReader || schedule.isInFault(i / rate)) {
                for (int read = (int) (i * addedReads); read < (int) ((i + 1) * addedReads); read++) {
                    addRow(csv, i / rate, "get", firstKey, FIRST_CLIENT);
                }
            }
        }
        double readBackSeconds = schedule.readBack().minus(schedule.loadStart()).toMillis() / 1e3;
        int burst = readBackBurst();
        for (int key = 0; key < keys; key++) {
            // a burst waits for the turn of its last key, so no write has less time to spread
            int lastOfBurst = Math.min(keys - 1, key - key % burst + burst - 1);
            addRow(csv, readBackSeconds + lastOfBurst / rate, "get", firstKey + key, IN_TURN);
        }
        return Workloads.trace(csv.toString())
                .withOperations(plan.load().operations())
                .startingAt(schedule.loadStart());
    }

    /**
     * Returns the number of keys that are read back at once. The read-back measures no time, so it may be batched. A burst
     * does not shrink with the load, because a protocol batches only what exceeds its pipeline.
     */
    private int readBackBurst() {
        double seconds = schedule.unit().toMillis() / 1e3;
        int burst = Math.max((int) Math.ceil(rate * seconds), MIN_BURST);
        return plan.isLarge(trial.contender.scenario()) ? burst : 1;
    }

    private static void addRow(StringBuilder csv, double seconds, String kind, long key, String client) {
        csv.append(Math.round(seconds * MICROS_PER_SECOND))
                .append(',')
                .append(kind)
                .append(",k")
                .append(key)
                .append(',')
                .append(client)
                .append('\n');
    }
}
