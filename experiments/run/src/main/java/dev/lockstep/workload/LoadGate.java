package dev.lockstep.workload;

import static dev.lockstep.node.TimeUnits.ONE_SECOND_NANOS;

import dev.lockstep.host.Host;
import dev.lockstep.host.HostAction;
import dev.lockstep.protocol.ClientEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;

/**
 * Holds a load until the cluster serves, as a benchmark tool waits for a health check, so that no backlog forms. Each group gets one
 * request at a time until its first success. That request may be lost, so another follows after a second without a response.
 */
final class LoadGate {

    /** Admits every request. */
    static final LoadGate OPEN = new LoadGate(0, 0, first -> first);

    private static final long NONE = -1;

    private final Group[] groups;
    private final long earliestNanos;
    private final LongUnaryOperator releaseNanos;

    /**
     * Creates a closed gate.
     *
     * @param earliestNanos the time before which no request is admitted
     * @param releaseNanos maps the time of a group's first request to the time at which its load starts even without a success
     */
    LoadGate(int groups, long earliestNanos, LongUnaryOperator releaseNanos) {
        this.earliestNanos = earliestNanos;
        this.releaseNanos = releaseNanos;
        this.groups = new Group[groups];
        Arrays.setAll(this.groups, group -> new Group());
    }

    /** Returns whether the group of a client has served a request. */
    boolean isOpen(int client) {
        return groups.length == 0 || groups[client % groups.length].isOpen;
    }

    /** Returns whether a client may invoke the operation with this id now, although its group has not served any. */
    boolean admits(Host host, int client, long operationId) {
        return groups[client % groups.length].admits(host.nowNanos(), operationId);
    }

    /** Passes the time at which an invocation that was not admitted should be tried again to {@code retry}. */
    void defer(Host host, int client, LongConsumer retry) {
        Group group = groups[client % groups.length];
        if (group.deferred.isEmpty()) {
            host.schedule(
                    Math.max(earliestNanos, Math.min(group.nextProbeNanos, releaseNanos.applyAsLong(group.firstNanos))),
                    group);
        }
        group.deferred.add(retry);
    }

    void observe(long timeNanos, int client, ClientEvent event) {
        if (isOpen(client)) {
            return;
        }
        Group group = groups[client % groups.length];
        if (event instanceof ClientEvent.Succeeded) {
            group.isOpen = true;
            group.resume(timeNanos);
        } else if (event.operationId() == group.probeId && !(event instanceof ClientEvent.Invoked)) {
            group.nextProbeNanos = timeNanos;
        }
    }

    /** Groups share no state, so they may run on different threads. */
    private final class Group implements HostAction {

        final List<LongConsumer> deferred = new ArrayList<>();
        boolean isOpen;
        long firstNanos;
        long probeId = NONE;
        long nextProbeNanos;

        boolean admits(long nowNanos, long operationId) {
            if (nowNanos < earliestNanos) {
                return false;
            } else if (probeId == NONE) {
                firstNanos = nowNanos;
            } else if (nowNanos < Math.min(nextProbeNanos, releaseNanos.applyAsLong(firstNanos))) {
                return false;
            }
            probeId = operationId;
            nextProbeNanos = nowNanos + ONE_SECOND_NANOS;
            return true;
        }

        void resume(long atNanos) {
            if (!deferred.isEmpty()) {
                deferred.forEach(retry -> retry.accept(atNanos));
                deferred.clear();
            }
        }

        @Override
        public void run(Host host) {
            resume(host.nowNanos());
        }

        @Override
        public String describe() {
            return "retry of the load that waits for the cluster";
        }
    }
}
