package dev.lockstep.serve;

import com.google.common.collect.Lists;
import dev.lockstep.check.FailedCode;
import dev.lockstep.data.HeapLimit;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.execution.HeapWatch;
import dev.lockstep.history.SessionVerdict;
import dev.lockstep.history.StoredPage;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.kernel.StopReason;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Block;
import dev.lockstep.page.Chart;
import dev.lockstep.page.Multiples;
import dev.lockstep.page.Page;
import dev.lockstep.page.Tone;
import dev.lockstep.recording.Recorder;
import dev.lockstep.report.RunDetails;
import dev.lockstep.report.RunPage;
import dev.lockstep.report.RunReport;
import dev.lockstep.report.RunSummary;
import dev.lockstep.report.setup.Origin;
import dev.lockstep.results.Outcome;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunFailedException;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Redaction;
import dev.lockstep.threshold.ThresholdAlert;
import dev.lockstep.threshold.ThresholdOutcome;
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
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A run started from the web UI. One worker thread executes it while request threads read its state. */
final class Job implements ProgressListener {

    private static final int BAD_INPUT = 2;
    private static final int DEFECT = 3;

    private final String id;
    private final String queuedAt = Instant.now().toString();
    private final Scenario scenario;
    private final long seed;
    private final Map<String, String> parameters;
    private final Thresholds thresholds;
    private final List<String> bounds;
    private final LiveMetrics live = new LiveMetrics();
    private final List<LiveMetrics.Interval> stretches = new ArrayList<>();
    private final List<ThresholdAlert> windowAlerts = new ArrayList<>();
    private volatile Supplier<Map<String, Boolean>> crossedNow = Map::of;
    private Status status = Status.of(State.WAITING, "waiting");
    private @Nullable String session;
    private boolean isStopped;
    private volatile boolean isThrashing;
    private double progress;
    private long events;
    private List<String> crossed = List.of();

    /** The lifecycle state. {@code HELD} means that nothing failed; {@link View#verdict} says whether the run passed. */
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
     * @param verdict the state or the verdict, in the words of the list of sessions
     * @param report the address of its report, or null if it has none
     * @param session the id of its session in the run database, or null if it is not recorded or has not started
     * @param progress the fraction of virtual time that has elapsed
     * @param stretches the client metrics per interval, starting at index {@code from}
     * @param messages the failed and undecided checks, or the reason there is no result
     * @param alerts the thresholds that were not met, except those that raised an alert during the run
     * @param summary the blocks with which its report begins, or else those of the run so far, as a {@link StoredPage} has them
     * @param hasLoad whether the scenario has clients
     */
    record View(
            String id,
            String queuedAt,
            String scenario,
            Map<String, String> parameters,
            long seed,
            State state,
            SessionVerdict verdict,
            @Nullable String report,
            @Nullable String session,
            double progress,
            int from,
            List<LiveMetrics.Interval> stretches,
            List<String> messages,
            List<String> alerts,
            List<JsonNode> summary,
            boolean hasLoad) {}

