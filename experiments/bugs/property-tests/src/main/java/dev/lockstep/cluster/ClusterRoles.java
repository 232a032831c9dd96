package dev.lockstep.cluster;

import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Roles;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Tracks the protocol's roles in every group. */
final class ClusterRoles implements Observer {

    private final String protocol;
    private final Cluster cluster;
    private final GroupIds ids;
    private final List<Roles> groups;

    ClusterRoles(Scenario scenario) {
        protocol = scenario.protocol();
        cluster = scenario.cluster();
        ids = GroupIds.of(scenario.groups(), cluster);
        Deployment<?> group = Deployment.ofOneGroup(scenario);
        groups = Stream.generate(group::roles).limit(ids.groups()).toList();
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return groups.get(0).interests();
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (node < 0) {
            groups.forEach(roles -> roles.observe(timeNanos, node, event));
        } else {
            groups.get(ids.groupOf(node)).observe(timeNanos, ids.within(node), event);
        }
    }

    int groupOf(int node) {
        return ids.groupOf(node);
    }

    /** Returns the current leader of a group, or -1 if it has none. */
    int leader(int group) {
        if (group < 0 || group >= groups.size()) {
            throw new IllegalArgumentException("group=" + group + " must be from 0 to " + (groups.size() - 1));
        }
        String role = groups.get(group).leaderRole();
        if (role == null) {
            throw new IllegalArgumentException("protocol=" + protocol + " has no leader to wait for: it declares no"
                    + " leader role in Protocol.roles. Use a node id, or runUntil with a condition");
        }
        return holder(group, role);
    }

    /** Returns one line per role and group. */
    List<String> describe() {
        List<String> lines = new ArrayList<>();
        for (int group = 0; group < groups.size(); group++) {
            for (String role : groups.get(group).names()) {
                int node = holder(group, role);
                lines.add(role + (groups.size() == 1 ? "" : " of group " + group) + ": "
                        + (node < 0 ? "none" : cluster.nameOf(node, "node")));
            }
        }
        return lines;
    }

    private int holder(int group, String role) {
        return ids.inRun(group, groups.get(group).nodeIn(role));
    }
}
