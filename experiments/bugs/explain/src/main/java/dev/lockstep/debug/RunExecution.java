package dev.lockstep.debug;

import com.google.common.collect.Lists;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.Observer;
import dev.lockstep.machine.SimulatedStorage;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.state.Digests;
import dev.lockstep.state.StateRecorder;
import dev.lockstep.state.StorageState;
import dev.lockstep.story.DeviationLog;
import dev.lockstep.story.EventWords;
import dev.lockstep.trace.Dispatch;
import dev.lockstep.trace.DispatchListener;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One forward-only execution of a run, with a cache of its most recent events. */
final class RunExecution implements DispatchListener, Observer {

    private static final int MAX_CACHED_STEPS = 200_000;

    private final Run run;
    private final DeviationLog deviations = new DeviationLog();
    private final EventWords words;
    private final Consumer<Dispatch> before;
    private final List<Step> steps = new ArrayList<>();
    private final PriorityQueue<RunState.OnItsWay> inFlight =
            new PriorityQueue<>(Comparator.comparingLong(RunState.OnItsWay::arrivesNanos));

    /** The messages sent during the last event. */
    private final List<Debugger.Sent> sent = new ArrayList<>();

    private @Nullable InvariantViolation violation;
    private boolean isCalm;
    private boolean hasEnded;

    /**
     * Creates an execution positioned before the first event.
     *
     * @param before called with each event just before it is dispatched
     */
    RunExecution(Scenario scenario, long seed, Digests digests, Consumer<Dispatch> before) {
        this.before = before;
        this.words = EventWords.of(scenario, digests, deviations);
        this.run = Runner.prepare(scenario, seed, List.of(this), node -> new SendWatcher(node, sent::add));
        run.showingCalmPhase().simulation().listen(this);
        run.listenToDeviations(deviations);
    }

    EventWords words() {
        return words;
    }

    @Override
    public void dispatched(Dispatch dispatch) {
        if (steps.size() == MAX_CACHED_STEPS) {
            steps.subList(0, MAX_CACHED_STEPS / 2).clear();
        }
        sent.clear();
        deviations.dispatched(dispatch);
        steps.add(new Step(dispatch, new ArrayList<>()));
        before.accept(dispatch);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        deviations.observe(timeNanos, node, event);
        boolean isFirstStart = event instanceof NodeLifecycle.Started started && !started.restart();
        if (!steps.isEmpty() && !isFirstStart) {
            steps.getLast().told().add(words.sentence(timeNanos, node, event));
        }
    }

    @Override
    public void sent(long sentNanos, long arrivesNanos, int from, int to, Message message, long cause) {
        inFlight.add(new RunState.OnItsWay(from, to, sentNanos, arrivesNanos, message));
    }

    @SuppressWarnings("ReferenceEquality")
    @Override
    public void arrived(long timeNanos, int from, int to, Message message) {
        while (!inFlight.isEmpty() && inFlight.element().arrivesNanos() < timeNanos) {
            inFlight.remove();
        }
        if (from >= 0 && from != to) {
            inFlight.remove(inFlight.stream()
                    .filter(one -> one.message() == message && one.from() == from && one.to() == to)
                    .findFirst()
                    .orElse(null));
        }
    }

    /**
     * Dispatches the next event, or returns false if there is none. An event that causes a violation counts as the last
     * event.
     */
    boolean advance() {
        if (hasEnded) {
            return false;
        }
        long previous = event();
        try {
            if (!isCalm && run.simulation().step()) {
                return true;
            } else if (!isCalm) {
                // run the end-of-run checks
                run.simulation().run();
                isCalm = true;
            }
            if (run.stepCalmPhase()) {
                return true;
            }
        } catch (InvariantViolation e) {
            violation = e;
        }
        close();
        return event() > previous;
    }

    /** Releases the nodes' external resources. */
    void close() {
        hasEnded = true;
        run.simulation().close();
    }

    /** Returns the number of the last dispatched event. */
    long event() {
        return run.simulation().events();
    }

    /** Returns the violation that ended the run, or null. */
    @Nullable
    InvariantViolation violation() {
        return violation;
    }

    /** Returns a cached event, or null if it is not in the cache. */
    @Nullable
    Step step(long event) {
        long first = steps.isEmpty() ? 0 : steps.get(0).dispatch().event();
        long index = event - first;
        return index < 0 || index >= steps.size() ? null : steps.get((int) index);
    }

    /** Returns the protocol's object for a node, or null if the node is down. */
    @Nullable
    Object node(int node) {
        return run.simulation().node(node) instanceof SendWatcher watcher ? watcher.node() : null;
    }

    StorageState storage(int node) {
        SimulatedStorage storage = (SimulatedStorage) run.simulation().hooks().storage(node);
        return StorageState.of(storage, run.simulation().nowNanos(), 0);
    }

    @Nullable
    Object storageItem(int node, String name) {
        return StorageState.item(run.simulation().hooks().storage(node), name);
    }

    /** Returns the contents of the cached events after the given one. */
    List<Object> contentsAfter(long event) {
        int count = (int) Math.max(0, Math.min(steps.size(), event() - event));
        return Lists.transform(
                steps.subList(steps.size() - count, steps.size()),
                step -> step.dispatch().content());
    }

    List<Debugger.Sent> sent() {
        return List.copyOf(sent);
    }

    RunState state() {
        long now = run.simulation().nowNanos();
        Cluster cluster = run.scenario().cluster();
        List<RunState.NodeState> nodes = new ArrayList<>();
        for (int node = 0; node < cluster.size(); node++) {
            SortedMap<String, Long> timers = new TreeMap<>();
            for (Map.Entry<Timer, Long> timer : run.simulation().timers(node).entrySet()) {
                timers.put(timer.getKey().name(), timer.getValue());
            }
            nodes.add(new RunState.NodeState(
                    node, words.name(node), run.simulation().isUp(node), StateRecorder.rolesOf(run, node), timers));
        }
        List<RunState.OnItsWay> messages = inFlight.stream()
                .filter(message -> message.arrivesNanos() >= now)
                .sorted(Comparator.comparingLong(RunState.OnItsWay::arrivesNanos))
                .toList();
        return new RunState(event(), now, nodes, messages);
    }
}
