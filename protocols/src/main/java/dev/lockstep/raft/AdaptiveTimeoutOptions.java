package dev.lockstep.raft;

import dev.lockstep.protocol.AtEdges;
import dev.lockstep.protocol.AtEdges.Guarantees;
import java.time.Duration;

/**
 * Adaptive election timeouts, after Dynatune (Shiozaki and Nakamura, 2025). Each follower derives its election timeout
 * from the round-trip times of its link to the leader, and the heartbeat interval of that link from its loss rate. The
 * configured timeouts are the upper bound, and apply whenever there are too few samples. Leader stickiness lasts as
 * long as the adapted timeout, which is not rounded to ticks. If one of K heartbeats must arrive, the link's interval
 * is that timeout divided by K + 1.
 *
 * @param enabled whether timeouts adapt. Cannot be combined with lease reads
 * @param floor the shortest election timeout. It must cover the leader's pauses, which round-trip times do not predict,
 *     and its syncs unless {@code persistence} is {@code BACKGROUND}
 * @param deviations the number of standard deviations that are added to the mean round-trip time to give the timeout,
 *     which stays between {@code floor} and {@code electionTimeoutMin}
 * @param spread the width of the range from which a timeout is sampled, as a multiple of its lower bound, and at most
 *     the configured width. A range of one round trip makes most elections split (§9.3)
 * @param arrivalProbability the probability with which at least one heartbeat must arrive within a timeout, at the
 *     measured loss rate. A leader sends at most 16 per timeout
 * @param minSamples the number of round-trip times that a follower needs before it adapts
 * @param maxSamples the number of recent heartbeats from which a follower estimates
 */
public record AdaptiveTimeoutOptions(
        boolean enabled,
        @AtEdges(Guarantees.SAFETY) Duration floor,
        double deviations,
        @AtEdges(Guarantees.SAFETY) double spread,
        double arrivalProbability,
        int minSamples,
        int maxSamples) {

    private static final Duration MIN_FLOOR = Duration.ofMillis(1);
    private static final int SAMPLE_LIMIT = 10_000;

    /** The default options: timeouts are fixed. */
    public static final AdaptiveTimeoutOptions DEFAULTS =
            new AdaptiveTimeoutOptions(false, Duration.ofMillis(50), 2, 4, 0.999, 10, 100);

    /** Adaptive timeouts with the default parameters. */
    public static final AdaptiveTimeoutOptions ENABLED =
            new AdaptiveTimeoutOptions(true, Duration.ofMillis(50), 2, 4, 0.999, 10, 100);

    /**
     * Validates the options.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    public AdaptiveTimeoutOptions {
        if (floor.compareTo(MIN_FLOOR) < 0) {
            throw new IllegalArgumentException("floor=" + floor + " must be at least " + MIN_FLOOR);
        }
        if (!(deviations >= 0 && Double.isFinite(deviations))) {
            throw new IllegalArgumentException("deviations=" + deviations + " must be finite and not negative");
        }
        if (!(spread > 0 && Double.isFinite(spread))) {
            throw new IllegalArgumentException("spread=" + spread + " must be finite and above zero");
        }
        if (!(arrivalProbability > 0 && arrivalProbability < 1)) {
            throw new IllegalArgumentException(
                    "arrivalProbability=" + arrivalProbability + " must be above 0 and below 1");
        }
        if (minSamples < 2) {
            throw new IllegalArgumentException("minSamples=" + minSamples + " must be at least 2");
        }
        if (maxSamples < minSamples || maxSamples > SAMPLE_LIMIT) {
            throw new IllegalArgumentException(
                    "maxSamples=" + maxSamples + " must be between minSamples=" + minSamples + " and " + SAMPLE_LIMIT);
        }
    }

    AdaptiveTimeoutOptions withFloorAtMost(Duration limit) {
        return floor.compareTo(limit) <= 0
                ? this
                : new AdaptiveTimeoutOptions(
                        enabled, limit, deviations, spread, arrivalProbability, minSamples, maxSamples);
    }

    /** Returns whether no follower of a live leader times out, if no message takes longer than {@code hop}. */
    boolean isSteady(Duration hop) {
        return !enabled || floor.compareTo(hop.multipliedBy(4)) >= 0;
    }

    /** Rejects options that contradict the server's other options. */
    void validate(Duration electionTimeoutMin, ReadOptions reads) {
        requireNoLease(reads);
        if (enabled && floor.compareTo(electionTimeoutMin) > 0) {
            throw new IllegalArgumentException("elections.adaptive.floor=" + floor
                    + " must not be above electionTimeoutMin=" + electionTimeoutMin + ", the longest adaptive timeout");
        }
    }

    /**
     * Rejects an override with which one server could use leases while another adapts. Overrides are validated one at a
     * time, so none may enable adaptive timeouts unless the scenario does.
     */
    static void validateOverride(RaftOptions options, RaftOptions ofReplica) {
        AdaptiveTimeoutOptions common = options.elections().adaptive();
        AdaptiveTimeoutOptions overridden = ofReplica.elections().adaptive();
        common.requireNoLease(ofReplica.reads());
        overridden.requireNoLease(options.reads());
        if (overridden.enabled && !common.enabled) {
            throw new IllegalArgumentException("options.elections.adaptive.enabled=true must be set in the scenario's"
                    + " own options, which rules out reads.mode=LEASE on every server; an override may disable it");
        }
    }

    private void requireNoLease(ReadOptions reads) {
        if (enabled && reads.mode() == ReadMode.LEASE) {
            throw new IllegalArgumentException("elections.adaptive.enabled=true must not be combined with"
                    + " reads.mode=LEASE on any server: a follower with a shortened election timeout could elect a new"
                    + " leader while the old leader's lease is valid, which allows stale reads");
        }
    }
}
