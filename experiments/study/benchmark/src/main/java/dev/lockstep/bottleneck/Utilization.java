package dev.lockstep.bottleneck;

import com.google.common.primitives.Ints;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.scenario.MachineUse;
import dev.lockstep.scenario.NodeUse;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.WindowResult;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * The utilization of one kind of resource in the measurement window.
 *
 * @param busiest the utilization on the busiest unit, averaged over the runs
 * @param others the mean utilization on the other units; NaN if the window lists only the busiest
 * @param unit what owns the resource: {@code node} or {@code machine}
 * @param id the unit that was most often the busiest
 * @param times the number of runs in which that unit was the busiest
 * @param runs the total number of runs
 */
record Utilization(double busiest, double others, String unit, int id, int times, int runs) {

    /**
     * The utilization at which queues start to grow quickly: at 70%, an arrival at an M/M/1 queue finds more than two
     * jobs ahead of it on average.
     */
    static final double HIGH = 0.7;

    private static final double PERCENT = 100;

    /** Returns the utilization of the shared machines, or of the replicas if each has its own. */
    static Utilization of(
            ObservedRuns observed,
            ToDoubleFunction<NodeUse> ofReplica,
            Function<MachineUse, @Nullable Double> ofMachine) {
        if (observed.scenario().machines() == null) {
            return ofReplicas(observed, ofReplica);
        }
        return of(observed, "machine", machines(observed.runs().get(0)).size(), run -> {
            SortedMap<Integer, Double> byId = new TreeMap<>();
            machines(run).forEach(machine -> byId.put(byId.size(), Objects.requireNonNull(ofMachine.apply(machine))));
            return byId;
        });
    }

    static Utilization ofReplicas(ObservedRuns observed, ToDoubleFunction<NodeUse> fraction) {
        return of(observed, "node", observed.scenario().nodes(), run -> {
            SortedMap<Integer, Double> byId = new TreeMap<>();
            nodes(run).forEach(node -> byId.put(node.node(), fraction.applyAsDouble(node)));
            return byId;
        });
    }

    /** Returns the busiest replicas of the window, or all of the whole run if the window is empty. */
    static List<NodeUse> nodes(RunResult run) {
        WindowResult window = run.window();
        return window == null || window.busiestNodes().isEmpty() ? run.nodes() : window.busiestNodes();
    }

    private static List<MachineUse> machines(RunResult run) {
        WindowResult window = run.window();
        return Objects.requireNonNull(window == null || window.machines() == null ? run.machines() : window.machines());
    }

    private static Utilization of(
            ObservedRuns observed, String unit, int units, Function<RunResult, SortedMap<Integer, Double>> fractions) {
        int[] times = new int[units];
        double busiest = 0;
        double others = 0;
        for (RunResult run : observed.runs()) {
            SortedMap<Integer, Double> byId = fractions.apply(run);
            Map.Entry<Integer, Double> highest = Collections.max(byId.entrySet(), Map.Entry.comparingByValue());
            double all = byId.values().stream().mapToDouble(Double::doubleValue).sum();
            times[highest.getKey()]++;
            busiest += highest.getValue();
            others += byId.size() < units ? Double.NaN : (all - highest.getValue()) / Math.max(1, units - 1);
        }
        int id = Ints.indexOf(times, Ints.max(times));
        int runs = observed.runs().size();
        return new Utilization(busiest / runs, others / runs, unit, id, times[id], runs);
    }

    boolean isHigh() {
        return busiest >= HIGH;
    }

    String text(String resource, String verb) {
        return String.format(
                Locale.ROOT,
                "the busiest %s %s %.1f %% of the time under load (%s %d in %d of %d runs)%s",
                resource,
                verb,
                PERCENT * busiest,
                unit,
                id,
                times,
                runs,
                Double.isNaN(others)
                        ? ""
                        : "; the other " + unit + "s averaged " + NumberFormats.fixed(PERCENT * others, 1) + " %");
    }
}
