package dev.lockstep.report;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.data.DurationText;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scorecard.Criterion;
import dev.lockstep.scorecard.ProtocolScores;
import dev.lockstep.sweep.Estimate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * States the timeouts, read modes and durability that differ between the columns of a scorecard, because they can decide a row
 * more than the protocol does. Protocols declare no read mode or durability, so those options are recognized by name.
 */
final class ColumnSettings {

    private static final Pattern TIMEOUT = Pattern.compile("(?i)timeout\\w*=");
    private static final Pattern READS =
            Pattern.compile("(?i)\\b(read|query)\\w*\\.?(mode|only|option|policy|consistency)=|(\\br|(?-i:R))eads=");
    private static final Pattern DURABILITY = Pattern.compile("(?i)(persistence|durable|durability|fsync|forceSync)=");

    private ColumnSettings() {}

    /** Returns a sentence for each kind of setting that differs, or an empty string. */
    static String of(List<ProtocolScores> columns) {
        return (sentence("Timeouts differ", columns, ColumnSettings::timeouts)
                        + sentence("Reads differ", columns, ColumnSettings::reads)
                        + sentence("Durability differs", columns, ColumnSettings::durability))
                .strip();
    }

    private static String sentence(
            String subject, List<ProtocolScores> columns, Function<ProtocolScores, List<String>> settings) {
        Map<String, List<String>> names = new LinkedHashMap<>();
        for (ProtocolScores column : columns) {
            names.computeIfAbsent(String.join(", ", settings.apply(column)), unseen -> new ArrayList<>())
                    .add(column.name());
        }
        return names.size() < 2
                ? ""
                : names.entrySet().stream()
                        .map(same -> same.getKey() + " (" + String.join(", ", same.getValue()) + ")")
                        .collect(Collectors.joining("; ", subject + ": ", ". "));
    }

    private static List<String> timeouts(ProtocolScores column) {
        List<String> declared = column.contender().scenario().deployment().timeouts().stream()
                .map(DurationText::format)
                .toList();
        List<String> named = options(column, TIMEOUT);
        named.removeIf(
                option -> !declared.isEmpty() && declared.stream().noneMatch(value -> option.endsWith("=" + value)));
        if (!named.isEmpty()) {
            return named;
        }
        return declared.isEmpty() ? List.of("none declared") : declared;
    }

    private static List<String> reads(ProtocolScores column) {
        List<String> settings = options(column, READS);
        if (!column.contender().isLinearizable()) {
            settings.add("may be stale");
        }
        return settings.isEmpty() ? List.of("linearizable") : settings;
    }

    private static List<String> durability(ProtocolScores column) {
        List<String> settings = options(column, DURABILITY);
        Estimate fsyncs = column.score(Criterion.FSYNCS).estimate();
        if (fsyncs != null) {
            settings.add(fsyncs.mean() > 0 ? "fsyncs" : "no fsyncs");
        }
        return settings.isEmpty() ? List.of("not measured") : settings;
    }

    /** Returns whether a protocol syncs on a timer, so that no response waits for it. */
    static boolean syncsPeriodically(ProtocolScores column) {
        return options(column, DURABILITY).stream().anyMatch(option -> option.endsWith("=PERIODIC"));
    }

    /** Returns the matching options as {@code path=value}. */
    private static List<String> options(ProtocolScores column, Pattern wanted) {
        List<String> options = new ArrayList<>();
        addOptions("", ScenarioTree.of(column.contender().scenario()).toJson().path("options"), options);
        options.removeIf(option ->
                !wanted.matcher(option.substring(0, option.indexOf('=') + 1)).find());
        return options;
    }

    private static void addOptions(String prefix, JsonNode object, List<String> options) {
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            JsonNode value = field.getValue();
            if (value.isObject()) {
                addOptions(prefix + field.getKey() + ".", value, options);
            } else if (value.isValueNode() && !value.isNull()) {
                options.add(prefix + field.getKey() + "=" + value.asText());
            }
        }
    }
}
