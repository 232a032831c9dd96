package dev.lockstep.measure.availability;

import static dev.lockstep.measure.availability.Waiter.NONE;
import static dev.lockstep.measure.window.ObservedPeriod.NEVER;

import dev.lockstep.measure.ClientMeasure;
import dev.lockstep.measure.OperationSummary;
import dev.lockstep.measure.OperationTracker;
import dev.lockstep.measure.window.ObservedPeriod;
import dev.lockstep.measure.window.Startup;
import dev.lockstep.measure.window.WindowBounds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tracks the {@link Waiter waits} of each client, of each group and of its writes, and finds the interruptions among them. */
final class Waits implements OperationTracker.Listener {

    private final WaitLimits limits;
    private final Disturbances disturbances;
    private final WindowBounds bounds;
    private final ObservedPeriod period;
    private final long warmUpNanos;
    private final Group[] groups;
    private final Client[] clients;
    private final List<Interruption> interruptions = new ArrayList<>();
    private final LongestWait longestOfClient = new LongestWait();
    private final LongestWait longestForWrite = new LongestWait();
    private long nowNanos;

    Waits(ClientMeasure source, WaitLimits limits, Disturbances disturbances, ObservedPeriod period) {
        this.limits = limits;
        this.disturbances = disturbances;
        this.bounds = source.bounds();
        this.period = period;
        this.warmUpNanos = source.fromNanos();
        this.groups = new Group[source.tracker().groups()];
        this.clients = new Client[source.cluster().clients()];
        Arrays.setAll(groups, Group::new);
        Arrays.setAll(clients, client -> new Client(groups[client % groups.length]));
    }

    @Override
    public void invoked(long timeNanos, int index, long operationId, boolean isReadOnly) {
        advanceTo(timeNanos);
        Client client = clients[index];
        client.invoked(nowNanos, operationId);
        client.group.invokedBy(client, operationId);
        if (!isReadOnly) {
            client.group.writes.invokedBy(client, operationId);
            client.group.writes.outages.writeInvoked();
        }
    }

    @Override
    public void ended(long timeNanos, int index, OperationSummary operation) {
        advanceTo(timeNanos);
        Client client = clients[index];
        // the start-up makes no request late
        long fromNanos = Math.max(operation.startNanos, bounds.startup().firstSuccessNanos(client.group.index));
        boolean isServed = operation.isSuccess() && timeNanos - fromNanos <= limits.limitNanos();
        if (isServed) {
            client.served(nowNanos, operation.id, operation.startNanos);
        } else {
            client.failed(nowNanos, operation.id, operation.isSuccess());
        }
        client.group.ended(client, operation, isServed);
        if (!operation.isReadOnly) {
            Writes writes = client.group.writes;
            writes.firstSuccessNanos = Math.min(writes.firstSuccessNanos, operation.isSuccess() ? nowNanos : NEVER);
            writes.ended(client, operation, isServed);
        }
        if (isServed) {
            client.group.writes.outages.served(nowNanos, operation.isReadOnly);
        }
    }

    @Override
    public void crashed(long timeNanos, int index) {
        advanceTo(timeNanos);
        Client client = clients[index];
        client.unfinished(
                nowNanos, client.newestPendingId != NONE, (from, until, never) -> client.waited(from, until, until));
        client.forget();
        client.group.crashed(client);
    }

    /** On real threads, events of different clients can arrive slightly out of order. */
    private void advanceTo(long timeNanos) {
        nowNanos = Math.max(nowNanos, timeNanos);
    }

    /** Returns the time of the last event of any client. */
    long nowNanos() {
        return nowNanos;
    }

    /** Returns the interruptions of all groups in a run that ended at {@code endNanos}, sorted by start time. */
    List<Interruption> interruptions(long endNanos) {
        List<Interruption> all = new ArrayList<>(interruptions);
        for (Group group : groups) {
            group.unfinished(
                    endNanos,
                    group.newestPendingAtAnyClient() != NONE,
                    (from, until, resumed) -> group.addIfInterruption(from, until, resumed, all));
        }
        all.sort(Comparator.comparingLong(Interruption::fromNanos));
        return all;
    }

    /** Returns when the wait began that became a group's first interruption, which may be in progress, or NEVER. */
    long firstInterruptionNanos(int index) {
        Group group = groups[index];
        boolean isDown = group.waitingSinceNanos != NONE && group.counts(group.waitingSinceNanos, nowNanos);
        return Math.min(group.firstInterruptionNanos, isDown ? group.waitingSinceNanos : NEVER);
    }

    /** Returns whether the run ended too soon after a fault that may have stopped a group: it waits, and has served no later request. */
    boolean isLastFaultUndecided(long endNanos) {
        long faultNanos = disturbances.lastFaultBefore(endNanos);
        return period.untilNanos() >= endNanos
                && Arrays.stream(groups)
                        .anyMatch(group -> group.servedRequestNanos < faultNanos
                                && group.isUnservedAfter(faultNanos)
                                && disturbances.mayHaveStopped(group.index, group.servedRequestNanos));
    }

