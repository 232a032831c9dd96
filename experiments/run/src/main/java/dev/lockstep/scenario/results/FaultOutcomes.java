package dev.lockstep.scenario.results;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultInjector;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.PlanEntries;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.faults.FaultEnds;
import dev.lockstep.scenario.liveness.FaultTimes;
import dev.lockstep.scenario.syntax.SetExpansion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The outcomes of the faults of a run.
 *
 * @param windows one window for each fault of the plan, followed by one for each fault that a trigger injected
 * @param effective the faults that had an effect, with their roles resolved. A trigger is represented by the faults
 *     that it injected
 * @param lostData a description of the synced data that each effective fault destroyed; absent if it destroyed none
 * @param endless the effective faults that never end
 */
record FaultOutcomes(List<FaultWindow> windows, FaultPlan effective, Map<Fault, String> lostData, Set<Fault> endless) {

    /** Collects the outcomes of a plan that has the scenario's own faults first, and then the generated ones. */
    static FaultOutcomes of(Scenario scenario, FaultInjector injector, long endNanos) {
        Cluster cluster = scenario.cluster();
        PlanEntries entries = injector.entries();
        FaultPlan resolved = entries.allFaults();
        List<FaultWindow> windows = new ArrayList<>(FaultTimes.windows(resolved, cluster, endNanos));
        List<Fault> effective = new ArrayList<>();
        Map<Fault, String> lostData = new LinkedHashMap<>();
        Map<Integer, DoubleSummaryStatistics> starts = startsByTrigger(windows, entries);
        List<Fault> written = written(scenario);
        for (int i = 0; i < resolved.size(); i++) {
            Fault fault = resolved.faults().get(i);
            String reason = injector.whyNoEffect(i);
            boolean isGenerated = entries.origin(i) >= written.size();
            String exitReason = entries.exitReason(i);
            if (exitReason != null) {
                windows.set(i, NodeExits.window(fault, cluster, windows.get(i), exitReason));
            }
            if (reason == null && FaultType.of(fault).injectsFaults()) {
                windows.set(i, firings(windows.get(i), starts.getOrDefault(i, new DoubleSummaryStatistics())));
            } else if (reason == null) {
                effective.add(fault);
                windows.set(i, naming(entries.heldThreads(i), windows.get(i)));
                String lost = entries.lostData(i);
                if (lost != null) {
                    lostData.put(fault, lost);
                }
            } else if (!isGenerated || FaultType.of(fault) != FaultType.HEAL) {
                // the heal of a random plan only marks the end of the fault-injection phase
                FaultWindow window = windows.get(i);
                String planned = i < written.size() && !(fault instanceof NodeFault)
                        ? written.get(i).text(cluster)
                        : entries.plannedText(i);
                windows.set(
                        i,
                        new FaultWindow(
                                window.fault(),
                                window.fromSeconds(),
                                window.fromSeconds(),
                                new FaultWindow.NoEffect(reason, planned, isGenerated, kind(injector.stage(i)))));
            }
        }
        FaultEnds ends = new FaultEnds(resolved);
        Set<Fault> endless =
                effective.stream().filter(fault -> ends.of(fault) == null).collect(Collectors.toSet());
        return new FaultOutcomes(List.copyOf(windows), new FaultPlan(effective), lostData, endless);
    }

    private static FaultWindow.NoEffect.Kind kind(FaultInjector.Stage stage) {
        return switch (stage) {
            case NOT_REACHED -> FaultWindow.NoEffect.Kind.NOT_REACHED;
            case ROLE_VACANT -> FaultWindow.NoEffect.Kind.ROLE_VACANT;
            case ARMED -> FaultWindow.NoEffect.Kind.NOT_TRIGGERED;
            case REACHED -> FaultWindow.NoEffect.Kind.HARMLESS;
        };
    }

    /** Returns the scenario's fault for each listed fault of the run. Its sets are the same for all seeds. */
    private static List<Fault> written(Scenario scenario) {
        List<List<Fault>> parts = SetExpansion.byFault(scenario, scenario.faults(), 0);
        List<Fault> written = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            written.addAll(Collections.nCopies(
                    parts.get(i).size(), scenario.faults().faults().get(i)));
        }
        return written;
    }

    private static FaultWindow naming(List<String> heldThreads, FaultWindow window) {
        return heldThreads.isEmpty()
                ? window
                : new FaultWindow(
                        window.fault() + " (held " + String.join(", ", heldThreads) + ")",
                        window.fromSeconds(),
                        window.untilSeconds());
    }

    /** Returns the same outcomes with each fault on a machine replaced by one fault for each of its replicas. */
    FaultOutcomes perReplica(Cluster cluster) {
        List<Fault> all = new ArrayList<>();
        Map<Fault, String> losses = new LinkedHashMap<>();
        Set<Fault> neverEnding = new LinkedHashSet<>();
        for (Fault fault : effective.faults()) {
            List<Fault> parts = fault instanceof NodeFault ? MachineTargets.expand(fault, cluster) : List.of(fault);
            all.addAll(parts);
            String lost = lostData.get(fault);
            if (lost != null) {
                parts.forEach(part -> losses.put(part, lost));
            }
            if (endless.contains(fault)) {
                neverEnding.addAll(parts);
            }
        }
        return new FaultOutcomes(windows, new FaultPlan(all), losses, neverEnding);
    }

    /**
     * Returns the window of a trigger, which spans the starts of its first and last injected faults. The time for which
     * it is merely armed does not count.
     */
    private static FaultWindow firings(FaultWindow armed, DoubleSummaryStatistics starts) {
        return new FaultWindow(armed.fault(), starts.getMin(), starts.getMax());
    }

    /** Returns the start times of the injected faults, by the index of their trigger. */
    private static Map<Integer, DoubleSummaryStatistics> startsByTrigger(
            List<FaultWindow> windows, PlanEntries entries) {
        return IntStream.range(0, windows.size())
                .filter(index -> entries.origin(index) != index)
                .boxed()
                .collect(Collectors.groupingBy(
                        entries::origin,
                        Collectors.summarizingDouble(index -> windows.get(index).fromSeconds())));
    }
}
