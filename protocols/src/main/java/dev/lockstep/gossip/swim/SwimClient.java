package dev.lockstep.gossip.swim;

import dev.lockstep.gossip.PublishingClient;
import dev.lockstep.gossip.swim.SwimMessage.Finished;
import dev.lockstep.gossip.swim.SwimMessage.Request;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Administer;
import dev.lockstep.protocol.AdministrationEvent.Done;
import dev.lockstep.protocol.AdministrationEvent.Refused;
import dev.lockstep.protocol.ClientEvent.Failed;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Invoke;
import java.util.BitSet;

/**
 * Forwards each administrative action to the replica that it concerns. Writes become user events if those are enabled;
 * all other operations fail.
 */
final class SwimClient implements Node {

    private final Cluster cluster;
    private final SwimExtensions.UserEvents userEvents;
    private final PublishingClient publisher;
    /** The outstanding requests, used to ignore duplicate responses. */
    private final BitSet pending = new BitSet();

    SwimClient(SwimOptions options, Cluster cluster) {
        this.userEvents = options.extensions().userEvents();
        this.publisher = new PublishingClient(options.period(), cluster);
        this.cluster = cluster;
    }

    @Override
    public void start(NodeContext context) {
        if (userEvents.enabled()) {
            publisher.start(context);
        }
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {
        switch (message) {
            case Administer administer
            when administer.action() instanceof MembershipChange change -> {
                String problem = problem(change);
                if (problem.isEmpty()) {
                    pending.set(administer.requestId());
                    context.send(change.node(), new Request(administer.requestId(), change));
                } else {
                    context.emit(new Refused(administer.requestId(), problem));
                }
            }
            case Finished finished
            when pending.get(finished.requestId()) -> {
                pending.clear(finished.requestId());
                context.emit(new Done(finished.requestId()));
            }
            case SwimMessage.NotMember rejection -> publisher.onRejected(context, from, rejection.item());
            case Invoke invoke
            when !userEvents.enabled() ->
                context.emit(new Failed(invoke.operationId(), "a membership has no data to operate on"));
            case Invoke invoke
            when invoke.operation().sizeBytes() > userEvents.maxBytes() ->
                context.emit(new Failed(
                        invoke.operationId(), "a user event must not exceed " + userEvents.maxBytes() + " bytes"));
            default -> publisher.receive(context, from, message);
        }
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {
        publisher.timeout(context, timer);
    }

    private String problem(MembershipChange change) {
        if (!cluster.isReplica(change.node())) {
            return "node=" + change.node() + " must be a replica";
        } else if (change instanceof MembershipChange.Join join
                && (!cluster.isReplica(join.contact()) || join.contact() == join.node())) {
            return "contact=" + join.contact() + " must be another replica";
        }
        return "";
    }
}
