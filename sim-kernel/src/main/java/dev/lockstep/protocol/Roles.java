package dev.lockstep.protocol;

import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which node currently has which role, so that faults can target a role such as {@code leader} and reports can
 * name the affected node. Crashes are observed as {@link dev.lockstep.host.NodeLifecycle} events; a node that is down
 * has no role.
 */
public interface Roles extends Observer {

    /** The tracker for a protocol without roles. */
    Roles NONE = new Roles() {
        @Override
        public List<String> names() {
            return List.of();
        }

        @Override
        public int nodeIn(String role) {
            throw new IllegalArgumentException("role=" + role + " is unknown: this protocol has no roles");
        }

        @Override
        public List<Class<? extends ProtocolEvent>> interests() {
            return List.of();
        }

        @Override
        public boolean isDeferrable() {
            return true;
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {}
    };

    /** Returns the names of the protocol's roles. */
    List<String> names();

    /**
     * Returns the node that currently has the role, or -1 if there is none. If several nodes claim the role, returns
     * the most recent claimant.
     *
     * @throws IllegalArgumentException if there is no such role
     */
    int nodeIn(String role);

    /**
     * Returns the role that {@code leader} denotes in faults and tests, or null if the protocol has no leader. The
     * default is {@code leader} or {@code primary} if such a role exists, and otherwise the first of {@link #names}.
     */
    default @Nullable String leaderRole() {
        List<String> names = names();
        for (String usual : List.of("leader", "primary")) {
            if (names.contains(usual)) {
                return usual;
            }
        }
        return names.isEmpty() ? null : names.get(0);
    }
}
