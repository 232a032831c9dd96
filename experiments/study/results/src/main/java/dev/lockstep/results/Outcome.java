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
import dev.lockstep.scenario.Cause;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.threshold.ThresholdOutcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a study, for every entry point and format: a {@link Summary}, the details that follow it, and the fields of the
 * JSON. A study adds its own verdicts and tables, and {@link #with} adds whatever is true of all its runs.
 */
@Internal
public final class Outcome {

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

    /** What the study has found, besides the verdicts of its runs and their thresholds. */
    private final List<Cause> causes = new ArrayList<>();

    private boolean hasPassed;
    private @Nullable Verdict ofRuns;
    private boolean toleratesUnserved;
    private boolean hasBaseline;
    private boolean hasBounds;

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

    /** Returns the summary, to which a study adds its answer. Its banners only show the {@link #verdict}, and decide nothing. */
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

    /** Declares that the JSON is that of one run, which has its own verdicts and no {@code tables}. */
    public Outcome ofOneRun() {
        isOfOneRun = true;
        return this;
    }

    public boolean isOfOneRun() {
        return isOfOneRun;
    }

    /** Records that the study has established its result. That counts only if it has no runs, whose verdict would decide. */
    public Outcome passed(String text) {
        summary.verdict(new Banner(Tone.GOOD, text));
        hasPassed = true;
        return this;
    }

    /** Fails the study. */
    public Outcome failed(String text) {
        summary.verdict(new Banner(Tone.BAD, text));
        return because(new Cause.RequirementMissed(text));
    }

    /** Keeps the result from being established, without failing it. */
    public Outcome undecided(String text) {
        return undecided(text, new Cause.NotEstablished(text));
    }

    /** Is {@link #undecided(String)} if the text concerns something that was requested, and a {@link #reservation} if not. */
    public Outcome undecided(String text, boolean isRequested) {
        return isRequested ? undecided(text) : reservation(text);
    }

    /** Casts doubt only on something that was not requested. */
    public Outcome reservation(String text) {
        return undecided(text, new Cause.Waived(new Cause.NotEstablished(text)));
    }

    private Outcome undecided(String text, Cause cause) {
        summary.verdict(new Banner(Tone.WARNING, text));
        return because(cause);
    }

    /** Adds a cause that the caller shows, or that needs no banner. */
    public Outcome because(Cause cause) {
        causes.add(cause);
        return this;
    }

    /** Sets the verdict of runs that are in no log, or that have rules of their own, like those of an exploration. */
    public Outcome judged(Verdict runs) {
        ofRuns = runs;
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
        return because(new Cause.NoEvidence(cause));
    }

    /** Adds the verdict of a study that was stopped, such as {@code interrupted: 3 of 10 runs}. */
    public Outcome interrupted(String verdict) {
        summary.markAsPartial();
        ofChecks = ofChecks.map(Verdicts::soFar);
        return undecided(verdict, new Cause.Interrupted(verdict));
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
        ofChecks = report.verdict()
                .map(verdict ->
                        Verdicts.soFar(verdict, causes.stream().noneMatch(Cause.Interrupted.class::isInstance)));
        ofChecks.map(this::leading).ifPresent(summary::verdict);
        summary.violations(report.violations());
        addMissedFaults();
        return fields(report.checkFields()).with(report, report.undecided());
    }

    /** Like {@link #with(RunLog)}, for a result that has its own words and fields for its checks, and adds its violations itself. */
    public Outcome with(RunLog runs, Banner verdict, List<String> undecided) {
        log = runs;
        ofChecks = Optional.of(verdict);
        summary.verdict(leading(verdict));
        // the banner of a single run names its faults
        if (runs.checks().runs().total() != 1) {
            addMissedFaults();
        }
        return with(new RunLogReport(runs), undecided);
    }

    /** Returns the verdict of the checks as the summary of several runs states it, which separates safety from unserved requests. */
    private Banner leading(Banner verdict) {
        CheckSummary.Counts runs = log.checks().runs();
        return verdict.tone() == Tone.WARNING && runs.total() > 1 && runs.undecided() > 0 && log.isSafe()
                ? Verdicts.safe(log.checks())
                : verdict;
    }

    private void addMissedFaults() {
        addFaults("UNDECIDED: ", log.missedFaults());
    }

    private void addFaults(String prefix, List<Cause> faults) {
        if (!faults.isEmpty()) {
            String more = faults.size() > 1 ? ", and " + (faults.size() - 1) + " more never happened" : "";
            summary.verdict(new Banner(Tone.WARNING, prefix + faults.getFirst().text() + more));
            causes.addAll(faults);
        }
    }

    private Outcome with(RunLogReport report, List<String> undecided) {
        List<Cause> unreached = log.unreachedFaults();
        if (!unreached.isEmpty() && (hasBaseline || !log.thresholds().outcomes().isEmpty())) {
            addFaults(
                    "UNDECIDED: " + (hasBaseline ? "the baseline was compared with" : "thresholds were evaluated on")
                            + " a run that ",
                    unreached);
        } else if (hasBounds) {
            addFaults(
                    "UNDECIDED: bounds were evaluated on runs that ",
                    log.faultThatARowNeverReached().stream().toList());
        }
        log.thresholds()
                .undecided()
                .forEach(threshold -> summary.verdict(new Banner(Tone.WARNING, "UNDECIDED: threshold " + threshold)));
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

    /** Returns the verdict of the runs, their thresholds and the study's own findings. */
    public Verdict verdict() {
        Verdict runs = ofRuns == null ? log.verdict(toleratesUnserved) : ofRuns;
        List<Cause> all = new ArrayList<>(causes);
        if (toleratesFailures && runs.status() == CheckStatus.FAILED) {
            runs.causes().forEach(cause -> all.add(new Cause.Waived(cause)));
            long open = log.openRuns(toleratesUnserved);
            if (open > 0) {
                all.add(new Cause.RunsUndecided(open, log.checks().runs().total()));
            }
        } else {
            all.addAll(runs.causes());
        }
        boolean hasRuns = ofRuns != null || ofChecks.isPresent();
        Verdict own = Judge.weigh(all, hasRuns ? runs.status() == CheckStatus.PASSED : hasPassed);
        return Judge.withThresholds(own, log.thresholds().crossed(), unmetThresholds());
    }

    /** Returns the conclusion of the {@link #verdict}. */
    public Conclusion status() {
        return verdict().conclusion();
    }

    /** Returns whether safety was checked, and the study passed or only left requests unserved. */
    public boolean isSafe() {
        return causes.isEmpty()
                && log.isSafe()
                && log.thresholds().outcomes().stream().allMatch(ThresholdOutcome::isKept);
    }

    /** Returns the thresholds that were neither met nor crossed, which includes those on which no run was evaluated. */
    private List<String> unmetThresholds() {
        List<String> crossed = log.thresholds().crossed();
        return log.thresholds().outcomes().stream()
                .filter(outcome -> !outcome.isKept() && !crossed.contains(outcome.threshold()))
                .map(ThresholdOutcome::threshold)
                .toList();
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
