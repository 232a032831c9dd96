package dev.lockstep.gossip.swim;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import java.time.Duration;
import java.util.List;

/**
 * Generates random options that preserve the protocol's guarantees, for exploration. Unusual values and optional
 * features appear in a minority of runs.
 */
final class RandomOptions {

    private static final double HALF = 0.5;
    private static final int MAX_EVENT_BYTES = 1 << 20;

    private RandomOptions() {}

    static SwimOptions draw(SwimOptions base, Cluster cluster, KeyedDraw draw) {
        Duration period =
                draw.mostly("period", base.period(), List.of(base.period().multipliedBy(2)));
        int outside = draw.happens("some outside", 0.3) ? (cluster.replicas() + 2) / 2 : 0;
        int members = draw.mostly("members", outside, List.of(1));
        // a member that stays alone sends no probes, so only user events give the checks something to examine
        boolean mayStayAlone = members == 1 || cluster.replicas() == 1;
        return new SwimOptions(
                        period,
                        draw.mostly("ping timeout", base.pingTimeout(), List.of(period.dividedBy(4))),
                        draw.mostly("k", base.k(), List.of(1, 5)),
                        draw.mostly("lambda", base.lambda(), List.of(2.0, 6.0)),
                        draw.mostly("piggyback", base.piggybackLimit(), List.of(1, 4)),
                        true,
                        base.suspicionMultiplier(),
                        lifeguard(draw),
                        draw.mostly(
                                "reconnect", base.reconnectInterval(), List.of(Duration.ZERO, period.multipliedBy(2))),
                        members,
                        gossip(base, draw),
                        extensions(base, draw, mayStayAlone),
                        base.extra())
                .withSuspicion(draw.happens("suspicion", 0.8), draw.oneOf("multiplier", List.of(2.0, 4.0)));
    }

    private static SwimOptions.Lifeguard lifeguard(KeyedDraw draw) {
        SwimOptions.Lifeguard all = SwimOptions.Lifeguard.ALL;
        return new SwimOptions.Lifeguard(
                draw.happens("local health", HALF),
                draw.happens("dynamic suspicion", HALF),
                draw.happens("buddies", HALF),
                draw.mostly("health", all.maxHealth(), List.of(1, 2)),
                draw.mostly("factor", all.maxFactor(), List.of(1.0, 2.0)),
                draw.oneOf("confirmations", List.of(1, 3)));
    }

    private static Gossip gossip(SwimOptions base, KeyedDraw draw) {
        if (!draw.rarely("gossip")) {
            return base.gossip();
        }
        return new Gossip(
                base.period().dividedBy(draw.oneOf("gossip interval", List.of(1, 3))),
                draw.oneOf("gossip fan-out", List.of(1, 3)),
                base.period().multipliedBy(draw.oneOf("to the dead", List.of(0, 3, 30))));
    }

    private static SwimExtensions extensions(SwimOptions options, KeyedDraw draw, boolean needsEvents) {
        SwimExtensions base = options.extensions();
        Duration period = options.period();
        boolean pushPull = draw.rarely("push-pull");
        return new SwimExtensions(
                draw.mostly("retransmit", base.retransmitMultiplier(), List.of(1, 4, 8)),
                pushPull ? period.multipliedBy(draw.oneOf("push-pull", List.of(3, 30))) : base.pushPullInterval(),
                pushPull ? period.multipliedBy(draw.oneOf("exchange", List.of(1, 10))) : base.pushPullTimeout(),
                base.tcpFallback() || draw.rarely("tcp"),
                base.memberlistAwareness() || draw.rarely("awareness"),
                needsEvents || draw.rarely("user events") ? userEvents(draw) : base.userEvents(),
                base.memberBytes());
    }

    private static SwimExtensions.UserEvents userEvents(KeyedDraw draw) {
        return new SwimExtensions.UserEvents(
                true,
                draw.oneOf("event buffer", List.of(1, 8, 512, 512)),
                // rejecting writes would weaken the guarantee of progress; runs at the edges have small limits
                MAX_EVENT_BYTES,
                draw.oneOf("packet bytes", List.of(1, 600, 1400, 1400)));
    }
}
