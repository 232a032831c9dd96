package dev.lockstep.study.baseline;

import dev.lockstep.bench.CaseComparison;
import dev.lockstep.bench.GatedCase;
import dev.lockstep.bench.MetricNote;
import dev.lockstep.bench.MetricNote.Kind;
import dev.lockstep.bench.SuiteChanges;
import dev.lockstep.cost.CostComparison;
import dev.lockstep.cost.CostDifference;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.page.Facts;
import dev.lockstep.page.TextWriter;
import dev.lockstep.page.Tone;
import dev.lockstep.results.Frame;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.results.Wrapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The report that compares benchmark cases with a saved baseline. */
public final class BaselineReport {

    private static final int MAX_EDITS = 3;
    private static final int MAX_NAMES = 6;

    private final List<GatedCase> gated;
    private final List<CaseComparison> cases;
    private final List<String> realCases;
    private final String version;
    private final SuiteChanges changes;
    private final boolean isSubset;
    private final @Nullable CostComparison costs;

    /**
     * Creates a report in which the named cases ran on real threads or processes.
     *
     * @param version the version that wrote the baseline
     * @param isSubset whether the user chose to compare only some of the baseline's cases
     * @param costs the simulator's CPU cost compared with the baseline; null if it was not measured
     */
    BaselineReport(
            List<GatedCase> gated,
            List<String> realCases,
            String version,
            SuiteChanges changes,
            boolean isSubset,
            @Nullable CostComparison costs) {
        this.gated = gated;
        this.cases = gated.stream().map(GatedCase::gated).toList();
        this.realCases = realCases;
        this.version = version;
        this.changes = changes;
        this.isSubset = isSubset;
        this.costs = costs;
    }

    Outcome outcome() {
        Outcome outcome = new Outcome("Comparison with the baseline");
        addVerdicts(outcome);
        List<String> edits = TextWriter.lines(new Facts(SuiteChangeFacts.of(changes)));
        int shown = Math.min(edits.size(), MAX_EDITS);
        outcome.summary()
                .findings(edits.subList(0, shown))
                .notes(edits.subList(shown, edits.size()))
                .notes(notes());
        addUncompared(outcome);
        new ChangeTable(gated).addTo(outcome);
        outcome.summary().answer(gates()).footer("saved by", "lockstep " + version);
        outcome.detail(
                "cases",
                "Cases",
                Frame.rowsOf(cases)
                        .label("case", CaseComparison::name)
                        .text("behaviour", "behaviour", this::behaviour)
                        .build());
        addCosts(outcome);
        return outcome;
    }

    /**
     * Returns whether a case or the CPU cost per event regressed, or a part that was not compared could hide that. The runs of
     * another revision do not count, although they fail the comparison.
     */
    boolean isRegression() {
        return !regressions().isEmpty();
    }

    /** Returns the names of the cases that were not compared, because their runs differ from those of another revision. */
    List<String> acrossRevisions() {
        return cases.stream()
                .filter(CaseComparison::acrossRevisions)
                .map(CaseComparison::name)
                .toList();
    }

    private List<String> regressions() {
        List<String> failures = new ArrayList<>();
        long worse = cases.stream().filter(CaseComparison::isWorse).count();
        if (worse > 0) {
            failures.add("REGRESSION: WORSE in " + NumberFormats.countedOf(worse, cases.size(), "case"));
        }
        if (costs != null && costs.isRegression()) {
            failures.add("REGRESSION: EVENTS COST MORE real CPU time");
        }
        List<String> unchecked = gated.stream()
                .filter(GatedCase::isGateEmpty)
                .map(one -> one.gated().name())
                .toList();
        List<String> uncompared = names(cases, BaselineReport::failsUncompared);
        if (!unchecked.isEmpty()) {
            failures.add("NOT COMPARED: no gated metric is left, so save the baseline again: "
                    + String.join(", ", unchecked));
        } else if (!uncompared.isEmpty()) {
            failures.add("NOT COMPARED: the runs have changed, and may be worse in " + abbreviated(uncompared));
        }
        if (!changes.removed().isEmpty() && !isSubset) {
            failures.add(
                    "INCOMPLETE: some cases of the baseline did not run; restore them, or save the baseline again");
        }
        return failures;
    }

