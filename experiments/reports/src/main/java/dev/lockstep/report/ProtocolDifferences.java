package dev.lockstep.report;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.data.DurationText;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.runlog.RowConditions;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.syntax.LossText;
import dev.lockstep.scorecard.Criterion;
import dev.lockstep.scorecard.ProtocolScores;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.workload.OperationKinds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * States how the protocols of a study differ in timeouts, reads and durability, because that can
 * decide a result more than the protocols do. Only timeouts are declared, so the other options are recognized by name.
 */
final class ProtocolDifferences {

    private static final Pattern TIMEOUT = Pattern.compile("(?i)timeout\\w*=");
    private static final Pattern READS =
            Pattern.compile("(?i)\\b(read|query)\\w*\\.?(mode|only|option|policy|consistency)=|(\\br|(?-i:R))eads=");
    private static final Pattern DURABILITY = Pattern.compile("(?i)(persistence|durable|durability|fsync|forceSync)=");

    /** A column of a scorecard, or a row of another study. Several rows may have the same name. */
    private record Subject(
            String name,
            Scenario scenario,
            JsonNode options,
            boolean isLinearizable,
            @Nullable Double fsyncs,
            double p99Millis) {

        Subject(String name, Scenario scenario, boolean isLinearizable, @Nullable Double fsyncs, double p99Millis) {
            this(name, scenario, ScenarioTree.of(scenario).toJson().path("options"), isLinearizable, fsyncs, p99Millis);
        }

        /** Returns the matching options as {@code path=value}. */
        List<String> matching(Pattern wanted) {
            List<String> found = new ArrayList<>();
            addOptions("", options, found);
            found.removeIf(option -> !wanted.matcher(option.substring(0, option.indexOf('=') + 1))
                    .find());
            return found;
        }
    }

    private final List<Subject> subjects;

    private ProtocolDifferences(Stream<Subject> subjects) {
        this.subjects = subjects.toList();
    }

    static ProtocolDifferences ofColumns(List<ProtocolScores> columns) {
        return new ProtocolDifferences(columns.stream().map(column -> {
            Estimate fsyncs = column.score(Criterion.FSYNCS).estimate();
            return new Subject(
                    column.name(),
                    column.contender().scenario(),
                    column.contender().isLinearizable(),
                    fsyncs == null ? null : fsyncs.mean(),
                    0);
        }));
    }

    /** Returns one note with the differences that apply to the rows of a study, or none. */
    static List<String> note(RowConditions conditions) {
        List<RowConditions.Row> rows = conditions.rows();
        // reading the options of thousands of rows takes long
        long protocols =
                rows.stream().map(row -> row.scenario().protocol()).distinct().count();
        List<String> clauses = protocols < 2
                ? List.of()
                : new ProtocolDifferences(rows.stream().map(ProtocolDifferences::subject)).applying();
        return clauses.isEmpty() ? List.of() : List.of(NoteText.PREFIX + String.join("; ", clauses));
    }

    private static Subject subject(RowConditions.Row row) {
        Scenario scenario = row.scenario();
        Deployment<?> deployment = scenario.deployment();
        // a claim holds even if its check is disabled
        boolean isLinearizable = scenario.checksLinearizability()
                || (deployment.isLinearizable() && !deployment.isPresumedLinearizable());
        return new Subject(scenario.protocol(), scenario, isLinearizable, row.fsyncs(), row.p99Millis());
    }

    private List<String> applying() {
        List<String> clauses = new ArrayList<>();
        if (subjects.stream().anyMatch(ProtocolDifferences::mayTimeOut)) {
            clauses.addAll(timeoutRanges());
        }
        if (uses(kind -> kind == OperationKind.GET)) {
            differing(ProtocolDifferences::reads, ", ").ifPresent(text -> clauses.add("reads differ: " + text));
        }
        if (uses(kind -> kind != OperationKind.GET)) {
            clauses.addAll(withoutDiskWaits());
        }
        return clauses;
    }

    private boolean uses(Predicate<OperationKind> wanted) {
        return subjects.stream()
                .map(Subject::scenario)
                .filter(scenario -> scenario.clients() > 0)
                .flatMap(scenario -> OperationKinds.usedBy(scenario.workload()).stream())
                .anyMatch(wanted);
    }