    /** Returns whether a client's wait is long enough for an interruption of its group, and so is more than a request in flight. */
    boolean isOverdue(int client, long fromNanos, long untilNanos) {
        return clients[client].group.isInterruption(fromNanos, untilNanos);
    }

    LongestWait longestOfClient(long endNanos) {
        LongestWait longest = longestOfClient.copy();
        boolean isUndecided = isLastFaultUndecided(endNanos);
        for (Client client : clients) {
            client.unfinished(endNanos, client.newestPendingId != NONE, (from, until, resumed) -> {
                // service has resumed for a client that gave up if its group has served a later request
                boolean isOpen = resumed == NEVER && client.group.servedRequestNanos < until;
                client.group.addTo(longest, from, until, isOpen, isUndecided);
            });
        }
        return longest;
    }

    LongestWait longestForWrite(long endNanos) {
        LongestWait longest = longestForWrite.copy();
        boolean isUndecided = isLastFaultUndecided(endNanos);
        for (Group group : groups) {
            group.writes.unfinished(
                    endNanos,
                    group.writes.newestPendingId != NONE,
                    (from, until, resumed) -> group.addTo(
                            longest, group.writes.afterStartup(from), until, resumed == NEVER, isUndecided));
        }
        return longest;
    }

    LongestWait longestWriteOutage(long endNanos) {
        LongestWait longest = new LongestWait();
        List<Interruption> ofAllRequests = interruptions(endNanos);
        for (Group group : groups) {
            Writes writes = group.writes;
            List<Interruption> unfinished = new ArrayList<>();
            writes.unfinished(
                    endNanos,
                    writes.newestPendingId != NONE,
                    (from, until, resumed) ->
                            writes.asOutage(from, until, resumed).ifPresent(unfinished::add));
            writes.outages.addTo(longest, unfinished, ofAllRequests);
        }
        return longest;
    }

    private final class Client extends Waiter {

        final Group group;

        Client(Group group) {
            this.group = group;
        }

        @Override
        void waited(long fromNanos, long untilNanos, long resumedNanos) {
            group.addTo(longestOfClient, fromNanos, untilNanos, false, false);
        }
    }

    /**
     * The wait of several clients. A client is ignored from when another's newer request is served until it is served itself.
     * Otherwise, while one client is isolated, every gap between the requests of the others would be a wait.
     */
    private abstract class SharedWaiter extends Waiter {

        /** The client of the newest pending request. */
        @Nullable
        Client newest;

        /** The client of the newest served request, unless it has crashed since. */
        @Nullable
        Client overtaking;

        final void invokedBy(Client client, long id) {
            if (!isOvertaken(client)) {
                invoked(nowNanos, id);
                newest = client;
            }
        }

        final void ended(Client client, OperationSummary operation, boolean isServed) {
            if (!isServed) {
                failed(nowNanos, operation.id, operation.isSuccess());
                return;
            }
            overtaking = operation.id > newestServedId ? client : overtaking;
            served(nowNanos, operation.id, operation.startNanos);
            if (newest != null && isOvertaken(newest)) {
                forget();
            }
        }

        final boolean isOvertaken(Client client) {
            return overtaking != null
                    && client.waitingSinceNanos != NONE
                    && client.waitingSinceNanos < servedRequestNanos;
        }
    }

    private final class Group extends SharedWaiter {

        final int index;
        final Writes writes = new Writes(this);
        long ordinaryWaits;
        long longestOrdinaryNanos;
        long firstInterruptionNanos = NEVER;

        Group(int index) {
            this.index = index;
        }

        @Override
        void waited(long fromNanos, long untilNanos, long resumedNanos) {
            if (addIfInterruption(fromNanos, untilNanos, resumedNanos, interruptions)) {
                firstInterruptionNanos = Math.min(firstInterruptionNanos, fromNanos);
            }
            if (measured(fromNanos) == fromNanos && !isInterruption(fromNanos, untilNanos)) {
                ordinaryWaits++;
                longestOrdinaryNanos = Math.max(longestOrdinaryNanos, untilNanos - fromNanos);
            }
        }

        /** The threshold applies from a fault or a change of leader until a request that was made since then is served. */
        boolean isInterruption(long fromNanos, long untilNanos) {
            long nanos = untilNanos - fromNanos;
            if (nanos <= WaitLimits.MIN_THRESHOLD_NANOS) {
                return false;
            }
            boolean hadFault = disturbances.lastFaultBefore(untilNanos) > servedRequestNanos;
            boolean hasNewLeader = disturbances.leaderChangedBetween(index, servedRequestNanos, untilNanos);
            // a fault with a change of leader counts even if the wait is shorter than a distant client's usual one
            return (hadFault && hasNewLeader)
                    || nanos
                            > (hadFault || hasNewLeader
                                    ? limits.thresholdUnderLoad(ordinaryWaits, longestOrdinaryNanos)
                                    : limits.limitNanos());
        }

