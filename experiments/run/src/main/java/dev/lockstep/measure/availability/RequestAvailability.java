package dev.lockstep.measure.availability;

import com.google.common.primitives.Longs;
import dev.lockstep.measure.ClientCrashes;
import dev.lockstep.measure.ClientMeasure;
import dev.lockstep.measure.Deadline;
import dev.lockstep.measure.OperationSummary;
import dev.lockstep.measure.OperationTracker;
import dev.lockstep.measure.window.ObservedPeriod;
import dev.lockstep.measure.window.Startup;
import dev.lockstep.measure.window.WindowBounds;
import dev.lockstep.protocol.Measure;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The fraction of requests that succeed within the {@link Deadline}: overall, by kind of operation and by client. */
final class RequestAvailability implements OperationTracker.Listener {

    private static final int READS = Availability.KINDS.size();
    private static final int WRITES = READS + 1;

    private final int groups;
    private final Deadline deadline;
    private final Deadline overdueAfter;
    private final ThinkTimes thinkTimes;
    private final WindowBounds bounds;
    private final Startup startup;
    private final Waits waits;
    private final long measuredFromNanos;
    private final ObservedPeriod period;
    private final OperationTracker tracker;
    private final Tallies counted;

    /** The start-up failures of each group that has not served a request yet. They count only if it never does. */
    private final Map<Integer, Tallies> provisional = new TreeMap<>();

    private final ClientCrashes crashes = new ClientCrashes();

    /** The requests from before the window. Like their latency, they count only if it stays empty. */
    private final Tallies early;

    /** When each group first failed a request after its start-up, or NEVER. */
    private final long[] firstFailureNanos;

    private boolean hasRequestInWindow;

    RequestAvailability(
            ClientMeasure source,
            Waits waits,
            WaitLimits limits,
            Deadline deadline,
            ThinkTimes thinkTimes,
            ObservedPeriod period) {
        this.tracker = source.tracker();
        this.groups = tracker.groups();
        this.deadline = deadline;
        this.overdueAfter = limits.overdueAfter();
        this.thinkTimes = thinkTimes;
        this.bounds = source.bounds();
        this.startup = bounds.startup();
        this.measuredFromNanos = source.fromNanos();
        this.period = period;
        this.counted = new Tallies(source.cluster().clients());
        this.early = new Tallies(source.cluster().clients());
        this.waits = waits;
        this.firstFailureNanos = new long[groups];
        Arrays.fill(firstFailureNanos, ObservedPeriod.NEVER);
    }

    @Override
    public void invoked(long timeNanos, int client, long operationId, boolean isReadOnly) {
        hasRequestInWindow = hasRequestInWindow || bounds.contains(timeNanos);
    }

    @Override
    public void ended(long timeNanos, int client, OperationSummary operation) {
        if (isExcused(operation, timeNanos, measuredFromNanos)) {
            return;
        }
        int group = client % groups;
        boolean isServed = operation.isSuccess() && deadline.isMet(operation.startNanos, timeNanos);
        if (isServed || period.isFixed() || !isExcused(operation, timeNanos, startupEndNanos(group))) {
            if (isFailure(operation)) {
                firstFailureNanos[group] = Math.min(firstFailureNanos[group], timeNanos);
            }
            boolean isEarly = !isFailure(operation) && isEarly(group, operation, timeNanos);
            count(isEarly ? early : counted, client, operation, isServed, timeNanos);
        } else if (!startup.hasServed(group)) {
            Tallies ofGroup = provisional.get(group);
            if (ofGroup == null) {
                ofGroup = new Tallies(counted.byClient.length / groups + 1);
                provisional.put(group, ofGroup);
            }
            count(ofGroup, client / groups, operation, false, timeNanos);
        }
    }

    @Override
    public void crashed(long timeNanos, int client) {
        crashes.add(timeNanos, client);
    }

    /**
     * Returns whether a request from the start-up or warm-up completed within one deadline of the end of that period.
     */
    private boolean isExcused(OperationSummary operation, long endNanos, long periodEndNanos) {
        return operation.startNanos < periodEndNanos && deadline.isMet(periodEndNanos, endNanos);
    }

    /**
     * Until the window opens, a request can be late in a healthy cluster: its client finds the leader, and its connections are in
     * slow start. The timely ones are omitted with the late ones, because they alone would raise the fraction.
     */
    private boolean isEarly(int group, OperationSummary operation, long endNanos) {
        long openingNanos = bounds.openingNanos();
        return !period.isFixed()
                && operation.startNanos < openingNanos
                && overdueAfter.isMet(openingNanos, endNanos)
                && endNanos <= healthyUntilNanos(group);
    }

    /** Slow start can outlast a client's timeout, so a request that is abandoned in it is only late. */
    private boolean isFailure(OperationSummary operation) {
        return operation.status == OperationSummary.Status.ABANDONED
                ? !bounds.isInSlowStart(operation.startNanos)
                : !operation.isSuccess();
    }

