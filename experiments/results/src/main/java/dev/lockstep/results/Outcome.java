package dev.lockstep.results;

import com.google.common.base.Suppliers;
import com.google.common.collect.Lists;
import dev.lockstep.data.ExtendedObject;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Tone;
import dev.lockstep.protocol.Metric;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.threshold.ThresholdOutcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The result of a study, for every entry point and format: a {@link Summary}, the details that follow it, and the fields of the
 * JSON. A study adds its own verdicts and tables, and {@link #with} adds whatever is true of all its runs.
 */
@Internal
public final class Outcome {

    /** What the verdicts amount to. An exit code and {@code assertPassed} are two functions of it. */
    public enum Status {
        PASSED,
        /**
         * Nothing failed, and what is not established was not requested, as when the checks are disabled. A command succeeds.
         * {@code assertPassed} does not, because it requests a pass.
         */
        WAIVED,
        /** Nothing failed, but something that was requested is not established. */
        UNDECIDED,
        FAILED,
        /** Nothing is known of the system, as when only the code of checks failed. */
        NO_VERDICT,
        INTERRUPTED
    }

    /** The usual cause of {@link Status#NO_VERDICT}. */
    public static final String CHECK_THREW = "a check threw an exception";

    private final Summary summary = new Summary();
    private final String title;
    private final Supplier<Report> details;
    private final Map<String, Object> fields = new LinkedHashMap<>();
    private final List<NamedTable> named = new ArrayList<>();
    private final List<NamedTable> figures = new ArrayList<>();
    private final SortedSet<Integer> revisions = new TreeSet<>();
    private Supplier<?> json = Map::of;
    private final List<String> tableNotes = new ArrayList<>();
    private List<String> savedMetrics = List.of();
    private RunLog log = new RunLog(List.of());
    private Function<List<String>, Frame> tables = names -> named.stream()
            .findFirst()
            .map(NamedTable::frame)
            .orElseThrow(() -> new InvalidInputException(
                    "this result has no table: run its scenario as an experiment, or sweep it"));
    private Function<List<String>, Frame> timelines = names -> {
        throw new InvalidInputException("this result has no resources over time");
    };
    private Optional<Banner> ofChecks = Optional.empty();
    private Optional<String> fingerprint = Optional.empty();
    private boolean toleratesFailures;
    private Optional<String> whyNoVerdict = Optional.empty();
    private boolean isUndecided;
    private boolean hasReservation;
    private boolean toleratesUnserved;
    private boolean hasBaseline;
    private boolean hasBounds;
    private boolean isInterrupted;
    private boolean isOfOneRun;

    /** Creates an outcome whose page has this title. */
    public Outcome(String title) {
        this(title, new Report(Report.RESULT));
    }

    /** Creates an outcome whose page has this title. The details must not repeat the summary. */
    public Outcome(String title, Report details) {
        this(title, () -> details);
    }

    /** Creates an outcome whose details are assembled only if they are shown. */
    public Outcome(String title, Supplier<Report> details) {
        this.title = title;
        this.details = Suppliers.memoize(details::get);
    }

    /** Returns the summary, to which a study adds its answer. A verdict of the tone {@link Tone#BAD} fails the study. */
    public Summary summary() {
        return summary;
    }

    /** Returns what the details have besides the {@link #tables}. */
    public Report details() {
        return details.get();
    }

    public String title() {
        return title;
    }

    /** Adds a table and its legend to the summary. {@code name} is its key in JSON. */
    public NamedTable answer(String name, Frame table) {
        return answer(name, "", table, table.rows().size());
    }

    /** Like {@link #answer(String, Frame)} for the first rows. The details have the others under a heading. */
    public NamedTable answer(String name, String heading, Frame table, int rows) {
        NamedTable added = new NamedTable(name, heading, table, rows);
        named.add(added);
        if (added.isInSummary()) {
            Frame shown = table.slice(0, Math.min(rows, table.rows().size()));
            summary.alsoShowing(Lists.transform(table.metrics(), Metric::name))
                    .answer(FrameText.table(shown))
                    .answer(FrameText.legend(shown));
        }
        return added;
    }

    /** Adds a table to the details. */
    public NamedTable detail(String name, String heading, Frame table) {
        return answer(name, heading, table, 0);
    }

    /** Adds a table that only a page shows, and only as its charts. Without a heading, they follow the summary. */
    public NamedTable figure(String heading, Frame table) {
        NamedTable added = new NamedTable(heading, heading, table, 0);
        figures.add(added);
        return added;
    }

    public List<NamedTable> figures() {
        return figures;
    }

    /** Returns the tables in the order in which they were added. */
    public List<NamedTable> tables() {
        return named;
    }

    /** Declares that the JSON is that of one run, which has no {@code status} and {@code tables}. */
    public Outcome ofOneRun() {
        isOfOneRun = true;
        return this;
    }

    public boolean isOfOneRun() {
        return isOfOneRun;
    }

    /** Adds a verdict that keeps the result from being established, without failing it. */
    public Outcome undecided(String verdict) {
        summary.verdict(new Banner(Tone.WARNING, verdict));
        isUndecided = true;
        return this;
    }

    /** Adds a verdict that is {@link #undecided(String)} if it concerns something that was requested, and a {@link #reservation} if not. */
    public Outcome undecided(String verdict, boolean isRequested) {
        return isRequested ? undecided(verdict) : reservation(verdict);
    }

    /** Adds a verdict that casts doubt only on something that was not requested. */
    public Outcome reservation(String verdict) {
        summary.verdict(new Banner(Tone.WARNING, verdict));
        hasReservation = true;
        return this;
    }

    /** Declares that runs may leave requests unserved, because the study examines an overloaded system on purpose. */
    public Outcome toleratingUnserved() {
        toleratesUnserved = true;
        return this;
    }

    /** Declares that a baseline gates the runs, which must therefore reach their faults, as under a threshold. */
    public Outcome gatedByBaseline() {
        hasBaseline = true;
        return this;
    }

    /** Declares that the study evaluates bounds of its own, so that each row must reach its faults in some run. */
    public Outcome gatedByBounds() {
        hasBounds = true;
        return this;
    }

    /** Declares that nothing is known of the system, whatever the verdicts say. */
    public Outcome withoutVerdict(String cause) {
        whyNoVerdict = Optional.of(cause);
        return this;
    }

    /** Returns the cause of {@link Status#NO_VERDICT}. */
    public String whyNoVerdict() {
        return whyNoVerdict.orElse(CHECK_THREW);
    }

    /** Adds the verdict of a study that was stopped, such as {@code interrupted: 3 of 10 runs}. */
    public Outcome interrupted(String verdict) {
        isInterrupted = true;
        return undecided(verdict);
    }

    /** Sets whether failed checks do not fail the study, because they only rule out changes that a search tried. */
    public Outcome toleratingFailures(boolean tolerates) {
        toleratesFailures = tolerates;
        return this;
    }

    /** Sets the JSON fields that the manual names for this study. */
    public Outcome json(Supplier<?> object) {
        json = object;
        return this;
    }

    /** Sets what {@link #table} returns for the names of some metrics, or for none. By default, that is the first of the {@link #tables}. */
    public Outcome tabulated(Function<List<String>, Frame> byMetrics) {
        tables = byMetrics;
        return this;
    }

    /** Sets what {@link #timeline} returns. */
    public Outcome sampled(Function<List<String>, Frame> byMetrics) {
        timelines = byMetrics;
        return this;
    }

    /** Adds remarks to the table. */
    public Outcome tableNotes(List<String> lines) {
        tableNotes.addAll(lines);
        return this;
    }

    /** Sets the metrics of {@link #savedTable}, if they are more than the default ones. */
    public Outcome saving(List<String> metrics) {
        savedMetrics = metrics;
        return this;
    }

    /** Returns the means that a search saves in its directory. */
    public Frame savedTable() {
        return table(savedMetrics).means();
    }

    /**
     * Returns the table of these metrics, or of the summary's. Its problems begin with the verdicts that are not good.
     *
     * @throws InvalidInputException if a metric is unknown, or the result has no table
     */
    public Frame table(List<String> metrics) {
        return withVerdicts(tables.apply(metrics));
    }

    /** Like {@link #table}, for the resources that runs in real time have sampled every second. */
    public Frame timeline(List<String> metrics) {
        return withVerdicts(timelines.apply(metrics));
    }

    private Frame withVerdicts(Frame table) {
        Map<String, String> shared = new LinkedHashMap<>(table.shared());
        if (!deadline().isEmpty() && !table.labels().contains(DeadlineText.FIELD)) {
            shared.putIfAbsent(DeadlineText.FIELD, deadline());
        }
        Stream<String> verdicts = summary.verdicts().stream()
                .filter(verdict -> verdict.tone() != Tone.GOOD)
                .map(Banner::text);
        return new Frame(
                title,
                table.labels(),
                table.metrics(),
                table.rows(),
                Stream.concat(verdicts, table.problems().stream()).toList(),
                Stream.concat(table.notes().stream(), tableNotes.stream()).toList(),
                table.faults(),
                shared);
    }

    /** Adds fields to the JSON, except those that it has already. */
    public Outcome fields(Map<String, ?> more) {
        more.forEach(fields::putIfAbsent);
        return this;
    }

    /** Adds the combined fingerprint of the runs to the footer. */
    public Outcome fingerprint(String combined) {
        fingerprint = Optional.of(combined);
        summary.footer("fingerprint", combined);
        return this;
    }

    public Optional<String> fingerprint() {
        return fingerprint;
    }

    /** Adds the runtime revisions of the runs. */
    public Outcome revisions(Collection<Integer> more) {
        revisions.addAll(more);
        return this;
    }

    /** Adds the verdict, violations, thresholds and notes of the runs. Called once, after the study has added its own. */
    public Outcome with(RunLog runs) {
        log = runs;
        RunLogReport report = new RunLogReport(runs);
        ofChecks = report.verdict().map(verdict -> Verdicts.soFar(verdict, !isInterrupted));
        ofChecks.map(this::leading).ifPresent(summary::verdict);
        summary.violations(report.violations());
        return fields(report.checkFields()).with(report, report.undecided());
    }

    /** Like {@link #with(RunLog)}, for a result that has its own words and fields for its checks, and adds its violations itself. */
    public Outcome with(RunLog runs, Banner verdict, List<String> undecided) {
        log = runs;
        ofChecks = Optional.of(verdict);
        summary.verdict(leading(verdict));
        return with(new RunLogReport(runs), undecided);
    }

    /** Returns the verdict of the checks as the summary of several runs states it, which separates safety from unserved requests. */
    private Banner leading(Banner verdict) {
        CheckSummary.Counts runs = log.checks().runs();
        return verdict.tone() == Tone.WARNING && runs.total() > 1 && runs.undecided() > 0 && log.isSafe()
                ? Verdicts.safe(log.checks())
                : verdict;
    }

    private Outcome with(RunLogReport report, List<String> undecided) {
        SortedMap<String, Boolean> unapplied = log.faultsWithoutRole();
        if (!unapplied.isEmpty()) {
            undecided(
                    "UNDECIDED: fault \"" + unapplied.firstKey() + "\" never found a node in its role"
                            + (unapplied.size() > 1 ? ", nor did " + (unapplied.size() - 1) + " more" : ""),
                    unapplied.containsValue(true));
        }
        SortedMap<String, Boolean> unreached = log.unreachedFaults();
        if (!unreached.isEmpty() && (hasBaseline || !log.thresholds().outcomes().isEmpty())) {
            undecided(
                    "UNDECIDED: " + (hasBaseline ? "the baseline was compared with" : "thresholds were evaluated on")
                            + " a run that never reached fault \"" + unreached.firstKey() + "\""
                            + (unreached.size() > 1 ? " and " + (unreached.size() - 1) + " more" : ""),
                    unreached.containsValue(true));
        } else if (hasBounds) {
            log.faultThatARowNeverReached()
                    .ifPresent(fault -> undecided(
                            "UNDECIDED: bounds were evaluated on runs that never reached fault \"" + fault + "\""));
        }
        log.thresholds().undecided().forEach(threshold -> undecided("UNDECIDED: threshold " + threshold));
        summary.deadline(deadline());
        report.addTo(summary, undecided);
        return fields(report.fields());
    }

    private String deadline() {
        return DeadlineText.of(log.conditions().deadlines());
    }

    /** Adds the command that repeats the worst run of each threshold that was crossed. */
    public Outcome repeating(RunLog runs, Function<RunLog.RunId, String> command) {
        runs.worstRuns().forEach(run -> summary.commands(List.of("repeat   " + command.apply(run))));
        return this;
    }

    public RunLog log() {
        return log;
    }

    public Status status() {
        Stream<Banner> counted = summary.verdicts().stream()
                .filter(verdict -> !toleratesFailures || !ofChecks.equals(Optional.of(verdict)));
        if (isInterrupted) {
            return Status.INTERRUPTED;
        } else if (whyNoVerdict.isPresent()) {
            return Status.NO_VERDICT;
        } else if (counted.anyMatch(verdict -> verdict.tone() == Tone.BAD)) {
            return !toleratesFailures && log.checks().hasOnlyErrorsOfChecks() ? Status.NO_VERDICT : Status.FAILED;
        }
        if (isUndecided || !meetsThresholds()) {
            return Status.UNDECIDED;
        } else if (!hasReservation && isEstablished()) {
            return Status.PASSED;
        }
        boolean isOpen = log.hasOpenRuns() && !(toleratesUnserved && log.leavesOnlyServiceOpen());
        return isOpen ? Status.UNDECIDED : Status.WAIVED;
    }

    /** Returns whether safety was checked, and the study passed or only left requests unserved. */
    public boolean isSafe() {
        boolean isComplete =
                List.of(Status.PASSED, Status.WAIVED, Status.UNDECIDED).contains(status())
                        && !isUndecided
                        && !hasReservation;
        return isComplete && log.isSafe() && meetsThresholds();
    }

    /** The absence of a bad verdict is no pass: something must have been checked. */
    private boolean isEstablished() {
        Stream<Banner> evidence = ofChecks.isPresent() ? ofChecks.stream() : summary.verdicts().stream();
        return evidence.anyMatch(verdict -> verdict.tone() == Tone.GOOD);
    }

    private boolean meetsThresholds() {
        return log.thresholds().outcomes().stream().allMatch(ThresholdOutcome::isKept);
    }

    /** Returns the verdicts that are not good. */
    public List<String> badVerdicts() {
        return summary.verdicts().stream()
                .filter(verdict -> verdict.tone() != Tone.GOOD)
                .map(Banner::text)
                .toList();
    }

    /** Returns the verdicts that are not good, and what explains them. */
    public List<String> findings() {
        return Stream.concat(badVerdicts().stream(), summary.reasons().stream()).toList();
    }

    /** Returns the verdict with which the details end, because scripts read it from the last line. */
    public Optional<Banner> lastVerdict() {
        Optional<Banner> worst = summary.verdicts().stream().findFirst();
        return worst.filter(verdict -> verdict.tone() != Tone.GOOD && !worst.equals(ofChecks.map(this::leading)))
                .or(() -> ofChecks)
                .or(() -> worst);
    }

    /** Returns a value that serializes as an object with the study's own fields, and those of its runs. */
    public Object ownJson() {
        return new ExtendedObject(json.get(), fields);
    }

    public SortedSet<Integer> revisions() {
        return revisions;
    }
}
