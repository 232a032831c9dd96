package dev.lockstep.curves;

import java.util.stream.LongStream;

/** Why a flag is accepted. All but the last are properties of a protocol, or of the metric that a user chose. */
enum Cause {
    /** The latency of some kind of request crosses the deadline, so all such requests are late at once. */
    DEADLINE,
    /** A timeout is shorter than the wait that it guards, which causes retries, view changes or abandoned writes. */
    SHORT_TIMEOUT,
    /** Each idle client learns of a crash by its own timeout, while a busy one has already moved. */
    IDLE_CLIENTS,
    /** The first request after a crash starts PBFT's timers, so that one misses the deadline at any rate. */
    FIRST_REQUEST,
    /** PBFT's window of batches is full. A request then waits for a free slot, for longer if the batches in flight have bunched up. */
    BATCH_WINDOW,

    /** The default load falls as the cluster grows. */
    DEFAULT_LOAD,
    /** More replicas of a gossip store share the same clients. */
    SHARED_CLIENTS,
    /** A workload of only reads has no writes to deliver. */
    NO_WRITES,
    /** SWIM's nacks arrive after the probe has ended, so local health slows every member that probes a crashed one. */
    LATE_NACKS,
    /** SWIM's round trip exceeds {@code pingTimeout}, so every probe is also indirect. Those messages carry updates too. */
    INDIRECT_PROBES,
    /** SWIM's round trip exceeds {@code period}, so probes fail until local health has scaled the period and {@code pingTimeout}. */
    LATE_ACKS,
    /** memberlist sends each update {@code RetransmitMult * ceil(log10(n + 1))} times. */
    RETRANSMIT_LIMIT,
    /** A node spreads a rumor until feedback stops it, so late or lost feedback raises the reach and the traffic. */
    LATE_FEEDBACK,
    /** The round trip exceeds {@code retryTimeout}, so a client publishes its rumor at a second node. */
    SECOND_ORIGIN,
    /** A rumor arrives after the next synchronous cycle has begun, so each hop takes one more. */
    MISSED_CYCLE,

    /** The confirming seeds agree by chance, as a test at 1 % allows. The means of sixty others do not have the shape. */
    CHANCE {
        @Override
        boolean appliesTo(Flag flag) {
            double change = Math.abs(flag.gauge().gain(mean(flag, flag.x1()), mean(flag, flag.x2())));
            return flag.kind() == Flag.Kind.INVERSION
                    ? change < flag.gauge().tolerance
                    : change <= Scan.leastJump(flag.gauge(), StrictMath.log(flag.x2() / flag.x1()));
        }
    };

    /** Returns false if this cause has a test, and the flag fails it. */
    boolean appliesTo(Flag flag) {
        return true;
    }

    private static double mean(Flag flag, double x) {
        return LongStream.rangeClosed(7, 66)
                .mapToDouble(
                        seed -> flag.curve().measure(x, flag.seconds(), seed).get(flag.gauge()))
                .average()
                .orElseThrow();
    }
}
