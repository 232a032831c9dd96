package dev.lockstep.history;

import dev.lockstep.comparison.FieldDifference;
import dev.lockstep.history.TrendSeries.Batch;
import dev.lockstep.store.ChangedDefaults;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** Continues a trend across a runtime revision that has changed defaults, although its stored scenario then differs. */
final class RevisedScenarios {

    private record Variant(JsonNode scenario, List<String> hashes, IntSummaryStatistics revisions) {

        boolean continues(Variant earlier) {
            return earlier.revisions.getMax() < revisions.getMin()
                    && ChangedDefaults.applyTo(earlier.scenario, scenario).equals(scenario);
        }

        int distanceTo(Variant other) {
            return FieldDifference.between(scenario, other.scenario).size();
        }
    }

    private RevisedScenarios() {}

    /**
     * Moves the hashes of each scenario to the scenario that continues it in a later revision.
     *
     * @param hashes the hashes of each distinct scenario
     * @param batches returns the runs of a hash
     */
    static void join(Map<JsonNode, List<String>> hashes, Function<String, List<Batch>> batches) {
        List<Variant> variants = hashes.entrySet().stream()
                .map(one -> new Variant(
                        one.getKey(),
                        one.getValue(),
                        one.getValue().stream()
                                .flatMap(hash -> batches.apply(hash).stream())
                                .mapToInt(Batch::runtimeRevision)
                                .summaryStatistics()))
                .sorted(Comparator.comparingInt(variant -> variant.revisions.getMin()))
                .toList();
        for (Variant later : variants) {
            // a scenario that set a field which the later one leaves to its default fits too, but differs in more
            variants.stream()
                    .filter(earlier -> hashes.containsKey(earlier.scenario) && later.continues(earlier))
                    .min(Comparator.comparingInt(later::distanceTo))
                    .ifPresent(earlier -> later.hashes.addAll(hashes.remove(earlier.scenario)));
        }
    }
}
