package dev.lockstep.gossip.swim;

import static dev.lockstep.node.NodeAssertions.check;
import static dev.lockstep.node.NodeAssertions.checkAtMost;
import static dev.lockstep.node.NodeAssertions.checkNot;
import static dev.lockstep.node.NodeAssertions.checkSame;

import dev.lockstep.gossip.ClientMessage.Publish;
import dev.lockstep.gossip.Effects;
import dev.lockstep.gossip.swim.SwimMessage.Ack;
import dev.lockstep.gossip.swim.SwimMessage.Ping;
import dev.lockstep.gossip.swim.SwimMessage.PingRequest;
import dev.lockstep.gossip.swim.SwimMessage.Sync;
import dev.lockstep.gossip.swim.SwimMessage.Tidings;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Audits how a member applies and disseminates membership updates (§4.1, §4.2) and user events. */
final class UpdateAudit {
    private static final int NOT_QUEUED = -1;

    private final Member member;
    private final SwimOptions options;
    private final View view;
    private final Effects effects;

    /** The retransmit limit for each group size. */
    private final int[] limits;

    /** An upper bound on the transmissions of the queued update about each member. */
    private final int[] transmissions;

    /** The maximum number of transmissions that the user events delivered so far have left. */
    private long eventBudget;

    /** Whether a user event that fits in a packet has been delivered, and none has been sent since. */
    private boolean owesEvent;

    /** The size of a packet that can carry each user event of the latest message. */
    private long neededBytes;

    UpdateAudit(Member member, SwimOptions options, int ids, Effects effects) {
        this.member = member;
        this.options = options;
        this.view = member.view();
        this.effects = effects;
        this.limits = IntStream.rangeClosed(0, ids).map(options::transmissions).toArray();
        this.transmissions = new int[ids];
        Arrays.fill(transmissions, NOT_QUEUED);
    }

    void afterMessage(Message message, boolean isLeaving) {
        neededBytes = message instanceof Publish publish
                ? SwimMessage.HEADER_BYTES + (long) new UserEvent(0, 0, publish.bytes()).wireBytes()
                : message.sizeBytes();
        News news = message instanceof Sync sync ? sync.news() : piggyback(message);
        for (int i = 0; i < news.size(); i++) {
            int about = Update.member(news.get(i));
            int incarnation = Update.incarnation(news.get(i));
            Status reported = Update.status(news.get(i));
            if (about == effects.id()) {
                check(
                        isLeaving || member.incarnation() >= incarnation + (reported == Status.ALIVE ? 0 : 1),
                        "a member refutes or adopts every update about itself");
            } else if (reported == Status.ALIVE || view.status(about).isPresent()) {
                Status weakest = message instanceof Sync && reported == Status.DEAD ? Status.SUSPECT : reported;
                check(
                        view.incarnation(about) > incarnation
                                || (view.incarnation(about) == incarnation
                                        && view.status(about).compareTo(weakest) >= 0),
                        "only a stale update is ignored");
            }
        }
        if (message instanceof Sync sync && sync.asks() && options.suspicion()) {
            for (ProtocolEvent event : effects.emitted()) {
                checkNot(
                        event instanceof SwimEvent.BeliefChanged changed && changed.now() == Status.DEAD,
                        "a death in a state sync request only raises a suspicion");
            }
        }
    }

    void afterCallback() {
        for (ProtocolEvent event : effects.emitted()) {
            if (event instanceof SwimEvent.BeliefChanged changed) {
                transmissions[changed.member()] = 0;
            } else if (event instanceof SwimEvent.Refuted
                    || event instanceof SwimEvent.Joining
                    || event instanceof MemberEvent.Leaving) {
                transmissions[effects.id()] = 0;
            } else if (event instanceof UserEvent.Delivered delivered && delivered.source() != UserEvent.Source.SYNC) {
                eventBudget += limits[limits.length - 1];
                owesEvent |= neededBytes <= options.extensions().userEvents().packetBytes();
            }
        }
        for (Effects.Sent sent : effects.sent()) {
            checkPacket(sent.to(), sent.message());
        }
        check(!owesEvent || member.hasQueuedBroadcasts(), "a new user event is queued");
        for (int id = 0; id < transmissions.length; id++) {
            int counted = member.dissemination().timesSent(id);
            if (counted == NOT_QUEUED && transmissions[id] != NOT_QUEUED) {
                checkAtMost(
                        limits[view.present()], transmissions[id], "an update stays queued until its retransmit limit");
            } else if (transmissions[id] != NOT_QUEUED) {
                checkAtMost(counted, transmissions[id], "only transmissions count toward the retransmit limit");
            }
            transmissions[id] = counted;
        }
    }

    private void checkPacket(int to, Message message) {
        News news = piggyback(message);
        boolean notifiesReceiver = false;
        for (int i = 0; i < news.size(); i++) {
            checkTransmission(to, news.get(i));
            notifiesReceiver |= Update.member(news.get(i)) == to;
        }
        if (message instanceof Ping) {
            check(news.size() > 0 || member.dissemination().isEmpty(), "a ping carries queued updates");
            check(
                    notifiesReceiver || !options.lifeguard().buddies() || view.status(to) != Status.SUSPECT,
                    "a ping notifies a suspect");
        } else if (message instanceof Tidings) {
            check(news.wireBytes() > 0 && view.status(to) != Status.LEFT, "gossip carries updates to a member");
            checkSame(effects.find(to, Tidings.class), message, "a gossip round has distinct recipients");
        }
        if (news.eventCount() > 0) {
            owesEvent = false;
            eventBudget -= news.eventCount();
            checkAtMost(0, eventBudget, "user events stay within the retransmit limit");
            checkAtMost(
                    message.sizeBytes(),
                    options.extensions().userEvents().packetBytes(),
                    "user events stay within packetBytes");
        }
    }

    private void checkTransmission(int to, long update) {
        int about = Update.member(update);
        transmissions[about] += transmissions[about] == NOT_QUEUED ? 0 : 1;
        check(
                Update.status(update) == view.status(about)
                        && (about == effects.id() || Update.incarnation(update) == view.incarnation(about)),
                "a superseded update is not sent");
        // the buddy system sends a suspicion whether or not it is queued
        if (about != to
                || Update.status(update) != Status.SUSPECT
                || !options.lifeguard().buddies()) {
            int counted = member.dissemination().timesSent(about);
            check(counted != 0 && counted < limits[view.present()], "an update stays within the retransmit limit");
        }
    }

    private static News piggyback(Message message) {
        if (message instanceof Ping ping) {
            return ping.news();
        } else if (message instanceof Ack ack) {
            return ack.news();
        } else if (message instanceof PingRequest request) {
            return request.news();
        }
        return message instanceof Tidings gossip ? gossip.news() : News.NONE;
    }
}