    /** A case that is worse has its verdict already. */
    private static boolean failsUncompared(CaseComparison one, MetricNote note) {
        return note.kind() == Kind.NOT_COMPARED && !one.isWorse();
    }

    private void addVerdicts(Outcome outcome) {
        List<String> failures = regressions();
        if (!acrossRevisions().isEmpty()) {
            failures.add("NOT COMPARED: the baseline is of another runtime revision, and the runs differ in "
                    + abbreviated(acrossRevisions()));
        }
        failures.forEach(outcome::failed);
        List<String> doubts = doubts();
        if (failures.isEmpty()
                && (!changes.added().isEmpty() || !changes.removed().isEmpty())) {
            // the cases that are missing here were left out on purpose
            outcome.undecided(
                    "INCOMPLETE: only one side has some of the cases",
                    !changes.added().isEmpty());
            doubts.forEach(outcome::undecided);
        } else if (failures.isEmpty() && doubts.isEmpty()) {
            long same = cases.stream()
                    .filter(one -> one.seeds() > 0 && one.same() == one.seeds())
                    .count();
            int simulated = cases.size() - realCases.size();
            String unchanged = simulated == 0
                    ? ""
                    : same + " of " + ReportNumbers.counted(simulated, "case") + (simulated == 1 ? " has" : " have")
                            + " unchanged fingerprints; ";
            outcome.passed(unchanged + "no case is worse");
        } else if (failures.isEmpty()) {
            doubts.forEach(outcome::undecided);
        }
    }

