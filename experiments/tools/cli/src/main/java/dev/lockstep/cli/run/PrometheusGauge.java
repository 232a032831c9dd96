package dev.lockstep.cli.run;

import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.serve.PrometheusText;
import java.util.Locale;

/**
 * A gauge in the base unit that Prometheus prescribes.
 *
 * @param scale the size of the unit in which values are measured, in base units
 */
record PrometheusGauge(String name, double scale, String help) {

    private static final double MEBIBYTE = 1 << 20;
    private static final double MILLI = 1e-3;
    private static final double MICRO = 1e-6;

    static PrometheusGauge ofMillis(String stem, String help) {
        return new PrometheusGauge(stem + "_seconds", MILLI, help);
    }

    static PrometheusGauge of(ResourceFigure figure) {
        String stem = figure.name().toLowerCase(Locale.ROOT);
        String help = figure.label() + (figure.unit().isPerOperation() ? ", per successful operation" : "");
        return switch (figure.unit()) {
            case MEBIBYTES -> new PrometheusGauge(stem + "_bytes", MEBIBYTE, help);
            case MEBIBYTES_PER_SECOND -> new PrometheusGauge(stem + "_bytes_per_second", MEBIBYTE, help);
            case MILLIS_PER_SECOND -> new PrometheusGauge(stem + "_ratio", MILLI, help + ", in seconds per second");
            case MILLIS -> new PrometheusGauge(stem + "_seconds", MILLI, help);
            case MICROS_PER_OPERATION -> new PrometheusGauge(stem + "_seconds", MICRO, help);
            case CORES, PER_SECOND, NUMBER, BYTES_PER_OPERATION, PER_OPERATION ->
                new PrometheusGauge(figure.column(), 1, help);
        };
    }

    /** Adds a value, given in the unit of its measurement. */
    void addTo(PrometheusText text, double value) {
        text.add(name, "gauge", help, value * scale);
    }
}
