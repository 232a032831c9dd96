package dev.lockstep.scenario;

import dev.lockstep.node.Internal;
import dev.lockstep.realtime.ThreadUse;
import org.jspecify.annotations.Nullable;

/**
 * What a replica on real threads used during the measurement while it had one role.
 *
 * @param operations the part of the run's successful operations that ended in that time
 * @param heapBytes what it retained at the end; null unless it then had this role, and its heap was measured
 */
@Internal
public record RoleUse(
        int node,
        String role,
        double seconds,
        double operations,
        ThreadUse use,
        @Nullable Long heapBytes) {}
