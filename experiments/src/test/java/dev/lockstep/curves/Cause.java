package dev.lockstep.curves;

import dev.lockstep.scenario.NoteCounts;
import dev.lockstep.scenario.RunNote;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.stream.LongStream;

/** Why a flag is accepted. All but the last three are properties of a protocol, or of the metric that a user chose. */
enum Cause {
    /** The latency of some kind of request crosses the deadline, so all such requests are late at once. */
    DEADLINE,
    /** A timeout is shorter than the wait that it guards, which causes retries or view changes. */
    SHORT_TIMEOUT,
    /** Each idle client learns of a crash by its own timeout, while a busy one has already moved. */
    IDLE_CLIENTS,
    /** More replicas of a gossip store share the same clients. */
    SHARED_CLIENTS,
    /** The links approach their capacity. */
    FULL_LINKS,
    /**
     * In a closed loop on a fast link, PBFT's batches are uneven, and the others wait behind the largest. A link that is just fast
     * enough evens them out, as does a low {@code batching.maxRequests}.
     */
    UNEVEN_BATCHES,
    /** In each period, a gossip replica sends a question for every open exchange, which lasts a whole number of round trips. */
    OPEN_EXCHANGES,
    /** A workload of only reads has no writes to deliver. */
    NO_WRITES,
    /**
     * After a short partition, a retransmitted pre-prepare lets PBFT's backups execute one batch. That restarts their timers,
     * although the primary has left its view.
     */
    LATE_PRE_PREPARE,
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
    /** Plumtree grafts one more link for each {@code graftTimeout} within a round trip. */
    REPEATED_GRAFTS,

    /** An artifact that a note reports: the failover limit grows with the round trip, so a short outage stops counting. */
    UNEQUAL_LIMITS {
        @Override
        boolean appliesTo(Flag flag) {
            return isNoted(flag, RunNote.Kind.UNEQUAL_FAILOVER_LIMITS);
        }
    },
    /** A transient that a note reports: on a long link, the clients' flow control drains the start-up's backlog in the window. */
    STARTUP_BACKLOG {
        @Override
        boolean appliesTo(Flag flag) {
            return isNoted(flag, RunNote.Kind.STARTUP_BACKLOG);
        }
    },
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

    /** Returns whether a sweep over the two ends of a flag has a note. */
    private static boolean isNoted(Flag flag, RunNote.Kind kind) {
        NoteCounts counts = new NoteCounts();
        for (double x : new double[] {flag.x1(), flag.x2()}) {
            Scenario scenario = flag.curve().scenario(x, flag.seconds());
            counts.add(Double.toString(x), scenario, Runner.run(scenario, Scan.SEED));
        }
        return counts.notes().stream().anyMatch(note -> note.kind() == kind);
    }

    private static double mean(Flag flag, double x) {
        return LongStream.rangeClosed(7, 66)
                .mapToDouble(
                        seed -> flag.curve().measure(x, flag.seconds(), seed).get(flag.gauge()))
                .average()
                .orElseThrow();
    }
}
