package dev.lockstep.runlog;

import dev.lockstep.check.FailedCode;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.measure.linearizability.LinearizableClients;
import dev.lockstep.measure.waits.Watchdog;
import dev.lockstep.scenario.Cause;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Expectations;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.notes.NoteCounts;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.scenario.notes.RunNotes;
import dev.lockstep.scenario.progress.WorkMeter;
import dev.lockstep.store.Capsule;
import dev.lockstep.sweep.ArmGrid;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.FailedRun;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import dev.lockstep.sweep.UndecidedRun;
import dev.lockstep.threshold.RunThreshold;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.threshold.WindowWatch;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Every run of a study: its checks, notes and thresholds, the capsule of a failure, and the progress. Runs may be added from any
 * thread. Except for ties among the worst values of a threshold, the content does not depend on their order.
 */
public final class RunLog {

    private static final int MAX_LISTED = 20;

    /** The only parameter of a {@link #labelled} cell. */
    private static final String LABEL = "label";

    /** Identifies a run. */
    public record RunId(Cell cell, long seed) {}

    /** A failed run and its capsule. */
    public record Saved(RunId run, Path capsule) {}

    private static final Comparator<RunId> ORDER = Comparator.comparingInt((RunId run) -> run.cell.index())
            .thenComparingLong(RunId::seed)
            .thenComparing(run -> run.cell.text());

    /** The parameters that all rows share, which no name repeats. */
    private final Map<String, String> shared;

    private final Map<String, String> namesByKey = new HashMap<>();
    private final Set<String> undecidedKeys = new HashSet<>();
    private final SortedMap<String, Cause> missedFaults = new TreeMap<>();
    private final SortedMap<String, Set<Cause>> alwaysUnreached = new TreeMap<>();
    private final SortedMap<String, Cause> unreachedFaults = new TreeMap<>();
    private final Set<String> crossedKeys = new HashSet<>();
    private final NoteCounts notes = new NoteCounts();
    private final RowConditions conditions;
    private final NavigableMap<RunId, FailedRun> failed = new TreeMap<>(ORDER);
    private final NavigableMap<RunId, Saved> saved = new TreeMap<>(ORDER);
    private final NavigableMap<RunId, String> unsaved = new TreeMap<>(ORDER);
    private final NavigableMap<RunId, UndecidedRun> undecided = new TreeMap<>(ORDER);
    private final Map<String, RunId> worstByName = new LinkedHashMap<>();
    private @Nullable RunValues values;
    private CheckSummary checks = CheckSummary.EMPTY;
    private Thresholds thresholds = Thresholds.none();
    private @Nullable Path capsules;
    private boolean areTrials;
    private ProgressListener progress = ProgressListener.NONE;
    private WorkMeter work = new WorkMeter();
    private long plannedRuns;
    private long runs;
    private long events;
    private long unservedRuns;
    private long openRuns;
    private long openUnservedRuns;
    private long undecidedProbes;
    private long stoppedProbes;

    /** Creates the log of a study whose table has a row for each of these cells. */
    public RunLog(List<Cell> rows) {
        conditions = new RowConditions(rows);
        shared = new LinkedHashMap<>(rows.isEmpty() ? Map.of() : rows.get(0).parameters());
        rows.forEach(row -> shared.entrySet().retainAll(row.parameters().entrySet()));
    }

    /** Returns the checks of a finished sweep as a log, which has no notes. */
    public static RunLog of(SweepResult sweep) {
        RunLog log = new RunLog(sweep.plan().cells());
        log.checks = sweep.checks();
        log.openRuns = Judge.openRuns(
                Expectations.of(sweep.plan().cells().getFirst().scenario().checks()), sweep.checks());
        sweep.failures().forEach(run -> log.failed.put(new RunId(run.cell(), run.seed()), run));
        sweep.undecidedRuns().forEach(run -> log.undecided.put(new RunId(run.cell(), run.seed()), run));
        return log;
    }

    /** Returns a log that has only the checks of some runs. */
    public static RunLog of(CheckSummary checks) {
        RunLog log = new RunLog(List.of());
        log.checks = checks;
        log.openRuns = Judge.openRuns(Expectations.DEFAULT, checks);
        return log;
    }

