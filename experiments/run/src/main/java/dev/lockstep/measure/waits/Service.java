package dev.lockstep.measure.waits;

import static dev.lockstep.measure.waits.DisturbedTimes.SECOND;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Multiset;
import com.google.common.collect.Streams;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.OperationKind;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the clients of one group have asked for and received in a run, and what that leaves to a calm phase. */
public final class Service {

    /** The name of the check. */
    public static final String NAME = "progress";

    private static final int RECENT = Probes.MIN_IN_A_ROW;
    private static final int FAILED = RECENT / 2;
    private static final int PENDING = RECENT / 2;
    private static final int QUEUE_WAITS_PER_REACTION = 10;
    private static final long NEVER = Long.MAX_VALUE;

    private final Cluster group;
    private final ProgressLimits limits;
    private final DisturbedTimes disturbances;
    private final ClientWaits waits = new ClientWaits();
    private final Starvation starvation;
    private final FailedRequests failures;

    private final Set<OperationKind> unsupported = EnumSet.noneOf(OperationKind.class);
    private final Set<OperationKind> servedKinds = EnumSet.noneOf(OperationKind.class);
    private final Multiset<OperationKind> rejectedKinds = EnumMultiset.create(OperationKind.class);
    private final BitSet servedSeconds = new BitSet();
    private final long[] firstServedNanos;

    /** A ring of the latest requests, and of their clients. It grows on demand, because most groups of a large cluster are idle. */
    private @Nullable AwaitedOperation[] recent = new AwaitedOperation[0];

    private int[] recentClients = new int[0];
    private final Queue<SentRequest> latestFailed = EvictingQueue.create(FAILED);

    private long invoked;
    private long succeeded;
    private long latestServedSentNanos;
    private long groupServedNanos;
    private long latestServedNanos;
    private long latestLatencyNanos;
    private long endNanos;

    /** A violation, with the reason why it proves no bug, if there is one. */
    public record Finding(
            InvariantViolation violation, @Nullable String doubt) {}

    public Service(Cluster group, ProgressLimits limits, DisturbedTimes disturbances) {
        this.group = group;
        this.limits = limits;
        this.disturbances = disturbances;
        this.starvation = new Starvation(group, limits);
        this.failures = new FailedRequests(limits);
        this.firstServedNanos = new long[group.clients()];
        Arrays.fill(firstServedNanos, NEVER);
        for (OperationKind kind : OperationKind.values()) {
            if (Boolean.FALSE.equals(limits.supports(kind))) {
                unsupported.add(kind);
            }
        }
    }

    /** Applies an event of a client. {@code request} is the one that it begins or ends, if any. */
    public void follow(long nowNanos, int client, ProtocolEvent event, @Nullable AwaitedOperation request) {
        if (request == null) {
            if (event instanceof NodeLifecycle.Crashed || event instanceof NodeLifecycle.Compromised) {
                starvation.forget(client, nowNanos);
            }
            waits.follow(nowNanos, client, event, null);
        } else if (!unsupported.contains(request.kind())) {
            if (request.isAwaited()) {
                ended(nowNanos, request.client(), request, event);
            }
            waits.follow(nowNanos, client, event, request);
            if (request.isAwaited()) {
                sent(client, request);
            }
        }
    }

    private void sent(int client, AwaitedOperation request) {
        int slot = (int) (invoked++ % RECENT);
        if (slot == recent.length) {
            recent = Arrays.copyOf(recent, Math.min(RECENT, 2 * slot + 2));
            recentClients = Arrays.copyOf(recentClients, recent.length);
        }
        recent[slot] = request;
        recentClients[slot] = client;
        starvation.sent(client, request);
        failures.sent(request.startNanos);
    }

