package dev.lockstep.gossip.swim;

import dev.lockstep.node.NodeContext;

/**
 * memberlist's push-pull anti-entropy: a member periodically exchanges its full state with a random live member over
 * TCP.
 */
final class PushPull {

    private final Member member;
    private final SwimExtensions options;
    private final int ids;
    private final TcpExchange exchange = new TcpExchange(SwimTimer.PUSH_PULL_RETRANSMIT);

    PushPull(Member member, int ids) {
        this.member = member;
        this.options = member.options().extensions();
        this.ids = ids;
    }

    TcpExchange exchange() {
        return exchange;
    }

    /** Schedules the first exchange at a random phase, if push-pull is enabled. */
    void start(NodeContext context) {
        if (!options.pushPullInterval().isZero()) {
            context.setTimer(SwimTimer.PUSH_PULL, context.drawBetween(SwimPurpose.PUSH_PULL, 0, intervalNanos()));
        }
    }

    void timeout(NodeContext context) {
        ProbeOrder order = new ProbeOrder(ids);
        order.shuffle(context.draw(SwimPurpose.PUSH_PULL));
        for (int peer = order.next(); peer >= 0; peer = order.next()) {
            if (peer != context.id() && member.view().status(peer) == Status.ALIVE) {
                long deadlineNanos =
                        context.monotonicNanos() + options.pushPullTimeout().toNanos();
                exchange.open(context, peer, member.sync(true), deadlineNanos);
                break;
            }
        }
        context.setTimer(SwimTimer.PUSH_PULL, intervalNanos());
    }

    private long intervalNanos() {
        return options.pushPullNanos(member.view().present());
    }
}
