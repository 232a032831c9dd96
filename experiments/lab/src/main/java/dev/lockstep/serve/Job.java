package dev.lockstep.serve;

import dev.lockstep.check.FailedCode;
import dev.lockstep.data.HeapLimit;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.execution.HeapWatch;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.page.Page;
import dev.lockstep.recording.Recorder;
import dev.lockstep.report.RunDetails;
import dev.lockstep.report.RunPage;
import dev.lockstep.report.RunReport;
import dev.lockstep.report.RunSummary;
import dev.lockstep.results.Outcome;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunFailedException;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.sweep.Redaction;
import dev.lockstep.threshold.Breach;
import dev.lockstep.threshold.ThresholdAlert;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.threshold.WindowWatch;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A run started from the web UI. One worker thread executes it while request threads read its state. */
final class Job implements ProgressListener {

    private static final int BAD_INPUT = 2;
    private static final int DEFECT = 3;

    private static final int LISTED_BREACHES = 10;

    private final String id;
    private final String queuedAt = Instant.now().toString();
    private final Scenario scenario;
    private final long seed;
    private final Map<String, String> parameters;
    private final Thresholds thresholds;
    private final LiveMetrics live = new LiveMetrics();
    private final List<LiveMetrics.Interval> stretches = new ArrayList<>();
    private final List<ThresholdAlert> windowAlerts = new ArrayList<>();
    private volatile Supplier<Map<String, Boolean>> crossedNow = Map::of;
    private State state = State.WAITING;
    private @Nullable String session;
    private boolean isStopped;
    private volatile boolean isThrashing;
    private double progress;
    private long events;
    private List<String> messages = List.of();
    private @Nullable Checked checked;
    private List<String> crossed = List.of();
    private LiveMetrics.@Nullable Interval total;
    private volatile @Nullable RunResult partial;

    /**
     * The lifecycle state. {@code HELD} means that nothing failed; {@link View#status} says whether the checks were
     * decided.
     */
    enum State {
        WAITING,
        RUNNING,
        HELD,
        UNDECIDED,
        FAILED,
        STOPPED
    }

    /**
     * A snapshot of a job, as sent to the browser.
     *
     * @param queuedAt distinguishes it from a job that has the same id after a restart of the server
     * @param parameters the edited fields
     * @param report the id under which its report is served, or null if it has none
     * @param session the id of its session in the run database, or null if it is not recorded or has not started
     * @param progress the fraction of virtual time that has elapsed
     * @param stretches the client metrics per interval, starting at index {@code from}
     * @param messages the failed and undecided checks, or the reason there is no result
     * @param alerts the thresholds that were crossed
     * @param windowAlerts the alerts that windowed thresholds have raised so far
     * @param status the status of the run's verdict, or null until there is a result
     * @param verdict the verdict as text
     * @param checks the outcome of each check
     * @param hasLoad whether the scenario has clients
     * @param total the client metrics of the whole run, or null until there is a result
     */
    record View(
            String id,
            String queuedAt,
            String scenario,
            Map<String, String> parameters,
            long seed,
            State state,
            @Nullable String report,
            @Nullable String session,
            double progress,
            long events,
            int from,
            List<LiveMetrics.Interval> stretches,
            List<String> messages,
            List<String> alerts,
            List<WindowAlert> windowAlerts,
            @Nullable CheckStatus status,
            @Nullable String verdict,
            List<CheckResult> checks,
            boolean hasLoad,
            LiveMetrics.@Nullable Interval total) {}

    record WindowAlert(String text, boolean crossed) {}

    private record Checked(Verdict verdict, List<CheckResult> checks) {}

    private record Ending(
            State state, List<String> messages, @Nullable Checked checked, LiveMetrics.@Nullable Interval total) {

        static Ending of(State state, RunResult result, List<String> notes) {
            List<String> findings = new ArrayList<>(notes);
            result.violations().forEach(violation -> findings.add(violation.text()));
            result.undecided().forEach(part -> findings.add(part.check() + " is " + part.text()));
            return new Ending(
                    state, findings, new Checked(result.verdict(), result.checks()), LiveMetrics.total(result));
        }
    }

    /**
     * Creates a job in the waiting state.
     *
     * @param parameters the scenario overrides, by path
     */
    Job(String id, Scenario scenario, long seed, Map<String, String> parameters, Thresholds thresholds) {
        this.id = id;
        this.scenario = scenario;
        this.seed = seed;
        this.parameters = Redaction.ofParameters(parameters);
        this.thresholds = thresholds;
    }

    String id() {
        return id;
    }

    Scenario scenario() {
        return scenario;
    }

    /** Executes and records the run, and passes on the alerts of windowed thresholds as they occur. */
    void run(Recorder recorder, Consumer<ThresholdAlert> alerts) {
        Ending ending;
        try (recorder) {
            HeapWatch watch = HeapWatch.start(1, false, () -> isThrashing = true);
            try (watch) {
                ending = execute(recorder, alerts);
            } catch (RuntimeException | LinkageError | StackOverflowError | OutOfMemoryError e) {
                boolean wasStopped = isStopped();
                recorder.ended(
                        wasStopped
                                ? Conclusion.INTERRUPTED.exitCode()
                                : FailedCode.outOfMemory(e) == null ? DEFECT : BAD_INPUT,
                        null);
                ending = wasStopped
                        ? new Ending(State.STOPPED, List.of(), null, null)
                        : new Ending(State.FAILED, List.of(reason(e)), null, null);
            }
        }
        // A client that sees the final state requests the report, which needs the closed session.
        end(ending);
    }

