package dev.lockstep.calibration;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.scenario.SharedProcess;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Splits the CPU time of threads into work and wake-up overhead. A thread wakes up once per message under light load
 * and once per hundreds of messages under heavy load, so stages at both extremes separate the two costs.
 */
final class ProcessFit {

    private static final int WAKE_UP = 0;
    private static final int WORK = 1;

    private final List<Stage> stages;
    private final double[] replicas;

    /** Fits stages in which callbacks were not timed, ordered from the lightest load to the heaviest. */
    ProcessFit(List<Stage> stages, CallbackFit callbacks) {
        this.stages = stages;
        replicas = fit(
                Stage::replicas,
                stage -> stage.replicas().stream()
                        .mapToDouble(callbacks::nanosOf)
                        .sum(),
                Stage::replicasNanos);
    }

    /**
     * Returns the thread CPU time per nanosecond of timed callback work, which includes the overhead of message
     * delivery.
     */
    double scale() {
        return replicas[WORK];
    }

    SharedProcess process(int cores) {
        // Under heavier loads, wake-up delays come from waiting for cores, which the model simulates separately.
        Histogram wakeUpDelayNanos = new Histogram(2);
        stages.get(0).replicas().forEach(probe -> wakeUpDelayNanos.add(probe.wakeUpDelayNanos()));
        return new SharedProcess(
                cores,
                Rounded.quantiles(wakeUpDelayNanos),
                Rounded.duration(replicas[WAKE_UP]),
                costs(fit(Stage::clients, stage -> Stage.callbacks(stage.clients()), Stage::clientsNanos)),
                costs(fit(stage -> List.of(stage.conductor()), Stage::callbacks, Stage::conductorNanos)),
                collector());
    }

    private SharedProcess.@Nullable Collector collector() {
        List<Duration> pauses = stages.stream()
                .flatMap(stage -> stage.pauses().stream())
                .map(pause -> Rounded.duration((double) pause.toNanos()))
                .toList();
        if (pauses.isEmpty()) {
            return null;
        }
        double weight = clientWeight();
        double callbacks = stages.stream()
                .mapToDouble(stage -> Stage.callbacks(stage.replicas()) + weight * Stage.callbacks(stage.clients()))
                .sum();
        return new SharedProcess.Collector(
                Math.max(1, Math.round(callbacks / pauses.size())), new DurationDistribution.Empirical(pauses), weight);
    }

    /**
     * Collections follow the allocation. A heavy load is batched, so each callback of a replica handles the values of more operations.
     * Those bytes are proportional to the clients' callbacks instead.
     */
    private double clientWeight() {
        LeastSquares fit = new LeastSquares(2);
        for (Stage stage : stages) {
            double bytes = stage.allocatedBytes();
            if (bytes > 0) {
                fit.add(new double[] {stage.callbacks() / bytes, Stage.callbacks(stage.clients()) / bytes}, 1);
            }
        }
        double[] bytesPerCallback = fit.solve();
        return bytesPerCallback[0] > 0 ? Rounded.number(1 + bytesPerCallback[1] / bytesPerCallback[0]) : 1;
    }

    private double[] fit(
            Function<Stage, List<NodeProbe>> probes, ToDoubleFunction<Stage> work, ToDoubleFunction<Stage> cpuNanos) {
        LeastSquares fit = new LeastSquares(2);
        for (Stage stage : stages) {
            // Minimize relative errors, so that every load has the same weight.
            double nanos = Math.max(1, cpuNanos.applyAsDouble(stage));
            fit.add(new double[] {Stage.wakeUps(probes.apply(stage)) / nanos, work.applyAsDouble(stage) / nanos}, 1);
        }
        return fit.solve();
    }

    private static SharedProcess.ThreadCosts costs(double[] coefficients) {
        return new SharedProcess.ThreadCosts(
                Rounded.duration(coefficients[WAKE_UP]), Rounded.duration(coefficients[WORK]));
    }
}