    /** Returns a log that has only the verdict of one run. */
    public static RunLog of(RunResult result) {
        RunLog log = new RunLog(List.of());
        log.count(result.verdict(), result.checks());
        log.addFaults(result);
        return log;
    }

    /** Evaluates each run that is added from now on. */
    public RunLog evaluating(Thresholds bounds) {
        thresholds = bounds;
        return this;
    }

    /** Keeps the metrics of each further run that is in no row, if they are wanted. */
    public RunLog keepingValues(boolean areWanted) {
        values = areWanted ? new RunValues() : null;
        return this;
    }

    /** Returns the metrics of the runs that are in no row. Read them after the last run. */
    public RunValues values() {
        return Objects.requireNonNullElseGet(values, RunValues::new);
    }

    /** Saves a capsule for each failed run in a directory, which is created at the first failure. */
    public RunLog savingTo(Path directory) {
        capsules = directory;
        return this;
    }

    /** Declares the runs to be trials of one scenario. Only their first failure and a violation of a property have a capsule. */
    public RunLog asTrials() {
        areTrials = true;
        return this;
    }

    /** Returns whether a run has violated a property, as opposed to merely throwing an exception. */
    public static boolean violatesProperty(RunResult result) {
        return result.violations().stream().anyMatch(violation -> !FailedCode.isNamed(violation.invariant()));
    }

    /** Reports the number of runs after each one. {@code planned} is 0 if the total is not known. */
    public RunLog reportingTo(ProgressListener listener, long planned) {
        progress = listener;
        expect(planned);
        return this;
    }

    /** Sets the meter that {@link #work} returns. */
    public RunLog metering(WorkMeter meter) {
        work = meter;
        return this;
    }

    /** Returns the meter for a study that knows its runs in advance. */
    public WorkMeter work() {
        return work;
    }

    /** Leaves the progress to a search that adds its runs at the end, because only then does it know which it rejected. */
    public ProgressListener takeProgress() {
        ProgressListener taken = progress;
        progress = ProgressListener.NONE;
        return taken;
    }

    /** Corrects the planned number of runs. */
    public synchronized void expect(long planned) {
        plannedRuns = planned;
        progress.reached(runs, plannedRuns, events);
    }

    /**
     * Adds a run.
     *
     * @param row the cell by which notes name the run
     * @param cell the same with any further parameters of this run, such as the load of a probe
     * @param qualifier distinguishes its capsule from those of the other rows
     */
    public synchronized void add(Cell row, Cell cell, SweepRun run, String qualifier) {
        RunResult result = run.result();
        addNotes(row, cell.scenario(), result);
        conditions.add(row, cell.scenario(), result);
        if (result.verdict().countsAsUndecided()) {
            undecidedKeys.add(key(row));
        }
        addChecks(cell, result);
        save(cell, run, qualifier);
        String name = name(cell, result.seed());
        thresholds.addSimulated(cell.scenario(), result, Map.of(), name);
        if (thresholds.latest().stream().anyMatch(RunThreshold::crossed) && result.held()) {
            crossedKeys.add(key(row));
        }
        evaluated(name, cell, result);
    }

    /** Adds a run that is in no row, and whose windows the caller has watched. */
    public synchronized void add(Scenario scenario, RunResult result, WindowWatch windows) {
        // the index keeps runs with the same seed apart
        Cell cell = new Cell((int) runs, Map.of(), scenario, "");
        addNotes(cell, scenario, result);
        conditions.addDeadline(scenario);
        addChecks(cell, result);
        String name = "with " + name(cell, result.seed());
        thresholds.add(result, windows, name);
        if (values != null) {
            values.add(cell, result, RunValues.verdict(result.verdict(), false, thresholds.latest()));
        }
        evaluated(name, cell, result);
    }

    private void evaluated(String name, Cell cell, RunResult result) {
        worstByName.put(name, new RunId(cell, result.seed()));
        worstByName.keySet().retainAll(thresholds.worstRuns());
        advance(result);
    }

    /** Adds only the notes of a run: one in real time, or one that passed under a fault for which its protocol guarantees nothing. */
    public synchronized void addUnchecked(Cell row, RunResult result) {
        addNotes(row, row.scenario(), result);
        conditions.add(row, row.scenario(), result);
        advance(result);
    }