    private long healthyUntilNanos(int group) {
        return Longs.min(bounds.firstDisturbanceNanos(), waits.firstInterruptionNanos(group), firstFailureNanos[group]);
    }

    private void count(Tallies tallies, int index, OperationSummary operation, boolean isServed, long endNanos) {
        long startNanos = operation.startNanos;
        long thinkNanos = thinkTimes.nanosAt(startNanos);
        // an earlier request of a closed loop represents those that it displaces from the period
        boolean isBefore = startNanos < period.fromNanos()
                && (thinkNanos == ThinkTimes.OPEN_LOOP || deadline.isMet(period.fromNanos(), endNanos));
        if (isBefore || startNanos >= period.untilNanos()) {
            return;
        }
        long nanos = isServed
                ? endNanos - startNanos
                : Math.max(0, period.overlapNanos(countedFromNanos(operation), endNanos));
        tallies.byClient[index].add(isServed, nanos, thinkNanos);
        tallies.byKind[operation.isReadOnly ? READS : WRITES].add(isServed, nanos, thinkNanos);
        int kind = Availability.KINDS.indexOf(operation.kind);
        if (kind >= 0) {
            tallies.byKind[kind].add(isServed, nanos, thinkNanos);
        }
    }

    private long countedFromNanos(OperationSummary operation) {
        int group = operation.invoker % groups;
        long startupEndNanos = period.isFixed() || !startup.hasServed(group) ? 0 : startupEndNanos(group);
        return Math.max(operation.startNanos, Math.max(measuredFromNanos, startupEndNanos));
    }

    /** Returns when a group's start-up stops excusing its requests: at its end, or if the window opens during it. */
    private long startupEndNanos(int group) {
        return Math.min(startup.firstSuccessNanos(group), bounds.settledNanos());
    }

    /** Reports the fractions as of {@code endNanos}. The run may continue afterwards. */
    void report(long endNanos, Measure.Report report) {
        Tallies all = new Tallies(counted.byClient.length);
        all.include(counted, 0, 1);
        provisional.forEach((group, tallies) -> {
            if (!startup.hasServed(group)) {
                all.include(tallies, group, groups);
            }
        });
        Tallies earlyOverdue = new Tallies(counted.byClient.length);
        report.put(Availability.OVERDUE, countOverdue(all, earlyOverdue, endNanos));
        if (!hasRequestInWindow || all.overall().isEmpty()) {
            all.include(early, 0, 1);
            all.include(earlyOverdue, 0, 1);
        }
        RequestTally overall = all.overall();
        if (overall.isEmpty() && !period.equals(ObservedPeriod.WHOLE_RUN)) {
            return;
        }
        report.put(Availability.FRACTION, overall.fraction(overall));
        List<String> names = new ArrayList<>(
                Availability.KINDS.stream().map(Availability::ofKind).toList());
        names.addAll(List.of(Availability.READS, Availability.WRITES));
        for (int kind = 0; kind < names.size(); kind++) {
            report.putIf(!all.byKind[kind].isEmpty(), names.get(kind), all.byKind[kind].fraction(overall));
        }
        report.put(
                Availability.WORST_CLIENT,
                Arrays.stream(all.byClient)
                        .filter(client -> !client.isEmpty())
                        .mapToDouble(client -> client.fraction(overall))
                        .min()
                        .orElse(0));
    }

    /** Counts the pending requests that were overdue at the end of the run, or when their client crashed. */
    private long countOverdue(Tallies tallies, Tallies ofEarly, long endNanos) {
        long[] overdue = {0};
        tracker.forEachPending(operation -> {
            int client = operation.invoker;
            long untilNanos = crashes.awaitedUntilNanos(operation, endNanos);
            if (!deadline.isMet(countedFromNanos(operation), untilNanos)) {
                boolean isEarly = isEarly(client % groups, operation, endNanos);
                count(isEarly ? ofEarly : tallies, client, operation, false, untilNanos);
                // like the other counts of operations, this one excludes the warm-up
                overdue[0] += operation.startNanos >= measuredFromNanos ? 1 : 0;
            }
        });
        return overdue[0];
    }

    private static final class Tallies {

        /** The {@link Availability#KINDS}, then all reads, then all writes. */
        final RequestTally[] byKind = new RequestTally[WRITES + 1];

        final RequestTally[] byClient;

        Tallies(int clients) {
            byClient = new RequestTally[clients];
            Arrays.setAll(byKind, kind -> new RequestTally());
            Arrays.setAll(byClient, client -> new RequestTally());
        }

        RequestTally overall() {
            return new RequestTally().include(byKind[READS]).include(byKind[WRITES]);
        }

        /** Adds {@code other}, mapping its client {@code i} to client {@code first + i * stride}. */
        void include(Tallies other, int first, int stride) {
            for (int kind = 0; kind < byKind.length; kind++) {
                byKind[kind].include(other.byKind[kind]);
            }
            for (int client = first; client < byClient.length; client += stride) {
                byClient[client].include(other.byClient[client / stride]);
            }
        }
    }
}
