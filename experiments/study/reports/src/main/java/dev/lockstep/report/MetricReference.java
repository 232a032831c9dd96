package dev.lockstep.report;

import dev.lockstep.metric.CommonMetrics;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.ProtocolCost;
import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.results.Wrapping;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The contents of the metric registry, for {@code lockstep list metrics} and the reference page. */
@Internal
public final class MetricReference {

    /** Metrics that belong together: those of a protocol, or those of one part of Lockstep. */
    record Scope(String name, String title, List<Metric> metrics, List<Metric> perGroup) {
        @Nullable
        String groups(Metric metric) {
            return perGroup.contains(metric) ? word(metric.aggregation()) : null;
        }
    }

    private final List<Scope> scopes = new ArrayList<>();

    /** Creates a reference of the common metrics and those of the given protocols. */
    public MetricReference(List<Protocol<?>> protocols) {
        List<Metric> common = MetricRegistry.common()
                .with(List.of(CommonMetrics.NODE_FAILURES))
                .with(CommonMetrics.OF_CHURN)
                .all();
        scopes.add(new Scope("common", "Every protocol", common, List.of()));
        for (Protocol<?> protocol : protocols) {
            scopes.add(new Scope(
                    protocol.name(),
                    "Protocol " + protocol.name(),
                    MetricRegistry.of(protocol).specific(),
                    protocol.metrics()));
        }
        scopes.add(new Scope("requested", "Simulations, only with --measure", ProtocolCost.metrics(), List.of()));
        List<Metric> bench = Stream.concat(CommonMetrics.OF_HEAP.stream(), CommonMetrics.OF_SCALING.stream())
                .toList();
        scopes.add(new Scope("bench", "Benchmark suites only", bench, List.of()));
        scopes.add(new Scope("real", "Real threads and processes", ResourceMetrics.REGISTERED, List.of()));
        scopes.add(new Scope("history", "History trends only", CommonMetrics.OF_HISTORY, List.of()));
    }

    /** Prints each metric with its properties and its definition. */
    public void print(PrintStream out) {
        for (Scope scope : scopes) {
            out.println(scope.title() + ":");
            for (Metric metric : scope.metrics()) {
                String groups = scope.groups(metric);
                printWrapped(
                        out,
                        "  " + names(metric) + "   unit: " + word(metric.unit()) + "; better: "
                                + word(metric.direction()) + (groups == null ? "" : "; groups: " + groups)
                                + (metric.isHeadline() ? "; headline" : "") + (metric.isReach() ? "; reach" : ""));
                printWrapped(
                        out,
                        "      " + metric.definition()
                                + (metric.absence().isEmpty() ? "" : " Absent when " + metric.absence() + "."));
            }
            out.println();
        }
    }

    private static void printWrapped(PrintStream out, String line) {
        Wrapping.of(line, 6).forEach(out::println);
    }

    /** Returns the metrics as the fields of a JSON object. */
    public Map<String, Object> toJson() {
        return Map.of(
                "metrics",
                scopes.stream()
                        .flatMap(scope -> scope.metrics().stream().map(metric -> toJson(scope, metric)))
                        .toList());
    }

    private static Map<String, @Nullable Object> toJson(Scope scope, Metric metric) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("name", metric.name());
        json.put("aliases", metric.aliases());
        json.put("scope", scope.name());
        json.put("unit", word(metric.unit()));
        json.put("better", word(metric.direction()));
        json.put("definition", metric.definition());
        json.put("absentWhen", metric.absence().isEmpty() ? null : metric.absence());
        json.put("groups", scope.groups(metric));
        json.put("headline", metric.isHeadline());
        json.put("reach", metric.isReach());
        json.put("revision", metric.revision());
        return json;
    }

    /** Returns the scopes, with that of the common metrics first. */
    List<Scope> scopes() {
        return List.copyOf(scopes);
    }

    private static String names(Metric metric) {
        return Stream.concat(Stream.of(metric.name()), metric.aliases().stream())
                .collect(Collectors.joining(", "));
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