    /** Returns the notes of a run that is in no log, such as one that a query repeats, under the empty key. */
    public static NoteCounts notesOf(RunResult result, Set<RunNote.Kind> omitted) {
        NoteCounts counts = new NoteCounts();
        counts.omit(omitted);
        counts.add("", List.of(), result.held() ? RunNotes.of(result) : null);
        return counts;
    }

    private void addNotes(Cell row, Scenario scenario, RunResult result) {
        namesByKey.computeIfAbsent(key(row), unseen -> name(row));
        notes.add(key(row), scenario, result);
        addFaults(result);
        if (result.held() && !result.expectations().waivesUndecided()) {
            List<Cause> unreached = Judge.unreachedFaults(result);
            alwaysUnreached
                    .computeIfAbsent(key(row), _ -> new LinkedHashSet<>(unreached))
                    .retainAll(unreached);
        }
    }

    /** Returns a listed fault that no run of some row reached. Single runs of a search may stop before a fault, once they fail a bound. */
    public synchronized Optional<Cause> faultThatARowNeverReached() {
        return alwaysUnreached.values().stream().flatMap(Set::stream).findFirst();
    }

    private void addFaults(RunResult result) {
        result.verdict().causes().stream()
                .filter(cause -> cause.unwaived() instanceof Cause.FaultNeverHappened)
                .forEach(cause -> addFault(missedFaults, cause));
        Judge.unreachedFaults(result).forEach(cause -> addFault(unreachedFaults, cause));
    }

    /** A fault is required if the scenario of any run requires it. */
    private static void addFault(SortedMap<String, Cause> faults, Cause fault) {
        faults.merge(fault.text(), fault, (first, second) -> first instanceof Cause.Waived ? second : first);
    }

    /** Returns the listed faults that left some run undecided, because they never happened. */
    public synchronized List<Cause> missedFaults() {
        return List.copyOf(missedFaults.values());
    }

    /** Returns the {@linkplain Judge#unreachedFaults faults that some run did not reach}. */
    public synchronized List<Cause> unreachedFaults() {
        return List.copyOf(unreachedFaults.values());
    }

    private void count(Verdict verdict, List<CheckResult> results) {
        checks = checks.plus(verdict, results);
        boolean isUnserved = lacksOnlyService(verdict, results);
        openRuns += verdict.isOpen() ? 1 : 0;
        openUnservedRuns += verdict.isOpen() && isUnserved ? 1 : 0;
        unservedRuns += isUnserved ? 1 : 0;
    }

    /** Adds only the verdict of a run in real time, and its first violation, if any. */
    public synchronized void addChecks(
            RunId run,
            Verdict verdict,
            List<CheckResult> results,
            List<Undecided> open,
            @Nullable Violation violation) {
        count(verdict, results);
        if (violation != null) {
            failed.put(run, new FailedRun(run.cell, run.seed, violation));
            if (failed.size() > MAX_LISTED) {
                // many exceptions must not hide a violation of a property
                failed.remove(failed.descendingKeySet().stream()
                        .filter(this::hasThrown)
                        .findFirst()
                        .orElse(failed.lastKey()));
            }
        } else if (!open.isEmpty()) {
            list(undecided, run, new UndecidedRun(run.cell, run.seed, open));
        }
    }

    private boolean hasThrown(RunId run) {
        FailedRun listed = failed.get(run);
        return listed == null || FailedCode.isNamed(listed.violation().invariant());
    }

    /** Returns whether {@code progress} is undecided, and no other check except the linearizability of a history without responses. */
    private static boolean lacksOnlyService(Verdict verdict, List<CheckResult> run) {
        List<String> open = run.stream()
                .filter(check -> check.status() == CheckStatus.UNDECIDED)
                .filter(check ->
                        !(check.name().equals(LinearizableClients.NAME) && Objects.equals(check.examined(), 0L)))
                .map(CheckResult::name)
                .toList();
        return verdict.status() == CheckStatus.UNDECIDED
                && verdict.causes(Cause.FaultNeverHappened.class).isEmpty()
                && open.equals(List.of(Watchdog.NAME));
    }

