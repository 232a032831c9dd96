package dev.lockstep.gossip.swim;

import static dev.lockstep.node.NodeAssertions.check;
import static dev.lockstep.node.NodeAssertions.checkAtMost;
import static dev.lockstep.node.NodeAssertions.checkBelow;
import static dev.lockstep.node.NodeAssertions.checkEqual;
import static dev.lockstep.node.NodeAssertions.checkNot;
import static dev.lockstep.node.NodeAssertions.checkSame;

import dev.lockstep.gossip.Effects;
import dev.lockstep.gossip.swim.SwimMessage.Ack;
import dev.lockstep.gossip.swim.SwimMessage.Nack;
import dev.lockstep.gossip.swim.SwimMessage.Ping;
import dev.lockstep.gossip.swim.SwimMessage.PingRequest;
import dev.lockstep.gossip.swim.SwimMessage.Syn;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import java.util.Arrays;

/** Audits a member's failure detector (§3.1, §4.3) and its local health. */
final class ProbeAudit {
    private static final int NO_TARGET = -1;

    private final Member member;
    private final SwimOptions options;
    private final Effects effects;

    /** For each peer, the number of consecutive periods in which it was present and not probed. */
    private final int[] skipped;

    /** The target of the current probe until it responds. */
    private int target = NO_TARGET;

    private long probe;
    private boolean isIndirect;
    private int helpers;
    private int nacks;
    private int healthMultiplier = 1;
    private long earliestEndNanos;

    ProbeAudit(Member member, SwimOptions options, int ids, Effects effects) {
        this.member = member;
        this.options = options;
        this.effects = effects;
        this.skipped = new int[ids];
    }

    void joined() {
        target = NO_TARGET;
        probe = 0;
        Arrays.fill(skipped, 0);
    }

    void afterMessage(Message message, boolean isMember) {
        for (ProtocolEvent event : effects.emitted()) {
            changeHealth(event instanceof SwimEvent.Refuted ? 1 : 0);
        }
        if (isMember && target != NO_TARGET) {
            if ((message instanceof Ack ack && ack.prober() == effects.id() && ack.probe() == probe)
                    || (message instanceof SwimMessage.TcpAck fallback && fallback.probe() == probe)) {
                target = NO_TARGET;
                changeHealth(-1);
                checkNot(isIndirect && effects.isSet(SwimTimer.FALLBACK_RETRANSMIT), "an ack ends the fallback ping");
                if (!options.extensions().memberlistAwareness()) {
                    checkPeriod();
                }
            } else if (message instanceof Nack nack && nack.probe() == probe) {
                nacks++;
            }
        }
    }

    void afterTimeout() {
        if (target != NO_TARGET && !isIndirect) {
            checkIndirectProbe();
        } else {
            checkEndOfProbe();
            checkNewProbe();
        }
    }

    private void checkIndirectProbe() {
        isIndirect = true;
        helpers = 0;
        nacks = 0;
        for (int id = 0; id < skipped.length; id++) {
            helpers += id != target && isPresentPeer(id) && effects.hasSent(id, PingRequest.class) ? 1 : 0;
        }
        checkEqual(effects.count(Ping.class), 0, "indirect probes follow an unanswered ping");
        checkEqual(effects.count(PingRequest.class), helpers, "helpers are distinct members other than the target");
        checkAtMost(helpers, options.k(), "a probe has at most k helpers");
        if (effects.monotonicNanos() < earliestEndNanos) {
            check(
                    effects.hasSent(target, Syn.class) == options.extensions().tcpFallback(),
                    "the fallback ping accompanies indirect probes");
        }
        checkPeriod();
    }

    private void checkEndOfProbe() {
        checkEqual(effects.count(PingRequest.class), 0, "helpers are asked once, and only without an ack");
        if (effects.hasEmitted(SwimEvent.ProbeFailed.class)) {
            check(target != NO_TARGET, "an acknowledged probe does not fail");
            checkSame(
                    member.view().status(target),
                    options.suspicion() ? Status.SUSPECT : Status.DEAD,
                    "a failed probe changes the view");
            changeHealth(
                    Math.max(0, helpers - nacks) + (options.extensions().memberlistAwareness() && helpers > 0 ? 0 : 1));
        } else {
            check(target == NO_TARGET || !isPresentPeer(target), "an unanswered probe fails");
        }
        checkEqual(
                member.health().scale(1), healthMultiplier, "local health follows acks, missing nacks and refutations");
    }

    private void checkNewProbe() {
        target = NO_TARGET;
        isIndirect = false;
        earliestEndNanos =
                effects.startNanos() + healthMultiplier * options.period().toNanos();
        int peers = 0;
        for (int id = 0; id < skipped.length; id++) {
            Ping ping = effects.find(id, Ping.class);
            boolean isPeer = isPresentPeer(id);
            if (ping != null) {
                checkBelow(probe, ping.probe(), "each probe has a new sequence number");
                target = id;
                probe = ping.probe();
            }
            peers += isPeer ? 1 : 0;
            skipped[id] = isPeer && ping == null ? skipped[id] + 1 : 0;
            checkBelow(skipped[id], 2L * skipped.length, "each member is probed once per pass");
        }
        checkEqual(effects.count(Ping.class), Math.min(1, peers), "each period has one probe");
    }

    private void checkPeriod() {
        if (effects.isSet(SwimTimer.PROBE)) {
            checkAtMost(earliestEndNanos, effects.deadlineNanos(SwimTimer.PROBE), "a probe lasts a whole period");
        }
    }

    private void changeHealth(int by) {
        healthMultiplier = Math.max(1, Math.min(options.lifeguard().maxHealthMultiplier(), healthMultiplier + by));
    }

    private boolean isPresentPeer(int id) {
        return id != effects.id() && member.view().status(id).isPresent();
    }
}
