package dev.lockstep.pbft;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.host.CostModel;
import dev.lockstep.pbft.ViewMessage.Named;
import dev.lockstep.pbft.ViewMessage.ViewChangeAck;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The modeled work of a new primary with MACs: each backup acknowledges the view-change message of every other one (TOCS
 * §4.5.2). The backups' timers run meanwhile, and each status message of the primary makes them send all again.
 */
final class ViewChangeCost {

    private ViewChangeCost() {}

    /** Returns a warning if the backups would leave the view before its primary has read their acknowledgments. */
    static Optional<String> warning(PbftOptions options, int replicas, CostModel costs) {
        long acks = (replicas - 1L) * (replicas - 2);
        double nanos = acks * nanosPerAck(costs);
        if (options.authentication() != PbftOptions.Authentication.MACS
                || nanos <= options.viewChangeTimeout().toNanos()) {
            return Optional.empty();
        }
        long ampleSeconds = (long) Math.ceil(1.5 * nanos / NANOS_PER_SECOND);
        return Optional.of(String.format(
                Locale.ROOT,
                "a view change of %,d replicas cannot finish in time: the new primary needs about %.2f s for %,d"
                        + " acknowledgments; raise options.viewChangeTimeout and options.statusInterval to %ds",
                replicas,
                nanos / NANOS_PER_SECOND,
                acks,
                ampleSeconds));
    }

    private static double nanosPerAck(CostModel costs) {
        ViewChangeAck ack = new ViewChangeAck(1, new Named(0, 0), 0, Authenticator.unbound(0, 0, Key.MAC_BYTES));
        Map<String, Duration> byType = costs.handle();
        Duration handling = byType == null
                ? Duration.ZERO
                : byType.getOrDefault(ViewChangeAck.class.getSimpleName(), Duration.ZERO);
        return costs.receiveMessage().plus(costs.checkMac()).plus(handling).toNanos()
                + ack.sizeBytes() * costs.receiveByteNanos();
    }
}
