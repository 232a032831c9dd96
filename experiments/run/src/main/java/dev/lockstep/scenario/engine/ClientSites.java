package dev.lockstep.scenario.engine;

import dev.lockstep.groups.GroupIds;
import dev.lockstep.protocol.AttachedClients;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import java.util.function.IntUnaryOperator;

/** Places each client at the site of one replica of its group. */
final class ClientSites {

    private ClientSites() {}

    /** Returns a function from the node id of a client to that of the replica at its site. */
    static IntUnaryOperator of(Scenario scenario) {
        GroupIds ids = GroupIds.of(scenario.groups(), scenario.cluster());
        int replicas = ids.one().replicas();
        AttachedClients attachment = Protocols.named(scenario.protocol()) instanceof AttachedClients own
                ? own
                : (options, client, count) -> client % count;
        return node -> ids.inRun(
                ids.groupOf(node),
                attachment.replicaOfClient(scenario.options(), ids.within(node) - replicas, replicas));
    }
}