    /**
     * Returns the sink for the search in one row. A probe that the search rejected says nothing about the result, so it adds no
     * note and no undecided check. A failed check still counts. The sinks of a log call {@code next} one at a time, and
     * not for partial runs.
     */
    public SweepSink within(Cell row, String qualifier, SweepSink next) {
        return new SweepSink() {
            @Override
            public void completed(SweepRun run) {
                synchronized (RunLog.this) {
                    next.completed(run);
                    add(row, inside(row, run.cell()), run, qualifier);
                }
            }

            @Override
            public Optional<SweepSink> ofPartialRuns() {
                return Optional.of(within(row, qualifier, SweepSink.NONE));
            }

            @Override
            public void noted(RunNote note) {
                synchronized (RunLog.this) {
                    notes.count(key(row), note);
                }
            }

            @Override
            public void ended(SweepRun run) {
                next.ended(run);
            }

            @Override
            public void rejected(SweepRun run) {
                synchronized (RunLog.this) {
                    next.completed(run);
                    addRejected(inside(row, run.cell()), run, qualifier);
                    // a search among protocols compares those that it rejects too
                    if (!run.cell().scenario().protocol().equals(row.scenario().protocol())) {
                        conditions.add(row, run.cell().scenario(), run.result());
                    }
                }
            }
        };
    }

    /** Returns the cell of a probe, with the index and the parameters of its row. */
    public static Cell inside(Cell row, Cell probe) {
        Map<String, String> parameters = new LinkedHashMap<>(row.parameters());
        parameters.putAll(probe.parameters());
        return new Cell(row.index(), parameters, probe.scenario(), probe.scenarioHash());
    }

    /** Adds a probe that a search rejected, as {@link #within} does. */
    public synchronized void addRejected(Cell cell, SweepRun run, String qualifier) {
        stoppedProbes += run.isStopped() ? 1 : 0;
        if (run.result().held() && run.result().status() != CheckStatus.PASSED) {
            undecidedProbes++;
        } else {
            addChecks(cell, run.result());
            save(cell, run, qualifier);
        }
        advance(run.result());
    }

    private void addChecks(Cell cell, RunResult result) {
        Violation violation = result.held() ? null : result.violations().get(0);
        addChecks(new RunId(cell, result.seed()), result.verdict(), result.checks(), result.undecided(), violation);
    }

    private void save(Cell cell, SweepRun run, String qualifier) {
        Capsule capsule = run.capsule();
        boolean isRedundant = areTrials && !saved.isEmpty() && !violatesProperty(run.result());
        if (capsule != null && capsules != null && !isRedundant) {
            RunId id = new RunId(cell, run.result().seed());
            try {
                list(saved, id, new Saved(id, capsule.write(capsules, areTrials ? "" : qualifier)));
            } catch (InvalidInputException unwritable) {
                list(unsaved, id, String.valueOf(unwritable.getMessage()));
            }
        }
    }

    private static <T> void list(NavigableMap<RunId, T> first, RunId id, T run) {
        first.put(id, run);
        if (first.size() > MAX_LISTED) {
            first.pollLastEntry();
        }
    }

    private void advance(RunResult result) {
        runs++;
        events += result.events();
        progress.reached(runs, plannedRuns, events);
    }

    /** Returns a cell for a study that is no grid. The label is both its name and its key. */
    public static Cell labelled(int index, String label, Scenario scenario) {
        return Cell.of(index, Map.of(LABEL, label), scenario);
    }

    /** Returns the key of a row in {@link #notes} and in JSON, which is empty if the study has no parameters. */
    public static String key(Cell row) {
        Map<String, String> parameters = row.parameters();
        // a user's grid may have a parameter of that name among others
        return parameters.isEmpty()
                ? ""
                : parameters.size() > 1 ? row.text() : parameters.getOrDefault(LABEL, row.text());
    }

    /** Returns the name of the row that has this {@link #key}. */
    public synchronized String nameOf(String key) {
        return namesByKey.getOrDefault(key, key);
    }

