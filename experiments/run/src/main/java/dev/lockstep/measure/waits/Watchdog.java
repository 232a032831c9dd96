package dev.lockstep.measure.waits;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.measure.ClientMeasure;
import dev.lockstep.measure.OperationLookup;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The {@code progress} check: clients are served while nothing disturbs the cluster, and service returns once the load has stopped and
 * the faults that the protocol does not tolerate have healed.
 *
 * <p>One instance checks one group. It passes at once if the run shows {@linkplain Service#isPlain plain service}. Otherwise it judges the
 * undisturbed parts of the run, and leaves the end to the {@linkplain Probes calm phase}. {@link #finish} is called at the end of the
 * run, and again at the end of that phase.
 */
public final class Watchdog implements Invariant {

    /** The name of the check. */
    public static final String NAME = Service.NAME;

    /** The unit of the examined items if the run served nothing, but its calm phase did. */
    @Internal
    public static final String PROBES = "probes";

    private static final String WHOLE_RUN = "the whole run";
    private static final String END = "the end of the run";

    private final Cluster group;
    private final DisturbedTimes disturbances;
    private final Service service;
    private final AnySuccess anySuccess;

    private OperationLookup lookup = OperationLookup.withOwnTable();
    private @Nullable String waiver;
    private @Nullable Undecided undecided;
    private boolean needsCalmPhase;
    private boolean hasEnded;
    private long endNanos;
    private boolean endsInQueue;
    private @Nullable Probes probes;
    private String whyCutShort = "was stopped";

    @Internal
    public Watchdog(Cluster group, ProgressLimits limits, DisturbedTimes disturbances, AnySuccess anySuccess) {
        this.anySuccess = anySuccess;
        this.group = group;
        this.disturbances = disturbances;
        this.service = new Service(group, limits, disturbances);
    }

    /** Ends the check without a verdict, because something that it cannot observe may prevent clients from being served. */
    @Internal
    public void waive(String reason) {
        waiver = reason;
    }

    /** Reads the operations from the metrics, which must receive each event just before this check, on its thread. */
    @Internal
    public void shareOperations(ClientMeasure metrics, int groupIndex) {
        lookup = metrics.tracker().lookup(groupIndex);
    }

    @Internal
    public DisturbedTimes disturbances() {
        return disturbances;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        disturbances.follow(timeNanos, node, event);
        if (!group.isClient(node)) {
            return;
        }
        ClientEvent ofRequest = OperationLookup.isClientEvent(event) ? (ClientEvent) event : null;
        if (!hasEnded) {
            service.follow(
                    timeNanos, node, event, ofRequest == null ? null : lookup.follow(timeNanos, node, ofRequest));
        } else if (probes != null && ofRequest != null) {
            probes.observe(timeNanos, ofRequest);
        }
    }

    @Override
    public void finish(long nowNanos) {
        if (probes != null) {
            finishCalmPhase(probes, nowNanos);
        } else if (!hasEnded) {
            hasEnded = true;
            endNanos = nowNanos;
            if (waiver == null && service.invoked() > 0) {
                finishRun();
            }
        }
    }

    private void finishRun() {
        if (service.succeeded() > 0) {
            anySuccess.record();
        }
        service.finish(endNanos).forEach(this::require);
        needsCalmPhase = !service.isPlain();
    }

    private void finishCalmPhase(Probes ended, long nowNanos) {
        service.finding(ended, nowNanos).ifPresent(this::require);
        if (undecided == null && !ended.hasRecovered()) {
            String overload = disturbances.load().wasSaturated(nowNanos) ? " while a queue was still long or full" : "";
            undecided = new Undecided(NAME, END, service.pending(), "the calm phase " + whyCutShort + overload);
        }
    }

    private void require(Service.Finding finding) {
        if (finding.doubt() == null) {
            throw finding.violation();
        } else if (undecided == null) {
            undecided = new Undecided(NAME, WHOLE_RUN, 0, finding.violation().detail() + ", but " + finding.doubt());
        }
    }

    /** Returns when the run ended. */
    @Internal
    public long endNanos() {
        return endNanos;
    }

    /** Returns whether the run has ended without plain service, and healing can help. */
    @Internal
    public boolean needsCalmPhase() {
        return needsCalmPhase && !endsInQueue && !disturbances.cannotHeal();
    }

    /** Accepts a backlog that was still being served in order, on a host that cannot drain it faster than it arose. */
    @Internal
    public void acceptQueue() {
        endsInQueue = needsCalmPhase && service.endsInQueue();
    }

    /**
     * Begins the calm phase, after the faults have healed. Returns null if no request can be sent again.
     *
     * @param settledNanos when the healed faults no longer delay any message
     * @param sender must invoke a request at once, in an event of its own
     */
    @Internal
    public @Nullable Probes beginCalmPhase(long settledNanos, Consumer<SentRequest> sender) {
        probes = service.beginCalmPhase(settledNanos, sender);
        return probes;
    }

    /** Says why the calm phase ends early, as a predicate such as {@code reached its limit}. */
    @Internal
    public void cutShort(String reason) {
        whyCutShort = reason;
    }

    /** Returns whether only the calm phase has shown that the wait at the end of the run is over. */
    @Internal
    public boolean hasRecoveredLate() {
        return probes != null && probes.hasRecovered() && service.endsInWait();
    }

    @Override
    public Examined examined() {
        if (waiver != null) {
            return Examined.nothing(waiver);
        }
        return !anySuccess.hasOccurred() && undecided == null && probes != null && probes.hasRecovered()
                ? Examined.of(probes.successes(), PROBES)
                : Examined.of(service.invoked(), "operations");
    }

    @Override
    public List<Undecided> undecided() {
        if (undecided != null) {
            return List.of(undecided);
        } else if (waiver == null && anySuccess.hasOccurred() && service.isIdleAndDown()) {
            return List.of(new Undecided(NAME, END, 0, "the group had no requests, and ended with no quorum"));
        } else if (!needsCalmPhase || endsInQueue) {
            return List.of();
        } else if (!anySuccess.hasOccurred()) {
            return List.of(new Undecided(NAME, WHOLE_RUN, service.pending(), "no operation succeeded"));
        } else if (probes == null && service.endsInWait()) {
            String why = disturbances.cannotHeal()
                    ? "more replicas are Byzantine than the protocol tolerates"
                    : "the run was stopped without a calm phase";
            return List.of(new Undecided(NAME, END, service.pending(), "a client was still waiting, and " + why));
        }
        return service.neverServedKind().stream()
                .map(kind -> new Undecided(NAME, WHOLE_RUN, 0, "no " + Wait.nameOf(kind) + " succeeded during the run"))
                .toList();
    }
}