    private void ended(long nowNanos, int client, AwaitedOperation request, ProtocolEvent completion) {
        int index = client - group.replicas();
        if (completion instanceof ClientEvent.Succeeded) {
            groupServedNanos = succeeded++ == 0 ? nowNanos : groupServedNanos;
            firstServedNanos[index] = Math.min(firstServedNanos[index], nowNanos);
            latestServedSentNanos = Math.max(latestServedSentNanos, request.startNanos);
            latestLatencyNanos = nowNanos - request.startNanos;
            latestServedNanos = nowNanos;
            servedSeconds.set((int) (nowNanos / SECOND));
            starvation.succeeded(client, request, nowNanos);
            OperationKind kind = request.kind();
            if (kind != null) {
                servedKinds.add(kind);
            }
        } else {
            starvation.failed(client, request, nowNanos);
            OperationKind kind = request.kind();
            if (kind != null && completion instanceof ClientEvent.Failed) {
                rejectedKinds.add(kind);
            }
            latestFailed.add(new SentRequest(client, request));
            if (wasQueued(request, nowNanos)) {
                disturbances.disturb(request.startNanos, nowNanos);
            }
            if (hasStartedUp(client, request.startNanos)) {
                failures.failed(client, request, nowNanos, completion instanceof ClientEvent.Abandoned);
            }
        }
    }

    /**
     * Returns whether a request has failed in a queue that no resource shows, such as that of a connection pool: another succeeded while it
     * waited, after at least half as long, and that is long compared with the timeouts.
     */
    private boolean wasQueued(AwaitedOperation failed, long nowNanos) {
        long waitedNanos = nowNanos - failed.startNanos;
        return latestServedNanos > failed.startNanos
                && 2 * latestLatencyNanos >= waitedNanos
                && waitedNanos >= limits.reactionTime().toNanos() / QUEUE_WAITS_PER_REACTION;
    }

    /** The start-up ends with a client's first success, and at the latest one limit after the first of its group. */
    private boolean hasStartedUp(int client, long timeNanos) {
        return timeNanos >= firstServedNanos[client - group.replicas()]
                || (succeeded > 0
                        && timeNanos - groupServedNanos >= limits.limit().toNanos());
    }

    /** A protocol that does not declare its operations may reject all of one kind, while it serves others. It may not ignore them. */
    private boolean isSupported(@Nullable OperationKind kind) {
        return kind == null
                || servedKinds.contains(kind)
                || !rejectedKinds.contains(kind)
                || limits.supports(kind) != null
                || succeeded == 0;
    }

    private boolean isSupported(SentRequest request) {
        return isSupported(request.kind());
    }

    /** Ends the run, and returns what its undisturbed times violate. */
    public List<Finding> finish(long nowNanos) {
        endNanos = nowNanos;
        boolean hasLongWaits = starvation.finish(nowNanos, this::isSupported);
        if (!hasLongWaits && isPlain()) {
            return List.of();
        }
        disturbances.complete(nowNanos, servedSeconds);
        Stream<Finding> starved = starvation.findings(disturbances).map(found -> {
            String doubt = doubt(found.hasFailures());
            return new Finding(
                    found.violation(),
                    doubt == null && found.isWithinBound()
                            ? "the bound of the protocol or of the link model is longer"
                            : doubt);
        });
        Stream<Finding> failed = failures.violation(disturbances, this::isSupported).stream()
                .map(violation -> new Finding(violation, doubt(true)));
        return Stream.concat(starved, failed).toList();
    }

    private @Nullable String doubt(boolean hasFailed) {
        String promise = disturbances.whyNothingIsOwed(hasFailed);
        return promise != null ? promise : disturbances.load().whyOverloadIsUnknown();
    }

    /** Returns whether requests succeeded, none failed, and none has been pending for over a second or a tenth of the run. */
    public boolean isPlain() {
        return succeeded > 0
                && latestFailed.isEmpty()
                && endNanos - oldestPendingNanos() <= Math.min(SECOND, endNanos / 10);
    }

    /** Returns whether no request failed, and the pending ones form a queue that was still being served in order. */
    public boolean endsInQueue() {
        return latestFailed.isEmpty()
                && endNanos - latestServedNanos <= Math.min(SECOND, endNanos / 10)
                && succeeded > 0
                && oldestPendingNanos() >= latestServedSentNanos - SECOND;
    }

    private long oldestPendingNanos() {
        return waits.operations()
                .mapToLong(request -> request.startNanos)
                .findFirst()
                .orElse(endNanos);
    }

    /** Returns whether the run ended while a client had waited for longer than the reaction time, or than half of the run. */
    public boolean endsInWait() {
        long longestNanos = Math.min(endNanos / 2, limits.reactionTime().toNanos());
        return starvation.open(endNanos).stream()
                .anyMatch(wait -> isSupported(wait.first()) && wait.nanos() > longestNanos);
    }

