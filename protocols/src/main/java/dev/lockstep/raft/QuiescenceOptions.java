package dev.lockstep.raft;

import dev.lockstep.protocol.FailureDetection;
import java.time.Duration;

/**
 * Options for quiescence: an idle group stops its heartbeats and timers, and relies on the failure detector of each
 * machine, as CockroachDB's ranges and TiKV's hibernating regions do.
 *
 * @param enabled whether idle groups quiesce
 * @param idleAfter how long a leader waits after the last request or wake-up before it quiesces
 * @param probeInterval the time between the failure detector's probes
 * @param missedProbes the number of consecutive missed probes after which a peer is unreachable
 */
public record QuiescenceOptions(boolean enabled, Duration idleAfter, Duration probeInterval, int missedProbes) {

    /** The default options: disabled. */
    public static final QuiescenceOptions DEFAULTS = new QuiescenceOptions(
            false,
            // Several heartbeats, so that a steady trickle of requests does not wake the group each time.
            Duration.ofSeconds(1),
            // Longer than any terrestrial one-way delay, since a probe must arrive before the next is sent.
            Duration.ofSeconds(1),
            // With 1 % loss, one probe in a million ends in a false suspicion.
            3);

    /** The default options, but enabled. */
    public static final QuiescenceOptions ENABLED =
            new QuiescenceOptions(true, DEFAULTS.idleAfter, DEFAULTS.probeInterval, DEFAULTS.missedProbes);

    /** Validates the options. */
    public QuiescenceOptions {
        if (idleAfter.isNegative()) {
            throw new IllegalArgumentException("quiescence.idleAfter=" + idleAfter + " must not be negative");
        }
        if (probeInterval.isNegative() || probeInterval.isZero()) {
            throw new IllegalArgumentException("quiescence.probeInterval=" + probeInterval + " must be above zero");
        }
        if (missedProbes < 1) {
            throw new IllegalArgumentException("quiescence.missedProbes=" + missedProbes + " must be at least 1");
        }
    }

    /** Returns the longest time from a failure until it wakes a quiescent replica; zero if quiescence is disabled. */
    public Duration maxDetectionDelay() {
        return enabled ? detection().maxDelay() : Duration.ZERO;
    }

    FailureDetection detection() {
        return new FailureDetection(probeInterval, missedProbes);
    }

    void validateOverride(QuiescenceOptions ofReplica) {
        if (!ofReplica.equals(this)) {
            throw new IllegalArgumentException(
                    "options.quiescence must be the same on all servers; set it in the scenario's own options");
        }
    }

    void validate(ReadOptions reads) {
        if (enabled && reads.mode() == ReadMode.LEASE) {
            throw new IllegalArgumentException("quiescence.enabled=true must not be combined with reads.mode=LEASE:"
                    + " heartbeats renew the lease, and a quiescent leader sends none; use reads.mode=READ_INDEX");
        }
    }
}
