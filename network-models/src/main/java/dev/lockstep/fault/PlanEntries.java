package dev.lockstep.fault;

import dev.lockstep.data.RecordCopy;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ThreadDelay;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The faults of a run by index, with what each was resolved to and what it did. */
@Internal
public final class PlanEntries {

    private final Cluster cluster;

    /** The planned faults, followed by those added or injected later. A fault's index is its position in this list. */
    private final List<PlanEntry> entries = new ArrayList<>();

    private final Map<KindAndTime, Integer> entryCounts = new LinkedHashMap<>();

    /** A description of the synced data that each fault destroyed, by fault index. */
    private final Map<Integer, String> losses = new TreeMap<>();

    /** The delays that each fault applied to the threads of its nodes, by fault index. */
    private final Map<Integer, List<ThreadDelay>> threadDelays = new TreeMap<>();

    private final Map<Integer, Fault> nextRestartSteps = new TreeMap<>();

    private record KindAndTime(String kind, Duration at) {}

    PlanEntries(Cluster cluster) {
        this.cluster = cluster;
    }

    PlanEntry get(int index) {
        return entries.get(index);
    }

    int size() {
        return entries.size();
    }

    /** Enters a fault at the index of a reserved step, or appends it if {@code index} is the size. */
    void put(int index, Fault fault, Fault listed, FaultEvent.@Nullable Fired firing) {
        int rank = entryCounts.merge(new KindAndTime(fault.getClass().getName(), fault.at()), 1, Integer::sum) - 1;
        PlanEntry entry = new PlanEntry(fault, listed, rank, firing);
        if (index == entries.size()) {
            entries.add(entry);
        } else {
            entries.set(index, entry);
        }
    }

    /** Appends the entry of a step whose time is not yet known. It counts as skipped until it begins. */
    PlanEntry reserve(Fault fault, Fault listed, FaultEvent.Fired origin) {
        PlanEntry entry = new PlanEntry(fault, listed, 0, origin);
        entry.isSkipped = true;
        entries.add(entry);
        return entry;
    }

    /** Records the node and time of a step in the resolved form of the rolling restart at {@code index}. */
    void resolveStep(int index, int step, Fault resolved) {
        Trigger restart = (Trigger) entries.get(index).resolved;
        List<Fault> steps = new ArrayList<>(restart.inject());
        steps.set(step, resolved);
        entries.get(index).resolved = restart.injecting(steps);
    }

    /** Returns the steps of the rolling restart that has an entry. Those that a trigger injects need not be adjacent. */
    @SuppressWarnings("ReferenceEquality") // distinct firings may be equal
    List<Fault> stepsAround(int index, RestartTurn turn) {
        PlanEntry entry = entries.get(index);
        int first = index + 1 - turn.step();
        List<PlanEntry> candidates = entry.firing != null
                ? entries
                : entries.subList(Math.max(0, first), Math.min(entries.size(), first + turn.steps()));
        return candidates.stream()
                .filter(step -> step.firing == entry.firing && step.planned.getClass() == entry.planned.getClass())
                .map(step -> step.resolved)
                .toList();
    }

    /** Sets the next step of the rolling restart with this index, or null if it has none. */
    void announce(int index, @Nullable Fault step) {
        nextRestartSteps.compute(index, (_, previous) -> step);
    }

    List<Fault> plannedStops(List<Fault> active, long nowNanos) {
        List<Fault> stops = new ArrayList<>(nextRestartSteps.values());
        active.stream().filter(fault -> FaultType.of(fault) == FaultType.STOP).forEach(stops::add);
        for (PlanEntry entry : entries) {
            Fault fault = entry.listed;
            if (fault.at().toNanos() >= nowNanos && FaultType.of(fault) == FaultType.STOP) {
                stops.add(fault);
            } else if (fault.at().toNanos() >= nowNanos && FaultType.of(fault) == FaultType.ROLLING_RESTART) {
                stops.add(startingAt(fault.at(), ((Trigger) fault).inject().get(0)));
            }
        }
        return stops;
    }

    /** Returns all faults by index, including those injected by triggers, resolved as in {@link FaultInjector#resolvedPlan}. */
    public FaultPlan allFaults() {
        return new FaultPlan(entries.stream().map(entry -> entry.resolved).toList());
    }

    FaultPlan resolvedPlan() {
        return new FaultPlan(entries.stream()
                .filter(entry -> entry.firing == null && entry.exitReason == null)
                // the wait is part of the run, so a replay must wait too
                .map(entry -> entry.hasWaited ? entry.planned : entry.resolved)
                .toList());
    }

    /**
     * Returns the resolved plan with each trigger replaced by the faults it injected. Running it gives a similar but
     * not identical run: a planned fault precedes all other events at its instant, so a fault that followed an event is
     * moved one nanosecond later.
     */
    public FaultPlan unwrappedPlan() {
        List<Fault> faults = new ArrayList<>();
        for (PlanEntry entry : entries) {
            if (entry.firing != null && !entry.isSkipped) {
                faults.add(startingAt(entry.resolved.at().plusNanos(1), entry.resolved));
            } else if (entry.firing == null && entry.exitReason == null && !(entry.resolved instanceof Trigger)) {
                faults.add(entry.resolved);
            }
        }
        return new FaultPlan(faults);
    }

    /**
     * Returns the index of the trigger that injected the fault at {@code index}, or {@code index} itself for a planned
     * fault.
     */
    public int origin(int index) {
        FaultEvent.Fired firing = entries.get(index).firing;
        return firing == null ? index : firing.index();
    }

    /** Returns a one-line description of the fault at {@code index} that does not depend on the seed. */
    public String plannedText(int index) {
        PlanEntry entry = entries.get(index);
        Fault named = FaultText.named(entry.listed, cluster);
        return entry.firing == null ? named.text() : "triggered " + TriggerHandler.relativeText(named);
    }

    /** Describes the synced data that the fault at {@code index} destroyed, or returns null if it destroyed none. */
    public @Nullable String lostData(int index) {
        return losses.get(index);
    }

    /** Returns why the node exited if the fault at {@code index} stands for a node's own exit, or else null. */
    public @Nullable String exitReason(int index) {
        return entries.get(index).exitReason;
    }

    /** Returns the names of the threads that the fault at {@code index} has held, without those that differ only in numbers. */
    public List<String> heldThreads(int index) {
        return threadNames(index, ThreadDelay::held);
    }

    List<String> threadNames(int index, Function<ThreadDelay, Collection<String>> names) {
        return threadDelays.getOrDefault(index, List.of()).stream()
                .map(names)
                .flatMap(Collection::stream)
                .distinct()
                .toList();
    }

    void recordDelay(ActiveFault window, ThreadDelay delay) {
        threadDelays.computeIfAbsent(window.index(), index -> new ArrayList<>()).add(delay);
    }

    void recordLoss(ActiveFault window, String data) {
        losses.put(window.index(), data);
    }

    static Fault startingAt(Duration at, Fault fault) {
        return (Fault) RecordCopy.with((Record) fault, "at", at);
    }
}
