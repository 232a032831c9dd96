package dev.lockstep.calibration;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.node.Internal;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.List;
import org.HdrHistogram.Histogram;

/** Rounds measurements to three significant digits. */
@Internal
public final class Rounded {

    private static final MathContext DIGITS = new MathContext(3);
    private static final List<Double> PROBABILITIES =
            List.of(0.0, 0.1, 0.25, 0.5, 0.75, 0.9, 0.95, 0.98, 0.99, 0.995, 0.998, 0.999, 0.9995, 0.9999);

    private Rounded() {}

    public static double number(double value) {
        return BigDecimal.valueOf(value).round(DIGITS).doubleValue();
    }

    public static Duration duration(double nanos) {
        return Duration.ofNanos(Math.round(number(nanos)));
    }

    static DurationDistribution quantiles(Histogram nanos) {
        return new DurationDistribution.Quantiles(PROBABILITIES.stream()
                .map(probability -> new DurationDistribution.Quantiles.Point(
                        probability, duration((double) nanos.getValueAtPercentile(100 * probability))))
                .toList());
    }
}
