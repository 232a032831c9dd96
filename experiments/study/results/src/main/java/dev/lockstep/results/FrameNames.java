package dev.lockstep.results;

import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.lockstep.metric.MetricLabel;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RecordClass;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.ArmGrid;
import dev.lockstep.sweep.Arms;
import java.lang.reflect.RecordComponent;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The names under which figures and printed tables show the labels of a {@link Frame} and their values. They are derived from the
 * names that fields and constants are declared with, so the options of any protocol have them: {@code options.maxBatchSize} reads
 * {@code max batch size}, and {@code PUSH_PULL} reads {@code push pull}. A name that the user has chosen is never changed, and neither are
 * names that would become equal.
 */
@Internal
public final class FrameNames {
    /** The labels that set the rate of an open loop. */
    public static final Pattern RATE = Pattern.compile("offered|(workload\\.(.*\\.)?)?rate");

    private static final Set<String> FIELDS = RecordClass.of(Scenario.class).components().stream()
            .map(RecordComponent::getName)
            .collect(Collectors.toUnmodifiableSet());

    private static final Splitter PATH = Splitter.onPattern("[.\\[\\]]").omitEmptyStrings();

    /** The parts of a path that only say where a field is, or which form it has. */
    private static final Pattern STRUCTURE = Pattern.compile("\\d+|options|settings|extra|experiment|faults|workload"
            + "|openLoop|closedLoop|operations|topology|mesh|constant|uniform|exponential|normal|logNormal|enabled");

    /** Fields whose names are no nouns. */
    private static final Map<String, String> NOUNS = Map.of("at", "time", "lasts", "duration", "every", "interval");

    private static final Map<String, String> PARTICIPLES =
            Map.of("crash", "crashed", "kill", "killed", "stop", "stopped", "pause", "paused", "isolate", "isolated");

    private static final Map<String, MetricLabel> OF_TABLES = Map.of(
            ArmGrid.ARM, new MetricLabel("configuration", ""),
            Frame.FROM, new MetricLabel("from", "s"),
            Frame.UNTIL, new MetricLabel("until", "s"));

    private static final Set<String> LEADING = Set.of("protocol", ArmGrid.ARM);

    /** The labels whose values say what they are. */
    private static final Set<String> SELF_EXPLANATORY =
            Set.of(ArmGrid.ARM, ArmGrid.VARIANT, "protocol", "kind", Frame.CHANGE, Frame.EFFECT);

    private static final Pattern WORD = Pattern.compile("(?!(?i:true|false|null|auto|none|on|off)$)\\p{L}.*");

    /** An enum constant. One with under four letters, or without a vowel in its first word, is taken for an acronym. */
    private static final Pattern CONSTANT = Pattern.compile("(?=.{4})[A-Z]*[AEIOU][A-Z_]*");

    private static final Pattern FILE = Pattern.compile("(?:[^=]*[/\\\\])?([^=/\\\\]+)\\.(?:ya?ml|json|csv)");

    /** The name of an arm that {@code --arm} has made, unless its values have a structure. */
    private static final Pattern ASSIGNMENTS = Pattern.compile("[a-z][\\w.-]*=[^\"'{}\\[\\]]+");

    private final Frame frame;
    private final Map<String, Map<String, String>> valuesByLabel = new HashMap<>();

    public FrameNames(Frame frame) {
        this.frame = frame;
    }

    /** Returns a table whose figures name its arms as the table does, for a page that has both. */
    public static Frame withArmsAsTyped(Frame table) {
        Frame named = table;
        if (table.labels().contains(ArmGrid.ARM)) {
            for (String arm : table.valuesOf(ArmGrid.ARM)) {
                named = ASSIGNMENTS.matcher(arm).matches() ? named.titled(arm, arm) : named;
            }
        }
        return named;
    }

    /** Returns the name and the unit of a label. */
    public MetricLabel heading(String label) {
        MetricLabel derived = derived(label);
        String chosen = frame.titles().get(label);
        if (chosen != null) {
            return new MetricLabel(chosen, chosen.endsWith(")") ? "" : derived.unit());
        }
        boolean isTaken = frame.labels().stream()
                .anyMatch(other -> !other.equals(label) && derived(other).equals(derived));
        return isTaken ? new MetricLabel(label, derived.unit()) : derived;
    }

    /** Returns the name of a value of a label. */
    public String value(String label, String value) {
        return values(label).getOrDefault(value, value);
    }

