package dev.lockstep.validation;

import dev.lockstep.results.TextTable;
import dev.lockstep.validation.Samples.Quantity;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;
import org.apache.commons.math3.stat.descriptive.rank.Percentile.EstimationType;

/** Prints real and predicted samples side by side. */
final class Comparison {

    static final String INCIDENT_HEADER = """
            | incident | etcd | quantity | real median (p10 to p90) | n | predicted | n | error | target |
            |---|---|---|---|---|---|---|---|---|""";

    private static final double TOLERANCE = 0.25;

    private Comparison() {}

    /** Markdown rows under {@link #INCIDENT_HEADER}. The median of elections must be equal, the others within 25 %. */
    static String incidentRows(Incident incident, String version, Samples real, Samples predicted) {
        StringJoiner rows = new StringJoiner("\n");
        for (Quantity quantity : List.of(Quantity.ELECTIONS, Quantity.LONGEST_OUTAGE, Quantity.FAILED_WRITES)) {
            List<Double> measured = real.of(quantity);
            List<Double> simulated = predicted.of(quantity);
            boolean exact = quantity == Quantity.ELECTIONS;
            double median = percentile(measured, 50);
            boolean met = Math.abs(percentile(simulated, 50) - median) <= (exact ? 0 : TOLERANCE * median);
            rows.add(format(
                    "| %s | %s | %s | %s | %d | %s | %d | %s | %s |",
                    incident,
                    version,
                    quantity.label,
                    summary(quantity, measured),
                    measured.size(),
                    summary(quantity, simulated),
                    simulated.size(),
                    exact ? "" : error(quantity, measured, simulated),
                    met ? "met" : "missed"));
        }
        return rows.toString();
    }

    /** One row for each quantity that either side observed. The error is that of the predicted median. */
    static String table(Samples real, Samples predicted) {
        TextTable table = new TextTable()
                .text("quantity")
                .figures("real median (p10 to p90)")
                .figures("n")
                .figures("predicted")
                .figures("n")
                .figures("error");
        for (Quantity quantity : Quantity.values()) {
            List<Double> measured = real.of(quantity);
            List<Double> simulated = predicted.of(quantity);
            if (!measured.isEmpty() || !simulated.isEmpty()) {
                table.row(
                        quantity.label,
                        summary(quantity, measured),
                        format("%,d", measured.size()),
                        summary(quantity, simulated),
                        format("%,d", simulated.size()),
                        error(quantity, measured, simulated));
            }
        }
        return table.toString();
    }

    private static String summary(Quantity quantity, List<Double> values) {
        if (values.isEmpty()) {
            return "none";
        }
        if (quantity.indicator) {
            long count = values.stream().filter(value -> value > 0).count();
            return format("%,d (%.1f %%)", count, 100.0 * count / values.size());
        }
        if (quantity == Quantity.ELECTIONS) {
            return format(
                    "%.1f (%.1f to %.1f)", percentile(values, 50), percentile(values, 10), percentile(values, 90));
        }
        return format("%,.0f (%,.0f to %,.0f)", percentile(values, 50), percentile(values, 10), percentile(values, 90));
    }

    private static String error(Quantity quantity, List<Double> real, List<Double> predicted) {
        if (quantity.indicator || real.isEmpty() || predicted.isEmpty() || percentile(real, 50) == 0) {
            return "";
        }
        return format("%+.1f %%", 100 * (percentile(predicted, 50) / percentile(real, 50) - 1));
    }

    static double percentile(List<Double> values, double percent) {
        return new Percentile()
                .withEstimationType(EstimationType.R_7)
                .evaluate(values.stream().mapToDouble(Double::doubleValue).toArray(), percent);
    }

    private static String format(String pattern, Object... arguments) {
        return String.format(Locale.ROOT, pattern, arguments);
    }
}
