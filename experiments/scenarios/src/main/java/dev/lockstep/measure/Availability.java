package dev.lockstep.measure;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import com.google.common.base.CaseFormat;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.fault.FaultType;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.DurationSpread;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Measure;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Client-observed availability, for any protocol and host. The definitions are in {@code docs/reference/availability.md}.
 * {@link RequestAvailability} counts the requests, and this class tracks the {@link Waiter waits} of clients and
 * groups. An <em>outage</em> is a wait of a group that exceeds the {@link OutageThreshold}.
 */
@Internal
public final class Availability implements Measure {

    /** The fraction of requests that succeeded within the deadline. */
    public static final String FRACTION = "availability";

    /** The availability of read-only requests. */
    public static final String READS = "readAvailability";

    /** The availability of all other requests. */
    public static final String WRITES = "writeAvailability";

    /** The lowest availability of any client. */
    public static final String WORST_CLIENT = "worstClientAvailability";

    /** The kinds of operation that have {@link #ofKind their own metric}. */
    public static final List<String> KINDS = List.of("get", "put", "append", "compare-and-set", "delete");

    /** The longest wait of any client. */
    public static final String LONGEST_UNSERVED = "longestUnservedSeconds";

    /** The longest wait of any group for a successful write. */
    public static final String LONGEST_WITHOUT_WRITE = "longestWithoutWriteSeconds";

    /** The longest {@link Startup} of any group. */
    public static final String STARTUP = "startupSeconds";

    /** The {@link Deadline}. */
    public static final String DEADLINE = "deadlineSeconds";

    /** The number of requests that were still pending at the end and had missed the deadline. */
    public static final String OVERDUE = "operationsOverdue";

    /** The total outage duration of the worst group. */
    public static final String DOWNTIME = "downtimeSeconds";

    /** The duration of the longest outage of any group. */
    public static final String LONGEST = "longestDowntimeSeconds";

    /** The number of outages across all groups. */
    public static final String OUTAGES = "outages";

    /** The number of outages if repeated interruptions with one cause count separately, as they do in all durations. */
    public static final String INTERRUPTIONS = "interruptions";

    /** The longest wait that counts as ordinary latency. */
    public static final String THRESHOLD = "outageThresholdSeconds";

    /** The timestamp of an event that did not occur in the run. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final long NONE = Waiter.NONE;

    /** The threshold is final only at the end. To bound memory, longer lists of waits are filtered by its current value. */
    private static final int MAX_UNFILTERED_WAITS = 16_384;

    private static final int LONGS_PER_WAIT = 6;

    private final long measuredFromNanos;
    private final OutageThreshold threshold;
    private final Group[] groups;
    private final Client[] clients;
    private final Deadline deadline;
    private final Startup startup;
    private final OutageCounter counter = new OutageCounter();
    private final RequestAvailability requests;
    private final ObservedPeriod period;
    private final OutageCauses causes;
    private final LongestWait longestUnserved;
    private final LongestWait longestWithoutWrite;

    /** Finished waits that may be outages, flattened into the components of {@link Outage} and a backlog flag. */
    private long[] waits = new long[16 * LONGS_PER_WAIT];

    private int used;
    private long lastEventNanos;
    private long lastFaultNanos = NONE;

    /** The latest invocation of an operation that has succeeded. */
    private long lastServedRequestNanos = NONE;

    /**
     * One outage of one group.
     *
     * @param resumedNanos the time of the group's next success, or {@link #NEVER}; later than {@code untilNanos} if the
     *     clients went idle
     * @param servedNanos the time of the previous success, or -1
     */
    public record Outage(int group, long fromNanos, long untilNanos, long resumedNanos, long servedNanos) {

        /** Returns the duration of the outage. */
        public long nanos() {
            return untilNanos - fromNanos;
        }
    }

    /**
     * Creates the observer for one run.
     *
     * @param source observes the operations, and determines the groups and the end of the warm-up
     * @param regionOf maps the node id of a client to its region
     * @param deadline the latency within which a request must succeed
     */
    public Availability(
            ClientMeasure source,
            IntFunction<String> regionOf,
            Workload workload,
            Duration deadline,
            ObservedPeriod period,
            OutageCauses causes) {
        Cluster cluster = source.cluster();
        OperationTracker tracker = source.tracker();
        int groupCount = tracker.groups();
        this.period = period;
        this.causes = causes;
        this.longestUnserved = new LongestWait(period);
        this.longestWithoutWrite = new LongestWait(period);
        this.measuredFromNanos = source.fromNanos();
        this.deadline = Deadline.of(deadline);
        this.threshold = new OutageThreshold(cluster, groupCount, regionOf);
        this.startup = source.bounds().startup();
        this.requests = new RequestAvailability(
                cluster.clients(),
                tracker,
                this.deadline,
                new ThinkTimes(workload),
                startup,
                measuredFromNanos,
                period);
        this.groups = new Group[groupCount];
        this.clients = new Client[cluster.clients()];
        Arrays.setAll(groups, Group::new);
        Arrays.setAll(clients, client -> new Client(groups[client % groupCount]));
        tracker.addListener(new Recorder());
    }

