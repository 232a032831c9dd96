package dev.lockstep.released;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.sweep.StoredRun;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;

/** The thresholds that a user might have put on a healthy run, with so much slack that no correction of a metric may cross them. */
final class GenerousBounds {
    private static final int MIN_OPERATIONS = 50;
    private static final double MIN_SUCCEEDED_SHARE = 0.95;

    private GenerousBounds() {}

    static ObjectNode withoutFaults(ObjectNode scenario) {
        return scenario.remove(List.of("faults", "randomFaults", "churn", "administration", "randomAdministration"));
    }

    /** Returns the {@code --threshold} options, each after a space, or nothing if the run has not served its load. */
    static String options(StoredRun run) {
        Map<String, Double> values = run.figures();
        if (values.getOrDefault("operationsSucceeded", 0.0) < MIN_OPERATIONS
                || values.getOrDefault("succeededShare", 0.0) < MIN_SUCCEEDED_SHARE
                || values.getOrDefault("downtimeSeconds", 0.0) > 0) {
            return "";
        }
        StringBuilder options = new StringBuilder();
        bounds().forEach((relation, bound) -> {
            String metric = relation.substring(0, relation.length() - 1);
            Double value = values.get(metric);
            if (value != null && !run.lowerBounds().contains(metric)) {
                options.append(String.format(Locale.ROOT, " --threshold %s%.3f", relation, bound.applyAsDouble(value)));
            }
        });
        return options.toString();
    }

    /**
     * Returns the options that also hold for a different run of the scenario. With datagrams, a request may be overdue at its end by chance,
     * and one such request makes the mean and maximum latency lower bounds, which meet no threshold.
     */
    static String forAnotherRun(String options, ObjectNode scenario, StoredRun otherRun) {
        boolean hasOverdueRequest = scenario.at("/network/ordering").asText().equals("DATAGRAM")
                && otherRun.lowerBounds().contains("latencyMaxMillis");
        return hasOverdueRequest ? options.replaceAll(" --threshold latency(Mean|Max)Millis\\S+", "") : options;
    }

    /** Returns each bound as a function of the release's value. */
    private static Map<String, DoubleUnaryOperator> bounds() {
        Map<String, DoubleUnaryOperator> bounds = new LinkedHashMap<>();
        for (String statistic : List.of("Mean", "P50", "P99", "Max")) {
            bounds.put("latency" + statistic + "Millis<", millis -> 4 * millis + 2000);
        }
        bounds.put("steadyLatencyP99Millis<", millis -> 4 * millis + 2000);
        bounds.put("operationsPerSecond>", rate -> rate / 4);
        bounds.put("succeededShare>", share -> share - 0.2);
        bounds.put("availability>", share -> share * 0.75);
        bounds.put("failedShare<", share -> share + 0.2);
        bounds.put("downtimeSeconds<", seconds -> seconds + 2);
        bounds.put("longestDowntimeSeconds<", seconds -> seconds + 2);
        bounds.put("messagesPerOperation<", messages -> 4 * messages + 10);
        return bounds;
    }
}
