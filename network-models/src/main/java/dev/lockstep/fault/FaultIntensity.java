package dev.lockstep.fault;

import dev.lockstep.data.Default;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.Quantities;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.data.Share;
import dev.lockstep.host.DiskFate;
import java.time.Duration;
import java.util.List;

/**
 * The number and severity of faults in a generated plan. All faults begin between {@code from} and {@code healAt}, and
 * are healed at {@code healAt}, so that the rest of the run can check liveness.
 *
 * @param from the earliest start time of a fault
 * @param healAt the time at which all faults are healed. The rest of the run checks liveness
 * @param lasts the distribution of fault durations, truncated at {@code healAt}
 * @param crashes the number of crashes
 * @param maxDown the maximum number of nodes that are down at once; crashes that would exceed it are omitted
 * @param outages the number of times that all replicas crash together, regardless of {@code maxDown}, and restart
 *     independently
 * @param disks the possible disk states after a crash, chosen uniformly
 * @param pauses the number of pauses
 * @param slows the number of CPU and disk slowdowns
 * @param maxSlowFactor the maximum factor of a slowdown; at least 1
 * @param clocks the number of clock faults
 * @param maxClockStep the maximum clock step, forward or backward
 * @param maxDriftPartsPerMillion the maximum clock drift, fast or slow
 * @param partitions the number of partitions, of any shape
 * @param degradations the number of link degradations
 * @param maxLoss the maximum probability of loss, duplication, reordering and corruption on a degraded link
 * @param maxDelay the maximum delay added on a degraded link
 * @param roleShare the fraction of node faults that target a role, if the protocol has one
 * @param byzantine the number of Byzantine nodes and faults
 */