        boolean counts(long fromNanos, long untilNanos) {
            return isInterruption(fromNanos, untilNanos) && measured(fromNanos) < untilNanos;
        }

        boolean addIfInterruption(long fromNanos, long untilNanos, long resumedNanos, List<Interruption> all) {
            boolean counts = counts(fromNanos, untilNanos);
            if (counts) {
                all.add(new Interruption(index, measured(fromNanos), untilNanos, resumedNanos));
            }
            return counts;
        }

        void addTo(LongestWait longest, long fromNanos, long untilNanos, boolean isOpen, boolean isUndecided) {
            boolean isCutOff = isOpen || period.endsDuring(fromNanos, untilNanos);
            longest.add(
                    period.overlapNanos(measured(fromNanos), untilNanos),
                    isCutOff && (isUndecided || isInterruption(fromNanos, untilNanos)));
        }

        /** Clamps a time to the end of the warm-up and of the start-up. All the waiting of a group that never serves counts. */
        long measured(long timeNanos) {
            boolean hasStartup = !period.isFixed() && bounds.startup().hasServed(index);
            boolean isEarly = hasStartup && timeNanos < bounds.settledNanos();
            return Math.max(timeNanos, Math.max(warmUpNanos, isEarly ? excusedUntilNanos() : 0));
        }

        /**
         * A fault ends the start-up, which would otherwise hide up to one deadline of its outage. One from before the first request
         * does so only if it did harm. Otherwise a replica that is down from the start would turn the first election into downtime.
         */
        private long excusedUntilNanos() {
            if (disturbances.firstFaultFrom(0) >= bounds.settledNanos()) {
                return bounds.settledNanos(); // the usual case, which allocates nothing
            }
            Startup startup = bounds.startup();
            long servedNanos = startup.firstSuccessNanos(index);
            boolean isHarmed = bounds.settledNanos() < servedNanos
                    || disturbances.leaderChangedBetween(index, disturbances.firstFaultFrom(0), servedNanos);
            return Math.min(
                    bounds.settledNanos(), disturbances.firstFaultFrom(isHarmed ? 0 : startup.firstInvokedNanos()));
        }

        /** The requests of a crashed client stop counting, and those of the clients that it overtook count again. */
        void crashed(Client client) {
            if (writes.newest == client && writes.newestPendingId != NONE) {
                writes.failed(nowNanos, writes.newestPendingId, false);
            }
            writes.overtaking = writes.overtaking == client ? null : writes.overtaking;
            overtaking = overtaking == client ? null : overtaking;
            if (newestPendingId != NONE) {
                failed(nowNanos, newestPendingId, false);
            }
            long id = newestPendingAtAnyClient();
            if (id != NONE) {
                invoked(nowNanos, id);
            }
        }

        long newestPendingAtAnyClient() {
            long newestId = NONE;
            for (int client = index; client < clients.length; client += groups.length) {
                if (!isOvertaken(clients[client])) {
                    newestId = Math.max(newestId, clients[client].newestPendingId);
                }
            }
            return newestId > newestServedId || overtaking == null ? newestId : NONE;
        }
    }

    /** The waits of a group for a write. Reads may be served before the first election, so writes have their own start-up. */
    private final class Writes extends SharedWaiter {

        final Group group;
        final WriteOutages outages = new WriteOutages(limits, period);
        long firstSuccessNanos = NEVER;

        Writes(Group group) {
            this.group = group;
        }

        @Override
        void waited(long fromNanos, long untilNanos, long resumedNanos) {
            group.addTo(longestForWrite, afterStartup(fromNanos), untilNanos, false, false);
            if (untilNanos - fromNanos > limits.thresholdNanos()) {
                asOutage(fromNanos, untilNanos, resumedNanos).ifPresent(outages::add);
            }
        }

        Optional<Interruption> asOutage(long fromNanos, long untilNanos, long resumedNanos) {
            long measuredNanos = group.measured(afterStartup(fromNanos));
            return outages.qualifies(
                            measuredNanos, untilNanos, disturbances.lastFaultBefore(untilNanos) > servedRequestNanos)
                    ? Optional.of(new Interruption(group.index, measuredNanos, untilNanos, resumedNanos))
                    : Optional.empty();
        }

        /** Clamps a time before the window to the first successful write, or to an earlier disturbance. */
        long afterStartup(long timeNanos) {
            return firstSuccessNanos != NEVER && !period.isFixed() && timeNanos < bounds.settledNanos()
                    ? Math.max(timeNanos, Math.min(firstSuccessNanos, bounds.firstDisturbanceNanos()))
                    : timeNanos;
        }
    }
}
