package dev.lockstep.pbft.measures;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.Quorums;
import dev.lockstep.protocol.DurationSpread;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.ReturnTimes;
import java.util.List;

/**
 * Measures view changes, checkpoints and state transfers. A view change is timed from when f + 1 replicas have
 * requested a later view, since fewer cannot force one, until the first replica enters a later view.
 */
public final class ViewChangeMeasure implements Measure {

    /** The metric for the number of views entered after the first. */
    public static final String VIEWS_ENTERED = "viewsEntered";

    private static final long NOT_IN_PROGRESS = -1;

    private final Quorums quorums;
    private final long[] requestedViews;
    private long inProgressSince = NOT_IN_PROGRESS;
    private long enteredView;
    private long started;
    private long entered;
    private long rejected;
    private long measured;
    private long nanos;
    private long longestNanos;
    private final ReturnTimes returns = new ReturnTimes();
    private final DurationSpread spread = new DurationSpread();
    private long stableSequence;
    private long transfers;
    private long transferredParts;
    private long fetchedBytes;
    private long transferredBytes;
    private long invalidResponses;
    private long rollbacks;

    public ViewChangeMeasure(Quorums quorums) {
        this.quorums = quorums;
        requestedViews = new long[quorums.replicas()];
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(
                PbftEvent.Executed.class,
                PbftEvent.ViewChangeStarted.class,
                PbftEvent.ViewEntered.class,
                PbftEvent.NewViewRefused.class,
                PbftEvent.CheckpointStable.class,
                PbftEvent.StateTransferred.class,
                PbftEvent.TakenBack.class,
                NodeLifecycle.Started.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        returns.observe(timeNanos, node, event);
        if (event instanceof PbftEvent.Executed executed) {
            returns.applied(node, executed.appliedPosition());
        } else if (event instanceof PbftEvent.ViewChangeStarted change) {
            started++;
            requestedViews[node] = change.view();
            if (inProgressSince == NOT_IN_PROGRESS && laterViewRequests() >= quorums.weak()) {
                inProgressSince = timeNanos;
            }
        } else if (event instanceof PbftEvent.ViewEntered view) {
            if (view.view() > enteredView) {
                entered(timeNanos, view.view());
            }
        } else if (event instanceof PbftEvent.NewViewRefused) {
            rejected++;
        } else if (event instanceof PbftEvent.CheckpointStable stable) {
            stableSequence = Math.max(stableSequence, stable.sequence());
        } else if (event instanceof PbftEvent.StateTransferred transferred) {
            transfers++;
            returns.arrived(timeNanos, node);
            transferredParts += transferred.parts();
            fetchedBytes += transferred.fetchedBytes();
            transferredBytes += transferred.stateBytes();
            invalidResponses += transferred.wrongAnswers();
        } else if (event instanceof PbftEvent.TakenBack) {
            rollbacks++;
        }
    }

    private void entered(long timeNanos, long view) {
        enteredView = view;
        entered++;
        if (inProgressSince != NOT_IN_PROGRESS) {
            measured++;
            nanos += timeNanos - inProgressSince;
            longestNanos = Math.max(longestNanos, timeNanos - inProgressSince);
            spread.add(timeNanos - inProgressSince);
        }
        inProgressSince = laterViewRequests() >= quorums.weak() ? timeNanos : NOT_IN_PROGRESS;
    }

    private int laterViewRequests() {
        int count = 0;
        for (long view : requestedViews) {
            count += view > enteredView ? 1 : 0;
        }
        return count;
    }

    @Override
    public void report(long endNanos, Report report) {
        boolean isOpen = inProgressSince != NOT_IN_PROGRESS;
        report.put("viewChangesStarted", started);
        report.put(VIEWS_ENTERED, entered);
        report.put("viewChangesUnfinished", isOpen ? 1L : 0L);
        report.put("highestView", enteredView);
        report.put("newViewsRefused", rejected);
        report.putRatio("viewChangeSecondsMean", nanos / NANOS_PER_SECOND, measured);
        report.putIf(measured > 0, "viewChangeSecondsMax", LowerBound.when(isOpen, longestNanos / NANOS_PER_SECOND));
        spread.report("viewChangeSeconds", report);
        report.put("stableSequence", stableSequence);
        report.put("stateTransfers", transfers);
        returns.report("stateTransferSeconds", report);
        report.put("stateTransferBytes", transferredBytes);
        report.put("stateTransferBytesFetched", fetchedBytes);
        report.put("stateTransferParts", transferredParts);
        report.put("stateTransferWrongAnswers", invalidResponses);
        report.put("batchesTakenBack", rollbacks);
    }
}
