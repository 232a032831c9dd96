package dev.lockstep.gossip.swim;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.gossip.swim.UserEventTracker.Spread;
import dev.lockstep.gossip.theory.Epidemics;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;

/**
 * Checks that every user event reaches the members that were up when it was accepted and stayed up. The deadline
 * follows from push-pull: once all views are accurate, it spreads an event at least as fast as a simple epidemic whose
 * round lasts one interval plus one exchange. The check does not run without push-pull, and is undecided while events
 * are in flight. It allows about 30 push-pull intervals.
 *
 * <p>Serf loses an event by design if all its holders go down or it leaves the event buffer. Such an event is neither awaited nor counted as examined.
 */
final class UserEventsSpread implements Invariant {

    private static final String NAME = "user-events-spread";
    private static final double FALSE_ALARM_PROBABILITY = 1e-9;

    /** The handshake, the request and the response. */
    private static final int HOPS_PER_EXCHANGE = 4;

    private final UserEventTracker tracker = new UserEventTracker((spread, timeNanos) -> {});

    private final AccurateViews views;
    private final int buffer;

    private final long boundNanos;
    private long stableSinceNanos;
    private long lamportClock;
    private long lost;

    private UserEventsSpread(SwimOptions options, Cluster cluster, Synchrony synchrony) {
        SwimExtensions extensions = options.extensions();
        int replicas = cluster.replicas();
        Duration exchange = synchrony.hop().multipliedBy(HOPS_PER_EXCHANGE);
        views = new AccurateViews(options, cluster);
        buffer = extensions.userEvents().buffer();
        int rounds = Epidemics.roundsToAllBound(replicas, FALSE_ALARM_PROBABILITY / replicas);
        // push-pull skips suspects, so the first term allows for suspicions to end
        double bound = ConvergenceBound.of(options, replicas, synchrony.hop()).toNanos()
                + rounds * ((double) extensions.pushPullNanos(replicas) + exchange.toNanos());
        boundNanos = (long) bound;
        stableSinceNanos = synchrony.since().toNanos();
    }

    /** Returns the check, or a not-applicable placeholder if no push-pull exchange is certain to complete. */
    static Invariant of(SwimOptions options, Cluster cluster, Synchrony synchrony) {
        SwimExtensions extensions = options.extensions();
        Duration exchange = synchrony.hop().multipliedBy(HOPS_PER_EXCHANGE);
        // an exchange still in progress is abandoned at its timeout or when the next one starts
        boolean hasRepair = !extensions.pushPullInterval().isZero()
                && extensions.pushPullInterval().compareTo(exchange) >= 0
                && extensions.pushPullTimeout().compareTo(exchange) >= 0;
        return hasRepair
                ? new UserEventsSpread(options, cluster, synchrony)
                : Invariant.notApplicable(
                        NAME, "push-pull is disabled or too short for an exchange, and gossip is best effort");
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Examined examined() {
        return Examined.of(tracker.accepted() - lost - tracker.pending().size() + awaited(), "user events");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        check(timeNanos);
        if (views.observe(node, event)) {
            stableSinceNanos = Math.max(stableSinceNanos, timeNanos);
        }
        if (event instanceof UserEvent.Delivered delivered) {
            lamportClock = Math.max(lamportClock, delivered.lamportTime() + 1);
        }
        tracker.observe(timeNanos, node, event);
    }

    @Override
    public void finish(long endNanos) {
        check(endNanos);
    }

    private void check(long timeNanos) {
        if (!views.holds()) {
            stableSinceNanos = Math.max(stableSinceNanos, timeNanos);
        }
        for (Iterator<Spread> spreads = tracker.pending().iterator(); spreads.hasNext(); ) {
            Spread spread = spreads.next();
            if (timeNanos - Math.max(stableSinceNanos, spread.startNanos) <= boundNanos) {
                return;
            }
            if (isRepairable(spread)) {
                throw violation("user event " + spread.item + ", accepted at " + spread.startNanos / NANOS_PER_SECOND
                                + " s, has not reached members " + spread.audience.waiting() + " after "
                                + boundNanos / NANOS_PER_SECOND + " s without faults")
                        .rule("user-event-not-delivered")
                        .nodes(spread.audience.waiting());
            }
            lost++;
            spreads.remove();
        }
    }

    private boolean isRepairable(Spread spread) {
        return !spread.holders.isEmpty() && spread.lamportTime >= lamportClock - buffer;
    }

    private long awaited() {
        return tracker.pending().stream().filter(this::isRepairable).count();
    }

    @Override
    public List<Undecided> undecided() {
        long awaited = awaited();
        return awaited == 0
                ? List.of()
                : List.of(new Undecided(
                        NAME,
                        "incomplete user events",
                        0,
                        awaited + " of " + tracker.accepted()
                                + " user events did not reach all live members: the run ended before their deadline"));
    }
}