    /**
     * Returns the name of the availability metric for one of the {@link #KINDS}, such as
     * {@code compareAndSetAvailability}.
     */
    public static String ofKind(String kind) {
        return CaseFormat.LOWER_HYPHEN.to(CaseFormat.LOWER_CAMEL, kind + "-availability");
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(FaultEvent.Began.class);
    }

    @Override
    public boolean isDeferrable() {
        return true;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof FaultEvent.Began began
                && FaultType.of(began.fault()).scope() != FaultType.Scope.PLAN) {
            lastFaultNanos = timeNanos;
            counter.faultBegan(timeNanos);
        }
    }

    /** Returns the ordinary latency from which the outage threshold is derived. */
    public long ordinaryLatencyNanos() {
        return threshold.nanos() / OutageThreshold.FACTOR;
    }

    /** Returns the longest wait that counts as ordinary latency. */
    public long thresholdNanos() {
        return threshold.nanos();
    }

    public ObservedPeriod period() {
        return period;
    }

    public OutageCauses causes() {
        return causes;
    }

    /** Returns whether the run ended before service resumed after an outage that is not a background delay. */
    public boolean isOpen(Outage outage) {
        return outage.resumedNanos == NEVER && mayLast(outage);
    }

    /** Returns whether an outage that overlaps the observed period may extend beyond it. */
    public boolean isTruncated(Outage outage) {
        return isOpen(outage) || (period.endsDuring(outage) && mayLast(outage));
    }

    private boolean mayLast(Outage wait) {
        return !startup.hasServed(wait.group) || causes.mayLast(wait, threshold.recentNanos());
    }

    /** Returns whether requests have waited since the last fault began, and none that followed it has succeeded. */
    public boolean isLastFaultUndecided(long endNanos) {
        return lastFaultNanos > lastServedRequestNanos
                && lastFaultNanos < endNanos
                && period.untilNanos() >= endNanos
                && Arrays.stream(groups).anyMatch(group -> group.isUnservedAfter(lastFaultNanos));
    }

    /** Returns a test of whether an unfinished wait of any length is more than a request in flight or a background delay. */
    Predicate<Outage> openWaits(long endNanos) {
        boolean isUndecided = isLastFaultUndecided(endNanos);
        long thresholdNanos = threshold.nanos();
        return wait -> isUndecided || (wait.resumedNanos == NEVER && wait.nanos() > thresholdNanos && mayLast(wait));
    }

    int groupOf(int client) {
        return clients[client].group.index;
    }

    /** Returns the outages of all groups in a whole run that ended at {@code endNanos}, sorted by start time. */
    public List<Outage> outages(long endNanos) {
        dropOrdinaryWaits();
        List<Outage> all = new ArrayList<>();
        for (int i = 0; i < used; i += LONGS_PER_WAIT) {
            all.add(new Outage((int) waits[i], waits[i + 1], waits[i + 2], waits[i + 3], waits[i + 4]));
        }
        long plainNanos = threshold.nanos();
        long backlogNanos = threshold.backlogNanos();
        for (Group group : groups) {
            long thresholdNanos = group.hasBacklog() ? backlogNanos : plainNanos;
            group.unfinished(endNanos, group.newestPendingAtAnyClient() != NONE, (from, until, resumed) -> {
                if (until - group.measured(from) > thresholdNanos) {
                    all.add(new Outage(group.index, group.measured(from), until, resumed, group.lastSuccessNanos));
                }
            });
        }
        all.sort(Comparator.comparingLong(Outage::fromNanos));
        return all;
    }

    @Override
    public void report(long endNanos, Report report) {
        List<Outage> outages = outages(endNanos);
        boolean wasUnderLoad = lastEventNanos >= Math.max(startup.firstInvokedNanos(), measuredFromNanos);
        if ((!wasUnderLoad && outages.isEmpty()) || endNanos < period.fromNanos()) {
            return;
        }
        requests.report(endNanos, report);
        report.put(DEADLINE, deadline.nanos() / NANOS_PER_SECOND);
        startup.longestNanos().ifPresent(nanos -> report.put(STARTUP, nanos / NANOS_PER_SECOND));
        reportWaits(endNanos, report);
        reportOutages(
                outages.stream().filter(outage -> observedNanos(outage) > 0).toList(),
                isLastFaultUndecided(endNanos),
                report);
    }

    private long observedNanos(Outage outage) {
        return period.overlapNanos(outage.fromNanos, outage.untilNanos);
    }

    private void reportWaits(long endNanos, Report report) {
        List<Outage> ofClients = new ArrayList<>();
        Arrays.stream(clients).forEach(client -> client.addUnfinished(endNanos, ofClients));
        List<Outage> ofWrites = new ArrayList<>();
        Arrays.stream(groups).forEach(group -> group.writes.addUnfinished(endNanos, ofWrites));
        Predicate<Outage> isOpen = openWaits(endNanos);
        report.put(LONGEST_UNSERVED, longestUnserved.seconds(ofClients, isOpen).orElse(0.0));
        longestWithoutWrite.seconds(ofWrites, isOpen).ifPresent(seconds -> report.put(LONGEST_WITHOUT_WRITE, seconds));
    }

    private void reportOutages(List<Outage> outages, boolean isUndecided, Report report) {
        long[] downNanos = new long[groups.length];
        DurationSpread spread = new DurationSpread();
        if (isUndecided && outages.stream().noneMatch(this::isOpen)) {
            spread.markOpen(0);
        }
        for (Outage outage : outages) {
            downNanos[outage.group] += observedNanos(outage);
            spread.add(observedNanos(outage));
            if (isTruncated(outage)) {
                spread.markOpen(observedNanos(outage));
            }
        }
        // the total within a window is exact, even if an outage continues after it
        boolean isTotalOpen =
                isUndecided || outages.stream().anyMatch(outage -> isOpen(outage) && !period.endsDuring(outage));
        boolean isLongestOpen = isUndecided || outages.stream().anyMatch(this::isTruncated);
        long longestNanos =
                outages.stream().mapToLong(this::observedNanos).max().orElse(0);
        report.put(
                DOWNTIME,
                LowerBound.when(isTotalOpen, Arrays.stream(downNanos).max().orElseThrow() / NANOS_PER_SECOND));
        report.put(LONGEST, LowerBound.when(isLongestOpen, longestNanos / NANOS_PER_SECOND));
        report.put(INTERRUPTIONS, (long) outages.size());
        report.put(OUTAGES, counter.count(outages, groups.length));
        report.put(THRESHOLD, threshold.nanos() / NANOS_PER_SECOND);
        report.put(DOWNTIME + "P50", spread.censoredPercentileSeconds(50));
        report.put(DOWNTIME + "P95", spread.censoredPercentileSeconds(95));
    }

    private void store(Group group, long fromNanos, long untilNanos, long resumedNanos) {
        if (untilNanos - fromNanos <= OutageThreshold.MIN_NANOS) {
            return;
        }
        if (used == waits.length) {
            makeRoom();
        }
        waits[used++] = group.index;
        waits[used++] = fromNanos;
        waits[used++] = untilNanos;
        waits[used++] = resumedNanos;
        waits[used++] = group.lastSuccessNanos;
        waits[used++] = group.hasBacklog() ? 1 : 0;
    }

    private void makeRoom() {
        if (used >= MAX_UNFILTERED_WAITS * LONGS_PER_WAIT) {
            dropOrdinaryWaits();
        }
        if (2 * used > waits.length) {
            waits = Arrays.copyOf(waits, 2 * waits.length);
        }
    }

    private void dropOrdinaryWaits() {
        long plainNanos = threshold.nanos();
        long backlogNanos = threshold.backlogNanos();
        int retained = 0;
        for (int i = 0; i < used; i += LONGS_PER_WAIT) {
            if (waits[i + 2] - waits[i + 1] > (waits[i + 5] == 1 ? backlogNanos : plainNanos)) {
                System.arraycopy(waits, i, waits, retained, LONGS_PER_WAIT);
                retained += LONGS_PER_WAIT;
            }
        }
        used = retained;
    }

    private final class Recorder implements OperationTracker.Listener {
        @Override
        public void invoked(long timeNanos, int client, long operationId, boolean isReadOnly) {
            advanceTo(timeNanos);
            threshold.invoked(lastEventNanos, client, operationId, isReadOnly);
            clients[client].begin(lastEventNanos, operationId, isReadOnly);
        }

        @Override
        public void ended(long timeNanos, int client, OperationSummary operation) {
            advanceTo(timeNanos);
            threshold.ended(lastEventNanos, client, operation.id, operation.isSuccess());
            clients[client].end(lastEventNanos, operation.id, operation.isSuccess());
            if (!operation.isReadOnly) {
                clients[client].group.writeEnded(lastEventNanos, operation);
            }
            if (operation.isSuccess()) {
                lastServedRequestNanos = Math.max(lastServedRequestNanos, operation.startNanos);
            }
            requests.ended(lastEventNanos, client, operation);
        }

        @Override
        public void crashed(long timeNanos, int client) {
            advanceTo(timeNanos);
            threshold.crashed(client);
            clients[client].crashed(lastEventNanos);
            requests.crashed(lastEventNanos, client);
        }

        /** On real threads, events of different clients can arrive slightly out of order. */
        private void advanceTo(long timeNanos) {
            lastEventNanos = Math.max(lastEventNanos, timeNanos);
        }
    }

    /** Tracks the waits of one client, and forwards its events to its group. */
    private final class Client extends Waiter {

        final Group group;

        Client(Group group) {
            this.group = group;
        }

        void begin(long timeNanos, long id, boolean isReadOnly) {
            invoked(timeNanos, id);
            if (!isLeftBehind()) {
                group.invoked(timeNanos, id);
                group.newestClient = this;
                if (!isReadOnly) {
                    group.writes.invoked(timeNanos, id);
                    group.newestWriter = this;
                }
            }
        }

        void end(long timeNanos, long id, boolean isSuccess) {
            if (isSuccess) {

                succeeded(timeNanos, id);
                group.succeeded(timeNanos, id);
                group.ignoreClientLeftBehind();
            } else {
                failed(timeNanos, id);
                group.failed(timeNanos, id);
            }
        }

        void crashed(long timeNanos) {
            boolean wasAwaited = newestPendingId > group.newestSucceededId;
            unfinished(timeNanos, newestPendingId != NONE, this::waited);
            forget();
            if (group.newestWriter == this) {
                group.writes.failed(timeNanos, group.writes.newestPendingId);
            }
            if (wasAwaited) {
                group.failed(timeNanos, group.newestPendingId);
                group.newestPendingId = group.newestPendingAtAnyClient();
            }
        }

        /**
         * Returns whether the group has served other clients while this one waited beyond the threshold. Its requests
         * are then ignored for the group; otherwise every gap between the other clients' requests would count as an
         * outage.
         */
        boolean isLeftBehind() {
            return waitingSinceNanos != NONE && group.lastSuccessNanos - waitingSinceNanos > threshold.recentNanos();
        }

        @Override
        void waited(long fromNanos, long untilNanos, long resumedNanos) {
            longestUnserved.add(group.index, group.measured(fromNanos), untilNanos, lastSuccessNanos);
            if (lastSuccessNanos != NONE && !startup.isSettling(group.index, fromNanos)) {
                causes.waited(untilNanos - fromNanos);
            }
        }

        /** Service has resumed for a client that gave up, if its group went on serving for longer than it had waited. */
        void addUnfinished(long endNanos, List<Outage> all) {
            unfinished(endNanos, newestPendingId != NONE, (from, until, never) -> {
                long resumed = group.lastSuccessNanos - until > until - from ? group.lastSuccessNanos : never;
                all.add(new Outage(group.index, group.measured(from), until, resumed, lastSuccessNanos));
            });
        }
    }

    private final class Group extends Waiter {

        final int index;
        final WriteWaits writes;

        /** The client of the newest pending operation. */
        @Nullable
        Client newestClient;

        @Nullable
        Client newestWriter;

        Group(int index) {
            this.index = index;
            this.writes = new WriteWaits(index, startup, period, measuredFromNanos, longestWithoutWrite);
        }

        void writeEnded(long timeNanos, OperationSummary write) {
            if (write.isSuccess()) {
                writes.succeeded(timeNanos, write.id);
                if (newestWriter != null && newestWriter.isLeftBehind()) {
                    writes.forget();
                }
            } else {
                writes.failed(timeNanos, write.id);
            }
        }

        @Override
        void waited(long fromNanos, long untilNanos, long resumedNanos) {
            if (period.isFixed() || !startup.isSettling(index, untilNanos)) {
                store(this, measured(fromNanos), untilNanos, resumedNanos);
            }
        }

        /** Clamps a time to the end of the start-up and of the warm-up. */
        long measured(long timeNanos) {
            return Math.max(timeNanos, Math.max(measuredFromNanos, period.isFixed() ? 0 : startup.endNanos(index)));
        }

        void ignoreClientLeftBehind() {
            if (newestClient != null && newestClient.isLeftBehind()) {
                forget();
            }
        }

        /**
         * Returns whether the wait began at a success and operations have queued up since. All groups share one id
         * sequence.
         */
        boolean hasBacklog() {
            return waitingSinceNanos == lastSuccessNanos
                    && (newestPendingId - newestSucceededId) / groups.length >= OutageThreshold.BACKLOG;
        }

        long newestPendingAtAnyClient() {
            long newest = NONE;
            for (int client = index; client < clients.length; client += groups.length) {
                newest = Math.max(newest, clients[client].newestPendingId);
            }
            return newest > newestSucceededId ? newest : NONE;
        }
    }
}
