package dev.lockstep.study;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;

import com.google.common.collect.Lists;
import dev.lockstep.data.DurationText;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.report.setup.SetUpText;
import dev.lockstep.results.NoteText;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RowConditions;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.syntax.LossText;
import dev.lockstep.scorecard.Criterion;
import dev.lockstep.scorecard.NamedOptions;
import dev.lockstep.scorecard.ProtocolScores;
import dev.lockstep.scorecard.Timeouts;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.workload.OperationKinds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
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
 * States how the protocols of a study differ in timeouts, reads, durability and the sender of values, because that can
 * decide a result more than the protocols do. Only timeouts are declared, so the other options are recognized by name.
 */
public final class ProtocolDifferences {

    private static final Pattern READS =
            Pattern.compile("(?i)\\b(read|query)\\w*\\.?(mode|only|option|policy|consistency)$|(\\br|(?-i:R))eads$");
    private static final Pattern DURABILITY = Pattern.compile("(?i)(persistence|durable|durability|fsync|forceSync)$");

    /** The option of PBFT and its copies, above which a client sends its request to every replica. */
    private static final Pattern INLINE_BYTES = Pattern.compile("^batching\\.inlineBytes$");

    /** A column of a scorecard, or a row of another study. Several rows may have the same name. */
    private record Subject(
            String name,
            Scenario scenario,
            NamedOptions options,
            @Nullable Double fsyncs,
            double p99Millis) {

        Subject(String name, Scenario scenario, @Nullable Double fsyncs, double p99Millis) {
            this(name, scenario, new NamedOptions(scenario), fsyncs, p99Millis);
        }

        /** Returns the matching options as {@code path=value}. */
        List<String> matching(Pattern wanted) {
            return options.matching(wanted).entrySet().stream()
                    .map(option -> option.getKey() + "=" + option.getValue())
                    .collect(Collectors.toCollection(ArrayList::new));
        }
    }

    private final List<Subject> subjects;

    private ProtocolDifferences(Stream<Subject> subjects) {
        this.subjects = subjects.toList();
    }

    public static ProtocolDifferences ofColumns(List<ProtocolScores> columns) {
        return new ProtocolDifferences(columns.stream().map(ProtocolDifferences::subject));
    }

    private static Subject subject(ProtocolScores column) {
        Estimate fsyncs = column.score(Criterion.FSYNCS).estimate();
        return new Subject(column.name(), column.contender().scenario(), fsyncs == null ? null : fsyncs.mean(), 0);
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
        return clauses.isEmpty() ? List.of() : List.of(String.join("; ", clauses));
    }

    private static Subject subject(RowConditions.Row row) {
        Scenario scenario = row.scenario();
        return new Subject(scenario.protocol(), scenario, row.fsyncs(), row.p99Millis());
    }

    /** A declared claim counts whether or not it is checked. Enabling the check does not make reads linearizable. */
    private static boolean isLinearizable(Scenario scenario) {
        Deployment<?> deployment = scenario.deployment();
        return deployment.isLinearizable()
                && (scenario.checksLinearizability() || !deployment.isPresumedLinearizable());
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
            clauses.addAll(valueSenders());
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
    public String sentences() {
        return Stream.of(
                        differing(ProtocolDifferences::timeouts, "; ")
                                .filter(text -> !timeoutRanges().isEmpty())
                                .map(text -> "Timeouts differ: " + text),
                        differing(ProtocolDifferences::reads, "; ").map(text -> "Reads differ: " + text),
                        differing(ProtocolDifferences::durability, "; ").map(text -> "Durability differs: " + text),
                        valueSenders().stream().findFirst().map(text -> "Replication differs: " + text))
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

    /** Gives the shortest and longest declared time of each protocol, if their timeouts differ. */
    private List<String> timeoutRanges() {
        Map<String, List<Duration>> declared = new LinkedHashMap<>();
        Map<String, Set<Duration>> timeouts = new LinkedHashMap<>();
        for (Subject subject : subjects) {
            declared.computeIfAbsent(subject.name, unseen -> new ArrayList<>())
                    .addAll(subject.scenario.deployment().timeouts());
            timeouts.computeIfAbsent(subject.name, unseen -> new HashSet<>())
                    .addAll(new Timeouts(subject.scenario).values());
        }
        return timeouts.values().stream().distinct().count() < 2
                ? List.of()
                : List.of(declared.entrySet().stream()
                        .map(one -> one.getKey() + " " + range(one.getValue()))
                        .collect(Collectors.joining(", ", "timeouts differ: ", "")));
    }

    /** Gives the timeouts of each column, or those that all share. */
    public List<String> timeoutsOfColumns() {
        List<String> differing = timeoutRanges();
        List<Duration> first = new Timeouts(subjects.get(0).scenario).values();
        return differing.isEmpty() && !first.isEmpty() ? List.of("all time out after " + range(first)) : differing;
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
    private List<String> withoutDiskWaits() {
        Set<String> with = names(one -> waitsForDisk(one).orElse(false));
        Set<String> without = names(one -> !waitsForDisk(one).orElse(true));
        without.removeAll(with);
        return without.isEmpty() || without.equals(names(any -> true))
                ? List.of()
                : List.of("no wait for a disk in " + String.join(", ", without));
    }

    /** Returns whether a response of a column waits for an fsync, or empty if that was not measured. */
    public static Optional<Boolean> waitsForDisk(ProtocolScores column) {
        return waitsForDisk(subject(column));
    }

    private static Optional<Boolean> waitsForDisk(Subject subject) {
        return syncsPeriodically(subject)
                ? Optional.of(false)
                : Optional.ofNullable(subject.fsyncs).map(fsyncs -> fsyncs > 0);
    }

    /** Names the protocols whose leader need not send the values, if bandwidth is limited and that of others must. */
    private List<String> valueSenders() {
        Set<String> sending = names(one -> one.options.matching(INLINE_BYTES).containsValue("0"));
        List<Scenario> scenarios = subjects.stream().map(Subject::scenario).toList();
        return sending.isEmpty()
                        || sending.equals(names(any -> true))
                        || SetUpText.bandwidths(scenarios).isEmpty()
                ? List.of()
                : List.of("clients send their values to every replica in " + String.join(", ", sending));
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
        List<String> named = subject.matching(Timeouts.NAME);
        named.removeIf(
                option -> !declared.isEmpty() && declared.stream().noneMatch(value -> option.endsWith("=" + value)));
        if (!named.isEmpty()) {
            return named;
        }
        return declared.isEmpty() ? List.of("none declared") : declared;
    }

    private static List<String> reads(Subject subject) {
        List<String> settings = subject.matching(READS);
        if (!isLinearizable(subject.scenario)) {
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

    /** Adds a note on the differences between the protocols of the rows, if any apply, and returns the outcome. */
    public static Outcome addTo(Outcome outcome, RunLog runs) {
        List<String> note = note(runs.conditions());
        outcome.summary().notes(Lists.transform(note, NoteText.PREFIX::concat));
        return outcome.tableNotes(note);
    }
}
