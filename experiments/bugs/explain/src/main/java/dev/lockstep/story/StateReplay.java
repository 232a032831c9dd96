package dev.lockstep.story;

import com.google.common.collect.Streams;
import dev.lockstep.check.FailedCode;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Violation;
import dev.lockstep.state.StateHistory;
import dev.lockstep.state.StateRecorder;
import dev.lockstep.trace.Dispatch;
import dev.lockstep.trace.DispatchListener;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a recorded run and reads the nodes' state around chosen events. Reading calls methods of the protocol, so it
 * has a run of its own, and each event of that run is compared with the recording.
 */
final class StateReplay implements DispatchListener {

    private static final int MAX_REPLICAS = 9;
    private static final int MAX_CLIENTS = 5;
    private static final int SAMPLE_EVENTS = 250;

    private final EventGraph graph;
    private final Run run;
    private final StateRecorder recorder;
    private final Set<Long> slice;
    private final long last;

    /** Whether the event after the last one never ends, and so must not be repeated. */
    private final boolean endsInHang;

    /** The first of the consecutive events to record. It advances if the budget would not last until the end. */
    private long first;

    private double usageAtSample;
    private @Nullable Dispatch current;
    private boolean hasStopped;

    private StateReplay(Recording recording, Run run, StateRecorder recorder, List<Dispatch> slice, int limit) {
        List<Dispatch> window = recording.latest(limit);
        this.graph = recording.graph();
        this.run = run;
        this.recorder = recorder;
        this.slice = slice.stream().limit(limit).map(Dispatch::event).collect(Collectors.toSet());
        this.first = window.get(0).event();
        Violation violation = recording.violation();
        this.endsInHang = violation != null && violation.facts().rule().equals(FailedCode.NEVER_RETURNS);
        this.last = window.getLast().event() - (endsInHang ? 1 : 0);
    }

    /**
     * Records the state at as many events as its budget allows, up to {@code limit}.
     *
     * @param slice the events to prefer, most relevant first; the others are those around the violation
     */
    static StateHistory record(
            Recording recording, TracedValues values, List<Dispatch> slice, int limit, ProgressListener progress) {
        List<Integer> nodes = nodes(recording, slice);
        List<Dispatch> all = recording.graph().dispatches();
        Run run = all.isEmpty() || limit == 0 ? null : recording.repetition();
        StateRecorder recorder =
                new StateRecorder(run == null ? recording.run() : run, nodes, recording.digests(), values);
        if (run != null) {
            StateReplay replay = new StateReplay(recording, run, recorder, slice, limit);
            replay.execute(progress);
            int done = recorder.history().events().size();
            if (recorder.usage() > 1 && !recorder.history().events().contains(replay.last)) {
                return record(recording, values, slice, Math.min(done, limit) / 3, recording.cancellation());
            }
        } else if (!all.isEmpty() && limit > 0 && !SpaceTimeDiagram.endsEarly(recording, all)) {
            recorder.record(all.getLast(), null);
        }
        return withOmissions(recorder.history(), recording);
    }

    /** Adds to a history which events and nodes it lacks. */
    static StateHistory withOmissions(StateHistory history, Recording recording) {
        long events = recording.result().events();
        int nodes = recording.cluster().size();
        if (history.events().size() < events) {
            history.omissions()
                    .add(String.format(
                            Locale.ROOT,
                            "the state at %,d of %,d events",
                            events - history.events().size(),
                            events));
        }
        if (history.nodes().size() < nodes) {
            history.omissions()
                    .add(String.format(
                            Locale.ROOT,
                            "the state of %,d of %,d replicas and clients",
                            nodes - history.nodes().size(),
                            nodes));
        }
        return history;
    }

    private static List<Integer> nodes(Recording recording, List<Dispatch> slice) {
        Cluster cluster = recording.cluster();
        Supplier<IntStream> byRelevance = () -> Streams.concat(
                recording.scope().nodes().stream(),
                slice.stream().mapToInt(Dispatch::node),
                IntStream.range(0, cluster.size()).filter(recording::isInFailedGroup));
        return IntStream.concat(
                        byRelevance.get().filter(cluster::isReplica).distinct().limit(MAX_REPLICAS),
                        byRelevance.get().filter(cluster::isClient).distinct().limit(MAX_CLIENTS))
                .sorted()
                .boxed()
                .toList();
    }

    private void execute(ProgressListener progress) {
        run.simulation().listen(this);
        run.listen((point, type, subject, node, peer, timeNanos) -> {
            if (point == TriggerPoint.SYNC && type.equals("force") && current != null && isWanted(current.event())) {
                recorder.history().blockingSyncs().add(current.event());
            }
        });
        run.check(progress);
        finishEvent(null);
    }

    @Override
    public void dispatched(Dispatch next) {
        finishEvent(next);
        Dispatch recorded = graph.event(next.event());
        if (!hasStopped && recorded != null && !recorded.isSameAs(next)) {
            recorder.history()
                    .omissions()
                    .add(
                            "the state from event " + next.event()
                                    + " on, where a repetition of the run differs: the protocol is not deterministic, or reading its state changes it");
            stop();
        } else if (next.event() > last) {
            stop();
        } else if (next.event() == last && endsInHang) {
            run.simulation().stop();
        }
        current = next;
    }

    private void finishEvent(@Nullable Dispatch next) {
        if (!hasStopped && current != null && (isWanted(current.event()) || isWanted(current.event() + 1))) {
            recorder.record(current, next);
            if (recorder.usage() > 1) {
                stop();
            } else if (current.event() >= first && (current.event() - first) % SAMPLE_EVENTS == 0) {
                fitWindow(current.event());
            }
        }
    }

    /** Skips ahead if, at the cost of the last sample, the remaining events would exceed the budget. */
    private void fitWindow(long event) {
        double usage = recorder.usage();
        double affordable = (1 - usage) * SAMPLE_EVENTS / (usage - usageAtSample);
        // the first events of a run read all nodes from scratch
        if (event > first && event > 2 * SAMPLE_EVENTS && affordable < last - event) {
            first = last - (long) (affordable / 2);
        }
        usageAtSample = usage;
    }

    private boolean isWanted(long event) {
        return event >= first || slice.contains(event);
    }

    private void stop() {
        hasStopped = true;
        run.simulation().stop();
    }
}