    /** Returns a verdict for each kind of change that may be noise. */
    private List<String> doubts() {
        return Stream.of(
                        naming(
                                "INCONCLUSIVE: the runs are too few or vary too much to confirm or exclude a regression",
                                cases,
                                (one, note) -> note.kind() == Kind.INCONCLUSIVE),
                        naming(
                                "timings are INCONCLUSIVE, because other processes interfered",
                                cases,
                                (one, note) -> note.kind() == Kind.INTERFERENCE))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns a text followed by the names of the metrics that have some kind of note, if there are any. */
    private static Optional<String> naming(
            String text, List<CaseComparison> cases, BiPredicate<CaseComparison, MetricNote> isMeant) {
        List<String> names = names(cases, isMeant);
        return names.isEmpty() ? Optional.empty() : Optional.of(text + ": " + String.join(", ", names));
    }

    private static List<String> names(List<CaseComparison> cases, BiPredicate<CaseComparison, MetricNote> isMeant) {
        return cases.stream()
                .flatMap(one -> one.notes().stream().filter(note -> isMeant.test(one, note)))
                .map(MetricNote::measure)
                .distinct()
                .toList();
    }

    /** Names the gated metrics that were not compared, by cause. Unlike notes, these lines are never omitted from the summary. */
    private void addUncompared(Outcome outcome) {
        addUncompared(outcome, "new", "not in the baseline, so not compared", (one, note) -> note.kind() == Kind.NEW);
        addUncompared(
                outcome,
                "redefined",
                "not compared until the baseline is saved again",
                (one, note) -> note.kind() == Kind.REDEFINED);
        addUncompared(
                outcome,
                "bounds",
                "a run ended before the wait that these measure, so their change is unknown; add idle time at its end",
                (one, note) -> note.kind() == Kind.LOWER_BOUND);
        addUncompared(
                outcome,
                "lacking",
                "a run of the baseline failed a check, or has no value",
                (one, note) -> note.kind() == Kind.NOT_COMPARED
                        && Stream.of(Kind.NEW, Kind.REDEFINED, Kind.LOWER_BOUND)
                                .allMatch(cause -> ChangeTable.note(one, note.measure(), cause)
                                        .isEmpty()));
        if (!acrossRevisions().isEmpty()) {
            outcome.summary()
                    .findings(List.of(Wrapping.labelled(
                            "remedy", "save the baseline again with this release, from the code that it describes")));
        } else if (!names(cases, BaselineReport::failsUncompared).isEmpty()) {
            outcome.summary()
                    .findings(
                            List.of(
                                    Wrapping.labelled(
                                            "remedy",
                                            "save the baseline again with this release, from before the change to compare it or from after to accept it; or measure other metrics")));
        }
    }

    private void addUncompared(
            Outcome outcome, String label, String text, BiPredicate<CaseComparison, MetricNote> isMeant) {
        List<String> names = names(cases, isMeant);
        if (names.size() > MAX_NAMES) {
            outcome.detail(
                    label,
                    "Not compared: " + label,
                    Frame.rowsOf(names).label("metric", name -> name).build());
        }
        if (!names.isEmpty()) {
            outcome.summary().findings(List.of(Wrapping.labelled(label, text + ": " + abbreviated(names))));
        }
    }

    static String abbreviated(List<String> names) {
        return names.size() <= MAX_NAMES
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, MAX_NAMES)) + " and " + (names.size() - MAX_NAMES) + " more";
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (!names(cases, (one, note) -> note.kind() == Kind.INCONCLUSIVE).isEmpty()) {
            notes.add(Wrapping.labelled(
                    "to decide", "save the baseline again from before the change, with more seeds or longer runs"));
        }
        addNote(
                notes,
                Kind.INTERFERENCE,
                "busy",
                "other processes interfered with the baseline or with these runs; repeat on an idle machine");
        addNote(
                notes,
                Kind.UNKNOWN_DIRECTION,
                "unknown",
                "any change counts as worse until Protocol.metrics() gives a direction");
        return notes;
    }

    private void addNote(List<String> notes, Kind kind, String label, String text) {
        naming(Wrapping.labelled(label, text), cases, (one, note) -> note.kind() == kind)
                .ifPresent(notes::add);
    }

    private List<String> gates() {
        List<String> lines = new ArrayList<>(List.of(gateLine(gated.stream().map(GatedCase::gate))));
        if (gated.stream()
                .anyMatch(one ->
                        one.gate() == null && realCases.contains(one.gated().name()))) {
            lines.add("real cases compare only throughput, median latency and the main resources");
        }
        return lines;
    }

    /** Says which metrics can fail a comparison, given the gate of each case. */
    static String gateLine(Stream<@Nullable List<String>> gates) {
        List<String> texts = gates.map(gate -> gate == null ? "all metrics" : String.join(", ", gate))
                .distinct()
                .toList();
        return Wrapping.labelled(
                "gates on",
                texts.size() == 1 ? texts.get(0) : "the headline metrics of each case, or all if it has none");
    }

    /** The table of CPU costs belongs to the answer, because it is measured only on request. */
    private void addCosts(Outcome outcome) {
        if (costs != null && costs.impossible() != null) {
            outcome.undecided("INCOMPLETE: real CPU time was not compared: " + costs.impossible());
        } else if (costs != null) {
            outcome.answer(
                    "costs",
                    Frame.rowsOf(costs.protocols())
                            .label("protocol", CostDifference::protocol)
                            .number("baseline", "CPU time per event in the baseline", CostDifference::before)
                            .number("now", "now", CostDifference::now)
                            .number("ratio", "ratio", one -> one.ratio().ratio())
                            .number(
                                    "ratioLow95",
                                    "95 % CI from",
                                    one -> one.ratio().low())
                            .number("ratioHigh95", "to", one -> one.ratio().high())
                            .number("p", "p", CostDifference::probability)
                            .text("remark", "remark", one -> one.isSlower() ? "SLOWER" : "", one -> Tone.BAD)
                            .note("CPU time relative to a fixed calibration workload, which now takes "
                                    + ReportNumbers.hundredths(costs.machine())
                                    + " times as long as when the baseline was measured")
                            .note(
                                    "median over JVMs, bootstrap confidence interval; p: exact Mann-Whitney test, Bonferroni-corrected")
                            .build());
        }
    }

    private String behaviour(CaseComparison one) {
        if (one.seeds() == 0) {
            return "not run";
        } else if (realCases.contains(one.name())) {
            return "real";
        }
        return one.same() == one.seeds()
                ? "unchanged"
                : "changed with " + (one.seeds() - one.same()) + " of " + ReportNumbers.counted(one.seeds(), "seed");
    }
}
