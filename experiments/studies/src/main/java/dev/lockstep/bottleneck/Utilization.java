package dev.lockstep.bottleneck;

import com.google.common.primitives.Doubles;
import com.google.common.primitives.Ints;
import dev.lockstep.scenario.MachineUse;
import dev.lockstep.scenario.NodeUse;
import dev.lockstep.scenario.RunResult;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * The utilization of one kind of resource while clients generate load. Work outside that period is assumed to be
 * negligible.
 *
 * @param busiest the utilization on the busiest unit, averaged over the runs
 * @param others the mean utilization on the other units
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
        return of(
                observed,
                "machine",
                run -> Objects.requireNonNull(run.machines()).stream()
                        .mapToDouble(machine -> Objects.requireNonNull(ofMachine.apply(machine)))
                        .toArray());
    }

    static Utilization ofReplicas(ObservedRuns observed, ToDoubleFunction<NodeUse> fraction) {
        return of(
                observed,
                "node",
                run -> run.nodes().stream().mapToDouble(fraction).toArray());
    }

    private static Utilization of(ObservedRuns observed, String unit, Function<RunResult, double[]> fractions) {
        int[] times = new int[fractions.apply(observed.runs().get(0)).length];
        for (RunResult run : observed.runs()) {
            double[] own = fractions.apply(run);
            times[Doubles.indexOf(own, Doubles.max(own))]++;
        }
        int id = Ints.indexOf(times, Ints.max(times));
        double busiest = observed.mean(run -> Doubles.max(fractions.apply(run)));
        double all = observed.mean(run -> Arrays.stream(fractions.apply(run)).sum());
        double loaded = observed.loadedShare();
        return new Utilization(
                Math.min(1, busiest / loaded),
                times.length == 1 ? 0 : Math.min(1, (all - busiest) / (times.length - 1) / loaded),
                unit,
                id,
                times[id],
                observed.runs().size());
    }

    boolean isHigh() {
        return busiest >= HIGH;
    }

    String text(String resource, String verb) {
        return String.format(
                Locale.ROOT,
                "the busiest %s %s %.1f %% of the time under load (%s %d in %d of %d runs); the other %ss averaged %.1f %%",
                resource,
                verb,
                PERCENT * busiest,
                unit,
                id,
                times,
                runs,
                unit,
                PERCENT * others);
    }
}
