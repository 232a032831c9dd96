package dev.lockstep.pbft;

import dev.lockstep.host.CostModel;
import dev.lockstep.pbft.ViewMessage.Named;
import dev.lockstep.pbft.ViewMessage.ViewChangeAck;
import dev.lockstep.protocol.DerivedTimeouts.Environment;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** The timeouts that a scenario does not set. Each is the longest of several needs, so it grows without a step. */
record AutomaticTimeouts(Environment environment, PbftOptions.Authentication authentication) {

    /** As long as Raft's election timeout. */
    static final Duration MIN_VIEW_CHANGE = Duration.ofSeconds(1);

    /** Half of that, so that a stalled replica asks for what it lacks before it suspects the primary. */
    static final Duration MIN_STATUS = MIN_VIEW_CHANGE.dividedBy(2);

    static final Duration MAX = Duration.ofDays(1);

    /** More than the 2.5 round trips of a request, so that a run without faults retransmits nothing. */
    private static final int STATUS_ROUND_TRIPS = 4;

    /** The timeout of a {@link GapRepair} must stay below the status interval, also after it has backed off. */
    private static final int STATUS_ROUND_TRIPS_WITH_DATAGRAMS = 16;

    private static final double ACKNOWLEDGMENT_MARGIN = 1.5;

    Duration status() {
        return longest(MIN_STATUS, statusRoundTrips());
    }

    Duration viewChange() {
        return longest(MIN_VIEW_CHANGE, 2 * statusRoundTrips());
    }

    /**
     * Follows a short view-change timeout, which a client would otherwise outwait. It does not follow a long one: the backups
     * may learn of a request only from its retry, so the two would add up.
     */
    Duration retry(Duration viewChangeTimeout) {
        return Collections.min(
                List.of(viewChange(), environment.roundTrips(2 * STATUS_ROUND_TRIPS, viewChangeTimeout)));
    }

    private int statusRoundTrips() {
        return environment.usesDatagrams() ? STATUS_ROUND_TRIPS_WITH_DATAGRAMS : STATUS_ROUND_TRIPS;
    }

    private Duration longest(Duration minimum, int roundTrips) {
        Duration reading = Duration.ofNanos(Math.round(ACKNOWLEDGMENT_MARGIN * acknowledgmentNanos()));
        Duration longest = Collections.max(List.of(environment.roundTrips(roundTrips, minimum), reading));
        return Collections.min(List.of(longest, MAX));
    }

    /**
     * Returns the work of a new primary with MACs: each backup acknowledges the view-change message of every other one (TOCS
     * §4.5.2). The backups' timers run meanwhile, and each status message of the primary makes them send all again.
     */
    private double acknowledgmentNanos() {
        if (authentication != PbftOptions.Authentication.MACS) {
            return 0;
        }
        CostModel costs = environment.costs();
        ViewChangeAck ack = new ViewChangeAck(1, new Named(0, 0), 0, Authenticator.unbound(0, 0, Key.MAC_BYTES));
        Map<String, Duration> byType = costs.handle();
        Duration handling = byType == null
                ? Duration.ZERO
                : byType.getOrDefault(ViewChangeAck.class.getSimpleName(), Duration.ZERO);
        double each =
                costs.receiveMessage().plus(costs.checkMac()).plus(handling).toNanos()
                        + ack.sizeBytes() * costs.receiveByteNanos();
        return (environment.replicas() - 1.0) * (environment.replicas() - 2) * each;
    }
}