    /** A timeout expires after a fault or a loss, or if requests take as long. */
    private static boolean mayTimeOut(Subject subject) {
        return subject.scenario.hasFaults()
                || !LossText.ofNetworks(List.of(subject.scenario)).isEmpty()
                || subject.scenario.deployment().timeouts().stream()
                        .anyMatch(timeout -> timeout.toNanos() <= subject.p99Millis * NANOS_PER_MILLI);
    }

    /** Returns a sentence for each kind of setting that differs, whether or not it applies to the load; or an empty string. */
    String sentences() {
        return Stream.of(
                        differing(ProtocolDifferences::timeouts, "; ").map(text -> "Timeouts differ: " + text),
                        differing(ProtocolDifferences::reads, "; ").map(text -> "Reads differ: " + text),
                        differing(ProtocolDifferences::durability, "; ").map(text -> "Durability differs: " + text))
                .flatMap(Optional::stream)
                .map(sentence -> sentence + ".")
                .collect(Collectors.joining(" "));
    }

    /** Lists the settings, each with the protocols that have it, unless all protocols have the same ones. */
    private Optional<String> differing(Function<Subject, List<String>> settings, String separator) {
        Map<String, Set<String>> names = new LinkedHashMap<>();
        for (Subject subject : subjects) {
            names.computeIfAbsent(String.join(", ", settings.apply(subject)), unseen -> new LinkedHashSet<>())
                    .add(subject.name);
        }
        return names.values().stream().distinct().count() < 2
                ? Optional.empty()
                : Optional.of(names.entrySet().stream()
                        .map(same -> same.getKey() + " (" + String.join(", ", same.getValue()) + ")")
                        .collect(Collectors.joining(separator)));
    }

    /** Gives the shortest and longest timeout of each protocol, if they differ. */
    List<String> timeoutRanges() {
        Map<String, List<Duration>> declared = new LinkedHashMap<>();
        subjects.forEach(subject -> declared.computeIfAbsent(subject.name, unseen -> new ArrayList<>())
                .addAll(subject.scenario.deployment().timeouts()));
        return declared.values().stream()
                                .map(ProtocolDifferences::range)
                                .distinct()
                                .count()
                        < 2
                ? List.of()
                : List.of(declared.entrySet().stream()
                        .map(one -> one.getKey() + " " + range(one.getValue()))
                        .collect(Collectors.joining(", ", "timeouts differ: ", "")));
    }

    private static String range(List<Duration> timeouts) {
        return timeouts.isEmpty()
                ? "none declared"
                : Stream.of(Collections.min(timeouts), Collections.max(timeouts))
                        .distinct()
                        .map(DurationText::format)
                        .collect(Collectors.joining(" to "));
    }

    /** Names the protocols that never wait for a disk, if others may. Real threads do not measure fsyncs. */
    List<String> withoutDiskWaits() {
        Set<String> with = names(one -> one.fsyncs != null && one.fsyncs > 0 && !syncsPeriodically(one));
        Set<String> without = names(one -> (one.fsyncs != null && one.fsyncs == 0) || syncsPeriodically(one));
        without.removeAll(with);
        return without.isEmpty() || without.equals(names(any -> true))
                ? List.of()
                : List.of("no wait for a disk in " + String.join(", ", without));
    }

    private Set<String> names(Predicate<Subject> condition) {
        return subjects.stream()
                .filter(condition)
                .map(Subject::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static List<String> timeouts(Subject subject) {
        List<String> declared = subject.scenario.deployment().timeouts().stream()
                .map(DurationText::format)
                .toList();
        List<String> named = subject.matching(TIMEOUT);
        named.removeIf(
                option -> !declared.isEmpty() && declared.stream().noneMatch(value -> option.endsWith("=" + value)));
        if (!named.isEmpty()) {
            return named;
        }
        return declared.isEmpty() ? List.of("none declared") : declared;
    }

    private static List<String> reads(Subject subject) {
        List<String> settings = subject.matching(READS);
        if (!subject.isLinearizable) {
            settings.add("may be stale");
        }
        return settings.isEmpty() ? List.of("linearizable") : settings;
    }

    private static List<String> durability(Subject subject) {
        List<String> settings = subject.matching(DURABILITY);
        if (subject.fsyncs != null) {
            settings.add(subject.fsyncs > 0 ? "fsyncs" : "no fsyncs");
        }
        return settings.isEmpty() ? List.of("not measured") : settings;
    }

    /** Returns whether a protocol syncs on a timer, so that no response waits for it. */
    private static boolean syncsPeriodically(Subject subject) {
        return subject.matching(DURABILITY).stream().anyMatch(option -> option.endsWith("=PERIODIC"));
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