    /**
     * Begins the calm phase, after the faults have healed. Returns null if no request can be sent again.
     *
     * @param settledNanos when the healed faults no longer delay any message
     * @param sender must invoke a request at once, in an event of its own
     */
    public @Nullable Probes beginCalmPhase(long settledNanos, Consumer<SentRequest> sender) {
        BitSet owed = disturbances.owedClients();
        Predicate<SentRequest> counts =
                request -> (owed.isEmpty() ? !disturbances.isDown(request.client()) : owed.get(request.client()))
                        && !waits.isByzantine(request.client())
                        && isSupported(request);
        List<SentRequest> pending = waits.operations()
                .map(request -> new SentRequest(request.client(), request))
                .filter(counts)
                .toList();
        List<Starvation.OpenWait> open = starvation.open(endNanos).stream()
                .filter(wait -> counts.test(wait.first()))
                .limit(RECENT)
                .toList();
        List<SentRequest> requests = Streams.concat(
                        open.stream().map(Starvation.OpenWait::last),
                        pending.stream().limit(PENDING),
                        latestFailed.stream(),
                        recentRequests())
                .filter(counts)
                .distinct()
                .toList();
        if (requests.isEmpty()) {
            return null;
        }
        SentRequest oldest = open.isEmpty()
                ? RecordCopy.with(requests.getFirst(), "sentNanos", endNanos)
                : open.getFirst().first();
        return new Probes(
                new Probes.Start(requests, pending, this::isOwedAnAnswer, oldest, endNanos, settledNanos),
                disturbances,
                limits,
                sender);
    }

    private Stream<SentRequest> recentRequests() {
        return LongStream.range(Math.max(0, invoked - RECENT), invoked)
                .mapToInt(index -> (int) (index % RECENT))
                .mapToObj(slot -> new SentRequest(recentClients[slot], Objects.requireNonNull(recent[slot])));
    }

    /** Many clients never retry a request that the start-up, a fault or a loss has interrupted. */
    private boolean isOwedAnAnswer(SentRequest request) {
        long sentNanos = request.sentNanos();
        return disturbances.answersEverything()
                || (hasStartedUp(request.client(), sentNanos)
                        && limits.loss() == 0
                        && disturbances.wasQuiet(
                                request.client(),
                                sentNanos,
                                sentNanos + limits.reactionTime().toNanos()));
    }

    /** Returns the violation with which a calm phase has ended, if any. */
    public Optional<Finding> finding(Probes probes, long nowNanos) {
        Probes.Failure failure = probes.failure();
        if (failure == null) {
            return Optional.empty();
        }
        InvariantViolation violation = new InvariantViolation(
                        NAME,
                        "the load stopped at " + DurationText.formatNanos(endNanos)
                                + ", and no fault remained that the protocol does not tolerate, but at "
                                + DurationText.formatNanos(nowNanos) + " "
                                + failure.request().text() + " "
                                + failure.symptom())
                .rule(failure.rule())
                .nodes(failure.request().client());
        String doubt = disturbances.staysBeyondClaims()
                ? "faults that cannot heal are beyond the protocol's claims"
                : disturbances.whyNothingIsOwed(!failure.isPending());
        if (doubt == null && failure.wasInProgress()) {
            doubt = "that request alone kept a node saturated for longer than its client waits";
        } else if (doubt == null && succeeded == 0 && probes.hasQueues()) {
            doubt = "no operation ever succeeded, so the nodes may be overloaded even without a load";
        } else if (doubt == null && succeeded > 0 && probes.successes() == 0) {
            doubt = disturbances.load().whyBacklogIsUnknown(nowNanos);
        }
        return Optional.of(new Finding(violation, doubt));
    }

    /** Returns a supported kind of which several requests were rejected in the run, and none succeeded. */
    public Optional<OperationKind> neverServedKind() {
        return Stream.of(OperationKind.values())
                .filter(kind -> rejectedKinds.count(kind) >= Wait.MIN_FAILURES
                        && !servedKinds.contains(kind)
                        && isSupported(kind))
                .findFirst();
    }

    /** Returns whether the group got no requests, and ended with too few replicas to serve any. */
    public boolean isIdleAndDown() {
        return invoked == 0 && disturbances.lacksReplicas();
    }

    public long invoked() {
        return invoked;
    }

    public long succeeded() {
        return succeeded;
    }

    public long pending() {
        return waits.pending();
    }
}
