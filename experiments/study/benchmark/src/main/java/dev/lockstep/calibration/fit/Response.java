package dev.lockstep.calibration.fit;

import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * A cheap substitute for simulating one benchmark: its time per request as a linear function of the parameters. That
 * holds as long as the bottleneck and the batching stay the same.
 *
 * @param fixed the time that no parameter explains
 * @param slopes the time per unit of each parameter
 */
record Response(double fixed, Parameters slopes) {

    /** Large enough for its effect to exceed the noise of a short run. */
    private static final double STEP = 0.4;

    /** Measures the slopes by finite differences. The time at {@code origin} is about 1. */
    static Response at(Parameters origin, Predicate<Parameter> isRelevant, ToDoubleFunction<Parameters> throughput) {
        double before = throughput.applyAsDouble(origin);
        Parameters slopes = Parameters.of(parameter -> {
            if (!isRelevant.test(parameter)) {
                return 0;
            }
            double elasticity = (before / throughput.applyAsDouble(origin.scaled(parameter, 1 + STEP)) - 1) / STEP;
            return Math.clamp(elasticity, 0, 1) / origin.get(parameter);
        });
        return new Response(Math.max(0, 1 - new Response(0, slopes).time(origin)), slopes);
    }

    double time(Parameters parameters) {
        double time = fixed;
        for (Parameter parameter : Parameter.values()) {
            time += slopes.get(parameter) * parameters.get(parameter);
        }
        return time;
    }

    /** Returns the fraction of the time that is due to a parameter. */
    double fraction(Parameter parameter, Parameters parameters) {
        return slopes.get(parameter) * parameters.get(parameter) / time(parameters);
    }
}