    /** The state, with what is known once the job is over. */
    private record Status(
            State state,
            SessionVerdict verdict,
            List<String> messages,
            @Nullable Page page) {

        static Status of(State state, String text) {
            return new Status(state, SessionVerdict.unfinished(text, 0, List.of()), List.of(), null);
        }

        static Status ofError(int exitCode, List<String> messages) {
            State state = exitCode == Conclusion.INTERRUPTED.exitCode() ? State.STOPPED : State.FAILED;
            return new Status(
                    state, SessionVerdict.unfinished(SessionVerdict.words(exitCode), 0, List.of()), messages, null);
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
        this.bounds =
                thresholds.outcomes().stream().map(ThresholdOutcome::threshold).toList();
    }

    String id() {
        return id;
    }

    Scenario scenario() {
        return scenario;
    }

    /**
     * Executes and records the run, and passes on the alerts of windowed thresholds as they occur.
     *
     * @param command the command line that repeats it
     */
    void run(Recorder recorder, String command, Consumer<ThresholdAlert> alerts) {
        Status ending;
        try (recorder) {
            HeapWatch watch = HeapWatch.start(1, false, () -> isThrashing = true);
            try (watch) {
                ending = execute(recorder, command, alerts);
            } catch (RuntimeException | LinkageError | StackOverflowError | OutOfMemoryError e) {
                boolean wasStopped = isStopped();
                int exitCode = wasStopped
                        ? Conclusion.INTERRUPTED.exitCode()
                        : FailedCode.outOfMemory(e) == null ? DEFECT : BAD_INPUT;
                recorder.ended(exitCode, null);
                ending = Status.ofError(exitCode, wasStopped ? List.of() : List.of(reason(e)));
            }
        }
        // A client that sees the final state requests the list of sessions, which needs the closed session.
        end(ending);
    }

    private Status execute(Recorder recorder, String command, Consumer<ThresholdAlert> alerts) {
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
        // a violation may have ended the run before the request to stop it
        boolean isPartial = isStopped() && (result.held() || result.stopped().equals(StopReason.STOPPED.name()));
        if (isPartial) {
            // as in the shell, the run stays out of the database, where it would count in means and trends
            thresholds.addPartial(result, windows, "seed " + seed);
        } else {
            thresholds.add(result, windows, "seed " + seed);
            recorder.add(scenario, parameters, result);
            recorder.thresholds(thresholds.latest());
        }
        Outcome outcome = new RunSummary(scenario, result, RunDetails.of(run)).alone(thresholds);
        if (isPartial) {
            outcome.interrupted("interrupted " + RunReport.partial(scenario, result));
        }
        Page page = Origin.on(RunPage.of(outcome, scenario, result, command), List.of(RuntimeRevision.LATEST));
        recorder.page(() -> StoredPage.of(page));
        recorder.concluded(outcome.verdict(), outcome.findings());
        recorder.ended(outcome.status().exitCode(), isPartial ? null : result.fingerprint());
        return statusOf(outcome, result, page);
    }

    private Status statusOf(Outcome outcome, RunResult result, Page page) {
        State state = switch (outcome.status()) {
            case PASSED, WAIVED -> State.HELD;
            case UNDECIDED -> State.UNDECIDED;
            case FAILED, NO_VERDICT -> State.FAILED;
            case INTERRUPTED -> State.STOPPED;
        };
        CheckSummary.Counts stored =
                (state == State.STOPPED ? CheckSummary.EMPTY : outcome.log().checks()).runs();
        SessionVerdict verdict = SessionVerdict.of(
                outcome.status(),
                stored.failed(),
                stored.undecided() + stored.notRun(),
                !thresholds.crossed().isEmpty(),
                List.of());
        List<String> messages = new ArrayList<>();
        result.violations().forEach(violation -> messages.add(violation.text()));
        result.undecided().forEach(part -> messages.add(part.check() + " is " + part.text()));
        return new Status(state, verdict, messages, page);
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
    public void pollAt(long nowNanos, long endNanos, long eventsSoFar) {
        advance(nowNanos, endNanos, eventsSoFar, live.isDue(nowNanos));
    }

    @Override
    public void reached(long nowNanos, long endNanos, long eventsSoFar) {
        advance(nowNanos, endNanos, eventsSoFar, !live.isTooShort(nowNanos, endNanos));
    }

    private synchronized void advance(long nowNanos, long endNanos, long eventsSoFar, boolean endsInterval) {
        poll();
        progress = endNanos == 0 ? 1 : nowNanos / (double) endNanos;
        events = eventsSoFar;
        if (endsInterval) {
            stretches.add(live.next(nowNanos));
        }
    }

    /** Requests that the run stop. Has no effect on a finished job. */
    synchronized void stop() {
        isStopped = true;
        if (status.state == State.WAITING) {
            status = Status.ofError(Conclusion.INTERRUPTED.exitCode(), List.of());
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
        status = Status.of(State.RUNNING, "running");
    }

    private synchronized void end(Status ending) {
        List<String> alerted = Lists.transform(windowAlerts, ThresholdAlert::threshold);
        crossed = thresholds.outcomes().stream()
                .filter(one -> !one.isKept() && !alerted.contains(one.threshold()))
                .map(one -> one.threshold() + " " + one.text())
                .toList();
        status = ending;
    }

    /** Returns the id of its session, or null if it is not recorded or has not started. */
    synchronized @Nullable String session() {
        return session;
    }

    /** Returns its report, once it has a result. */
    synchronized Optional<Page> page() {
        return Optional.ofNullable(status.page);
    }

    /** Returns, for each windowed threshold, whether its latest window crossed it. */
    Map<String, Boolean> crossedNow() {
        return crossedNow.get();
    }

    /** Returns whether the job has reached a final state. */
    synchronized boolean isOver() {
        return status.state != State.WAITING && status.state != State.RUNNING;
    }

    /** Returns a snapshot that omits the intervals before index {@code from}. */
    synchronized View view(int from) {
        int first = Math.clamp(from, 0, stretches.size());
        String report = session == null ? "/report?job=" + id : "/report?session=" + session;
        return new View(
                id,
                queuedAt,
                scenario.name(),
                parameters,
                seed,
                status.state,
                status.verdict,
                status.page == null ? null : report,
                session,
                progress,
                first,
                List.copyOf(stretches.subList(first, stretches.size())),
                status.messages,
                crossed,
                summary().stream().map(StoredPage::of).toList(),
                ScenarioForm.hasLoad(scenario));
    }

    private List<Block> summary() {
        if (status.page != null) {
            return status.page.sections().getFirst().blocks().stream()
                    .takeWhile(block -> !(block instanceof Chart || block instanceof Multiples))
                    .toList();
        } else if (isOver()) {
            return Lists.transform(status.messages, reason -> new Banner(Tone.BAD, reason));
        }
        Block metrics = LiveSummary.metrics(stretches, events, ScenarioForm.hasLoad(scenario));
        return bounds.isEmpty()
                ? List.of(metrics)
                : List.of(metrics, LiveSummary.thresholds(bounds, crossedNow().keySet(), windowAlerts));
    }

    /** Returns the latest interval, or null if there is none yet. */
    synchronized LiveMetrics.@Nullable Interval latest() {
        return stretches.isEmpty() ? null : stretches.getLast();
    }
}
