package dev.lockstep.groups;

import dev.lockstep.fault.GroupedRoles;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Roles;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tracks the roles of every group. A role without a group is that of the first. */
final class RolesPerGroup implements GroupedRoles {

    private static final int NO_NODE = -1;

    private final GroupIds ids;
    private final Roles[] parts;
    private final @Nullable String leaderRole;

    RolesPerGroup(GroupIds ids, List<Roles> parts) {
        this.ids = ids;
        this.parts = parts.toArray(new Roles[0]);
        this.leaderRole = this.parts[0].leaderRole();
    }

    @Override
    public List<String> names() {
        return parts[0].names();
    }

    @Override
    public int nodeIn(String role) {
        return nodeIn(role, 0);
    }

    @Override
    public int groups() {
        return parts.length;
    }

    @Override
    public int groupOf(int node) {
        return ids.groupOf(node);
    }

    @Override
    public int nodeIn(String role, int group) {
        return ids.inRun(group, parts[group].nodeIn(role));
    }

    @Override
    public @Nullable String leaderRole() {
        return leaderRole;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return parts[0].interests();
    }

    @Override
    public boolean isDeferrable() {
        return parts[0].isDeferrable();
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (node != NO_NODE) {
            parts[ids.groupOf(node)].observe(timeNanos, ids.within(node), event);
            return;
        }
        for (Roles part : parts) {
            part.observe(timeNanos, node, event);
        }
    }
}