    private Ending execute(Recorder recorder, Consumer<ThresholdAlert> alerts) {
        begin(recorder.session());
        Run run = Runner.prepare(scenario, seed, List.of(live));
        WindowWatch windows = thresholds.watch(run, alert -> {
            synchronized (this) {
                windowAlerts.add(alert);
            }
            alerts.accept(alert);
        });
        crossedNow = windows::crossedNow;
        RunResult result = run.execute(ProgressListener.both(this, run.stoppingWhen(this::isStopped)));
        if (isStopped()) {
            // as in the shell, it stays out of the database, where it would count in means and trends
            partial = result;
            recorder.ended(Conclusion.INTERRUPTED.exitCode(), null);
            return Ending.of(State.STOPPED, result, List.of("stopped " + RunReport.partial(scenario, result)));
        }
        thresholds.add(result, windows, "seed " + seed);
        recorder.add(scenario, parameters, result);
        recorder.thresholds(thresholds.latest());
        Outcome outcome = new RunSummary(scenario, result, RunDetails.NONE).alone(thresholds);
        recorder.concluded(outcome.status().name(), outcome.findings());
        State ended = switch (outcome.status()) {
            case PASSED, WAIVED -> State.HELD;
            case UNDECIDED -> State.UNDECIDED;
            case FAILED, NO_VERDICT -> State.FAILED;
            case INTERRUPTED -> State.STOPPED;
        };
        recorder.ended(outcome.status().exitCode(), result.fingerprint());
        return Ending.of(ended, result, List.of());
    }

    private static String reason(Throwable e) {
        if (FailedCode.outOfMemory(e) != null) {
            return HeapLimit.exhausted(HeapWatch.SCENARIO_CAUSES);
        }
        return e instanceof RunFailedException
                        || e instanceof InvalidInputException
                        || e instanceof UnsupportedGuestException
                ? String.valueOf(e.getMessage())
                : e.toString();
    }

    @Override
    public void poll() {
        if (isThrashing) {
            throw new OutOfMemoryError("the garbage collector is thrashing");
        }
    }

    @Override
    public void reached(long nowNanos, long endNanos, long eventsSoFar) {
        poll();
        LiveMetrics.Interval interval = live.next(nowNanos);
        synchronized (this) {
            progress = endNanos == 0 ? 1 : nowNanos / (double) endNanos;
            events = eventsSoFar;
            stretches.add(interval);
        }
    }

    /** Requests that the run stop. Has no effect on a finished job. */
    synchronized void stop() {
        isStopped = true;
        if (state == State.WAITING) {
            state = State.STOPPED;
        }
    }

    private synchronized boolean isStopped() {
        return isStopped;
    }

    private synchronized void begin(@Nullable String sessionId) {
        if (isStopped) {
            throw new CancellationException("stopped");
        }
        session = sessionId;
        state = State.RUNNING;
    }

    private synchronized void end(Ending ending) {
        crossed = thresholds.outcomes().stream()
                .filter(one -> !one.isKept())
                .map(one -> one.threshold() + " " + one.text() + breachesOf(one.threshold()))
                .toList();
        messages = ending.messages();
        checked = ending.checked();
        total = ending.total();
        state = ending.state();
    }

    private String breachesOf(String threshold) {
        return thresholds.windowed().stream()
                .filter(outcome -> outcome.threshold().equals(threshold) && outcome.breachCount() > 0)
                .findFirst()
                .map(outcome -> outcome.breaches().stream()
                        .limit(LISTED_BREACHES)
                        .map(Breach::interval)
                        .collect(Collectors.joining(
                                ", ",
                                "; breached ",
                                outcome.breachCount() > LISTED_BREACHES
                                        ? " and " + (outcome.breachCount() - LISTED_BREACHES) + " more"
                                        : "")))
                .orElse("");
    }

    private synchronized @Nullable String reportId() {
        if (!isOver() || total == null) {
            return null;
        }
        return session != null ? session + "/0" : partial != null ? "job-" + id : null;
    }

    /** Returns the report with this id, if it is that of this job and the job was stopped. */
    Optional<Page> partialReport(String run) {
        RunResult result = partial;
        if (result == null || !run.equals(reportId())) {
            return Optional.empty();
        }
        return Optional.of(RunPage.ofStopped(scenario, result));
    }

    /** Returns, for each windowed threshold, whether its latest window crossed it. */
    Map<String, Boolean> crossedNow() {
        return crossedNow.get();
    }

    /** Returns whether the job has reached a final state. */
    synchronized boolean isOver() {
        return state != State.WAITING && state != State.RUNNING;
    }

    /** Returns a snapshot that omits the intervals before index {@code from}. */
    synchronized View view(int from) {
        int first = Math.max(0, Math.min(from, stretches.size()));
        return new View(
                id,
                queuedAt,
                scenario.name(),
                parameters,
                seed,
                state,
                reportId(),
                session,
                progress,
                events,
                first,
                List.copyOf(stretches.subList(first, stretches.size())),
                messages,
                crossed,
                windowAlerts.stream()
                        .map(alert -> new WindowAlert(alert.text(), alert.isCrossed()))
                        .toList(),
                checked == null ? null : checked.verdict().status(),
                checked == null ? null : checked.verdict().text(),
                checked == null ? List.of() : checked.checks(),
                ScenarioForm.hasLoad(scenario),
                total);
    }

    /** Returns the latest interval, or null if there is none yet. */
    synchronized LiveMetrics.@Nullable Interval latest() {
        return stretches.isEmpty() ? null : stretches.getLast();
    }
}