    /** Names a cell by the parameters that vary, such as {@code nodes=5 network.loss=0.01}. An arm has only its name. */
    public String name(Cell cell) {
        return cell.parameters().entrySet().stream()
                .filter(parameter -> !shared.entrySet().contains(parameter))
                .map(parameter -> List.of(ArmGrid.ARM, ArmGrid.VARIANT, LABEL).contains(parameter.getKey())
                        ? parameter.getValue()
                        : parameter.getKey() + "=" + parameter.getValue())
                .collect(Collectors.joining(" "));
    }

    /** Names a run by its cell and seed. */
    public String name(Cell cell, long seed) {
        String name = name(cell);
        return (name.isEmpty() ? "" : name + ", ") + "seed " + seed;
    }

    public synchronized CheckSummary checks() {
        return checks;
    }

    /**
     * Returns whether each run passed or only left requests unserved. A check other than {@code progress} must have passed, and one that
     * lacked responses in a run must have passed in another.
     */
    public synchronized boolean isSafe() {
        List<CheckSummary.Counts> others = checks.checks().stream()
                .filter(check -> !check.name().equals(Watchdog.NAME))
                .map(CheckSummary.Total::runs)
                .toList();
        return checks.runs().passed() + unservedRuns == checks.runs().total()
                && others.stream().anyMatch(check -> check.passed() > 0)
                && others.stream().allMatch(check -> check.undecided() == 0 || check.passed() > 0);
    }

    /**
     * Returns the verdict of all runs, without their thresholds.
     *
     * @param toleratesUnserved whether runs that only left requests unserved are no obstacle
     */
    public synchronized Verdict verdict(boolean toleratesUnserved) {
        return Judge.ofRuns(checks, openRuns(toleratesUnserved));
    }

    /** Returns the number of runs that are {@linkplain Verdict#isOpen open}, and not tolerated. */
    public synchronized long openRuns(boolean toleratesUnserved) {
        return openRuns - (toleratesUnserved ? openUnservedRuns : 0);
    }

    /** Returns the notes by {@link #key}. Read them after the last run. */
    public NoteCounts notes() {
        return notes;
    }

    /** Returns the conditions of the rows. Read them after the last run. */
    public RowConditions conditions() {
        return conditions;
    }

    /** Returns the directory for the files that repeat a run. */
    public Path capsules() {
        return Objects.requireNonNull(capsules);
    }

    public Thresholds thresholds() {
        return thresholds;
    }

    /** Returns the listener that a long run polls, which shows how far that run is. */
    public ProgressListener polling() {
        return ProgressListener.both(
                ProgressListener.polling(progress::poll), ProgressListener.atEveryPosition(progress::pollAt));
    }

    /** Returns the first runs in which a check failed. */
    public synchronized List<FailedRun> failed() {
        return List.copyOf(failed.values());
    }

    /** Returns the first runs with an undecided check and no failed one. */
    public synchronized List<UndecidedRun> undecided() {
        return List.copyOf(undecided.values());
    }

    /** Returns whether a run of a row is {@linkplain Verdict#countsAsUndecided undecided}. */
    public synchronized boolean hasUndecided(Cell row) {
        return undecidedKeys.contains(key(row));
    }

    /** Returns whether a run of a row has crossed a threshold. */
    public synchronized boolean hasCrossed(Cell row) {
        return crossedKeys.contains(key(row));
    }

    /** Returns the capsules of the first failed runs. */
    public synchronized List<Saved> saved() {
        return List.copyOf(saved.values());
    }

    /** Returns the capsule to look at first: that of a violated property, or else of an exception. */
    public synchronized Optional<Saved> leading() {
        return saved.values().stream().min(Comparator.comparing(one -> hasThrown(one.run)));
    }

    /** Returns why the first capsule that could not be written was not. */
    public synchronized Optional<String> whyUnsaved() {
        return unsaved.values().stream().findFirst();
    }

    /** Returns the worst run of each threshold that was crossed. */
    public synchronized List<RunId> worstRuns() {
        return List.copyOf(worstByName.values());
    }

    /** Returns the number of rejected probes that were stopped before their end. */
    public synchronized long stoppedProbes() {
        return stoppedProbes;
    }

    /** Returns the number of rejected probes whose checks neither passed nor failed, which {@link #checks} omits. */
    public synchronized long undecidedProbes() {
        return undecidedProbes;
    }
}