    /**
     * Returns the name of the rows with these values of these labels, such as {@code raft, nodes=5}. It begins with the protocol or arm,
     * because the first part of a name selects the colour of a line.
     */
    public String rows(List<String> labels, List<String> values) {
        return IntStream.range(0, labels.size())
                .filter(i -> !values.get(i).isEmpty())
                .boxed()
                .sorted(Comparator.comparing(i -> !LEADING.contains(labels.get(i))))
                .map(i -> {
                    String label = labels.get(i);
                    String value = value(label, values.get(i));
                    boolean isAmbiguous = WORD.matcher(value).matches()
                            && labels.stream()
                                    .anyMatch(other -> !other.equals(label)
                                            && values(other).containsValue(value));
                    return setting(label, value, isAmbiguous);
                })
                .collect(Collectors.joining(", "));
    }

    /** Returns a copy of the table that has these names as its headings and labels. */
    public Frame applied() {
        Frame named = frame.with(
                frame.labels(),
                frame.metrics(),
                Lists.transform(
                        frame.rows(),
                        row -> row.withLabels(IntStream.range(0, frame.labels().size())
                                .mapToObj(i -> value(
                                        frame.labels().get(i), row.labels().get(i)))
                                .toList())));
        for (String label : frame.labels()) {
            named = named.titled(label, heading(label).title());
        }
        return named;
    }

    /** A word needs no heading, unless another label has it too. */
    private String setting(String label, String value, boolean isAmbiguous) {
        if (SELF_EXPLANATORY.contains(label) || (WORD.matcher(value).matches() && !isAmbiguous)) {
            return value;
        }
        MetricLabel heading = heading(label);
        boolean lacksUnit = !heading.unit().isEmpty() && value.matches("[\\d.]+");
        return heading.text() + (label.equals("node") ? " " : "=") + value + (lacksUnit ? " " + heading.unit() : "");
    }

    private Map<String, String> values(String label) {
        return valuesByLabel.computeIfAbsent(label, first -> {
            if (frame.parts().contains(label)) {
                return Map.of();
            }
            List<String> all = frame.valuesOf(label);
            Map<String, String> names =
                    Maps.toMap(all, value -> frame.titles().containsValue(value) ? value : derived(label, value));
            return Set.copyOf(names.values()).size() == all.size() ? names : Maps.toMap(all, value -> value);
        });
    }

    private String derived(String label, String value) {
        boolean isArm = label.equals(ArmGrid.ARM);
        Matcher file = FILE.matcher(value);
        if (file.matches() && (isArm || isField(label))) {
            return file.group(1);
        } else if (isArm && ASSIGNMENTS.matcher(value).matches()) {
            return Arms.assignments(value).stream()
                    .map(assignment -> assignment.split("=", 2))
                    .map(sides -> sides.length < 2 ? sides[0] : setting(sides[0], derived(sides[0], sides[1]), false))
                    .collect(Collectors.joining(", "));
        }
        return isField(label) && CONSTANT.matcher(value).matches()
                ? value.toLowerCase(Locale.ROOT).replace('_', ' ')
                : value;
    }

    /** Any other label is the user's own, or one of the table. */
    private static boolean isField(String label) {
        return !label.contains(" ")
                && PATH.splitToList(label).stream()
                        .limit(1)
                        .anyMatch(first ->
                                FIELDS.contains(first) || first.equals("settings") || first.equals("experiment"));
    }

    /** A field is named by the end of its path, up to the first part that gives it two words: {@code network loss}, but {@code round trip}. */
    private static MetricLabel derived(String label) {
        if (RATE.matcher(label).matches()) {
            return new MetricLabel("offered load", "op/s");
        } else if (!isField(label)) {
            return OF_TABLES.getOrDefault(label, new MetricLabel(label, ""));
        }
        List<String> parts = PATH.splitToList(label).stream()
                .filter(STRUCTURE.asMatchPredicate().negate())
                .map(part -> NOUNS.getOrDefault(part, part))
                .toList();
        if (parts.isEmpty()) {
            return new MetricLabel(label, "");
        }
        String name = parts.getLast();
        String owner = parts.size() < 2 || !name.matches("[a-z\\d]+") ? "" : parts.get(parts.size() - 2);
        if (label.startsWith("costs.")) {
            return MetricLabel.derived(name + ".cost", Metric.Unit.NUMBER);
        }
        return MetricLabel.derived(
                (name.matches("nodes?|machines?") ? PARTICIPLES.getOrDefault(owner, owner) : owner) + "." + name,
                name.endsWith("Millis")
                        ? Metric.Unit.MILLIS
                        : name.endsWith("Seconds") ? Metric.Unit.SECONDS : Metric.Unit.NUMBER);
    }
}