public record FaultIntensity(
        Duration from,
        Duration healAt,
        DurationDistribution lasts,
        int crashes,
        int maxDown,
        int outages,
        List<DiskFate> disks,
        int pauses,
        int slows,
        double maxSlowFactor,
        int clocks,
        Duration maxClockStep,
        double maxDriftPartsPerMillion,
        int partitions,
        int degradations,
        @Share double maxLoss,
        Duration maxDelay,
        @Share double roleShare,

        @Default("{replicas: 0, faults: 0, clientFaults: 0}")
        ByzantineIntensity byzantine) {

    /** More faults than this would overlap constantly, and a typo could keep a machine busy for hours. */
    private static final int MAX_FAULTS = 100_000;

    /** Validates the settings. At most 100,000 faults of each kind are allowed. */
    public FaultIntensity {
        Quantities.requireNotNegative("from", from);
        Quantities.requireAbove("healAt", healAt, "from", from);
        disks = List.copyOf(disks);
        Quantities.requireNotEmpty("disks", disks);
        requireCount("crashes", crashes);
        Quantities.requireNotNegative("maxDown", maxDown);
        requireCount("outages", outages);
        requireCount("pauses", pauses);
        requireCount("slows", slows);
        requireCount("clocks", clocks);
        requireCount("partitions", partitions);
        requireCount("degradations", degradations);
        Quantities.requireNotNegative("maxClockStep", maxClockStep);
        Quantities.requireNotNegative("maxDelay", maxDelay);
        Quantities.requireProbability("maxLoss", maxLoss);
        Quantities.requireProbability("roleShare", roleShare);
        requireCount("byzantine.faults", byzantine.faults());
        requireCount("byzantine.clientFaults", byzantine.clientFaults());
        if (!(maxSlowFactor >= 1 && maxSlowFactor <= 1e6)) {
            throw new IllegalArgumentException("maxSlowFactor=" + maxSlowFactor + " must be between 1 and 1e6");
        }
        if (!(maxDriftPartsPerMillion >= 0 && maxDriftPartsPerMillion <= -NodeFault.Clock.MIN_DRIFT)) {
            throw new IllegalArgumentException(
                    "maxDriftPartsPerMillion=" + maxDriftPartsPerMillion + " must be between 0 and 500000");
        }
    }

    /**
     * Returns settings for about 30 s of faults in a five-node cluster.
     *
     * <p>There are a few faults of each kind, lasting 2 s on average, so that they often overlap and span elections. At
     * most two nodes are down, which five replicas must tolerate. A crash may lose unsynced writes but never wipes the
     * disk, since crash-recovery protocols do not tolerate that. Clock drift is that of a poor oscillator. Half of the
     * node faults target the leader, where they matter most.
     */
    public static FaultIntensity defaults() {
        return new FaultIntensity(
                Duration.ofSeconds(2),
                Duration.ofSeconds(30),
                DurationDistribution.exponential(Duration.ofSeconds(2)),
                4,
                2,
                0,
                List.of(DiskFate.KEEP, DiskFate.LOSE_UNSYNCED, DiskFate.TORN_TAIL),
                2,
                2,
                20,
                2,
                Duration.ofSeconds(1),
                200,
                3,
                3,
                0.3,
                Duration.ofMillis(100),
                0.5,
                ByzantineIntensity.NONE);
    }

    /** Returns a copy whose faults begin no earlier than {@code start} and are healed at {@code end}. */
    public FaultIntensity between(Duration start, Duration end) {
        // This order keeps every intermediate copy valid.
        return with("from", Duration.ZERO).with("healAt", end).with("from", start);
    }

    /** Returns a copy with exponentially distributed fault durations of the given mean. */
    public FaultIntensity withMeanDuration(Duration mean) {
        return with("lasts", DurationDistribution.exponential(mean));
    }

    /** Returns a copy with {@code count} crashes. */
    public FaultIntensity withCrashes(int count) {
        return with("crashes", count);
    }

    /** Returns a copy with {@code count} simultaneous crashes of all replicas. */
    public FaultIntensity withOutages(int count) {
        return with("outages", count);
    }

    /** Returns a copy with {@code count} pauses. */
    public FaultIntensity withPauses(int count) {
        return with("pauses", count);
    }

    /** Returns a copy with {@code count} slowdowns. */
    public FaultIntensity withSlows(int count) {
        return with("slows", count);
    }

    /** Returns a copy with {@code count} clock faults. */
    public FaultIntensity withClocks(int count) {
        return with("clocks", count);
    }

    /** Returns a copy with {@code count} partitions. */
    public FaultIntensity withPartitions(int count) {
        return with("partitions", count);
    }

    /** Returns a copy with {@code count} link degradations. */
    public FaultIntensity withDegradations(int count) {
        return with("degradations", count);
    }

    /** Returns a copy with {@code count} Byzantine faults on replicas. */
    public FaultIntensity withByzantineFaults(int count) {
        return with("byzantine", new ByzantineIntensity(byzantine.replicas(), count, byzantine.clientFaults()));
    }

    /** Returns a copy with {@code count} Byzantine faults on clients. */
    public FaultIntensity withByzantineClientFaults(int count) {
        return with("byzantine", new ByzantineIntensity(byzantine.replicas(), byzantine.faults(), count));
    }

    /** Returns a copy in which at most {@code count} nodes are down at once, except in outages. */
    public FaultIntensity withMaxDown(int count) {
        return with("maxDown", count);
    }

    /** Returns a copy in which a crash leaves the disk in one of the given states. */
    public FaultIntensity withDisks(DiskFate... states) {
        return with("disks", List.of(states));
    }

    /** Returns a copy with the given maximum clock step. */
    public FaultIntensity withMaxClockStep(Duration step) {
        return with("maxClockStep", step);
    }

    /** Returns a copy with the given maximum clock drift. */
    public FaultIntensity withMaxDrift(double partsPerMillion) {
        return with("maxDriftPartsPerMillion", partsPerMillion);
    }

    /** Returns a copy with the given maximum slowdown factor. */
    public FaultIntensity withMaxSlowFactor(double factor) {
        return with("maxSlowFactor", factor);
    }

    /** Returns a copy with the given maximum loss probability on degraded links. */
    public FaultIntensity withMaxLoss(double probability) {
        return with("maxLoss", probability);
    }

    /** Returns a copy with the given maximum added delay on degraded links. */
    public FaultIntensity withMaxDelay(Duration delay) {
        return with("maxDelay", delay);
    }

    /** Returns a copy in which the given fraction of node faults targets a role. */
    public FaultIntensity withRoleShare(double fraction) {
        return with("roleShare", fraction);
    }

    private FaultIntensity with(String component, Object value) {
        return RecordCopy.with(this, component, value);
    }

    private static void requireCount(String name, int count) {
        if (count < 0 || count > MAX_FAULTS) {
            throw new IllegalArgumentException(name + "=" + count + " must be between 0 and " + MAX_FAULTS);
        }
    }
}
