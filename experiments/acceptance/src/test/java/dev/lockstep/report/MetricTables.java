package dev.lockstep.report;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import dev.lockstep.protocol.Metric;
import dev.lockstep.report.MetricReference.Scope;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes the tables of the reference page on metrics, in which each definition appears once. */
final class MetricTables {

    private static final String SAMPLED = "Mean of the samples: ";
    private static final Pattern STATISTIC =
            Pattern.compile("^(Mean|Median|Longest|\\S+ percentile)(?: of(?: the)?)? (?!time in the named)");

    private MetricTables() {}

    /** Returns a Markdown section for each scope, and one for the phases. Protocols with equal metrics share a section. */
    static List<String> of(MetricReference reference) {
        List<String> sections = new ArrayList<>();
        group(reference.scopes(), scope -> withoutPhases(scope.metrics()))
                .forEach((metrics, scopes) -> sections.add(section(title(scopes), metrics)));
        List<Metric> phases = reference.scopes().stream()
                .flatMap(scope -> scope.metrics().stream())
                .filter(MetricTables::isOfPhase)
                .distinct()
                .toList();
        sections.add(section("Phases of an operation", phases));
        return sections;
    }

    private static List<Metric> withoutPhases(List<Metric> metrics) {
        return metrics.stream().filter(metric -> !isOfPhase(metric)).toList();
    }

    private static boolean isOfPhase(Metric metric) {
        return metric.name().startsWith("phase");
    }

    private static String title(List<Scope> scopes) {
        return scopes.size() == 1
                ? scopes.get(0).title()
                : scopes.stream().map(Scope::name).collect(joining(" and ", "Protocols ", ""));
    }

    private static String section(String title, List<Metric> metrics) {
        StringBuilder section = new StringBuilder("\n## " + title + "\n");
        group(metrics, metric -> metric.definition().startsWith(SAMPLED))
                .forEach((isSampled, rows) -> section.append(isSampled ? samples(rows) : table(rows)));
        return section.toString();
    }

    private static String samples(List<Metric> metrics) {
        return metrics.stream()
                .map(metric -> names(metric) + subjectUnlessInName(metric))
                .collect(joining(
                        ",\n",
                        "\nThese are means of the samples, in the unit that the name gives; `operation_` means per operation:\n",
                        ".\n"));
    }

    private static String subjectUnlessInName(Metric metric) {
        String subject = metric.definition().replace(SAMPLED, "").replaceFirst("(, in \\S+)?\\.$", "");
        return Stream.of(subject.split(" ", -1)).allMatch(metric.name()::contains) ? "" : " (" + subject + ")";
    }

    private static String table(List<Metric> metrics) {
        StringBuilder table = new StringBuilder("\n| name (alias) | definition |\n|---|---|\n");
        group(metrics, MetricTables::familyDefinition).forEach((shared, family) -> {
            String names = family.stream().map(MetricTables::names).collect(joining(", "));
            String definition = family.size() > 1
                    ? withStatistics(shared, family)
                    : family.get(0).definition();
            table.append("| " + names + " | " + definition + " |\n");
        });
        return table.toString();
    }

    /** Restores the statistics that a shared definition omits, in the order of the names. */
    private static String withStatistics(String shared, List<Metric> family) {
        String statistics = family.stream()
                .flatMap(metric -> STATISTIC.matcher(metric.definition()).results())
                .map(match -> match.group(1).toLowerCase(Locale.ROOT))
                .collect(joining(", "));
        return statistics.isEmpty() || !shared.startsWith("The ") ? shared : shared + " In order: " + statistics + ".";
    }

    /** Returns a metric's definition without its statistic, phase or kind of request. Metrics for which it is equal share a row. */
    private static String familyDefinition(Metric metric) {
        return metric.definition()
                .replaceFirst("^Like \\S+ for the whole run", "The metric without the prefix, for the whole run")
                .replaceFirst("^Like \\S+ for (reads|writes) only", "The statistic of latency for $1 only")
                .replaceFirst("the phase \".*\"", "the named phase")
                .replaceFirst("^Availability of \\S+ requests", "Availability of the named kind of request")
                .replaceFirst(STATISTIC.pattern(), "The ");
    }

    private static String names(Metric metric) {
        return Stream.concat(
                        Stream.of("`" + metric.name() + "`"),
                        metric.aliases().stream().map(alias -> "(`" + alias + "`)"))
                .collect(joining(" "));
    }

    private static <K, T> Map<K, List<T>> group(List<T> items, Function<T, K> key) {
        return items.stream().collect(groupingBy(key, LinkedHashMap::new, toList()));
    }
}
