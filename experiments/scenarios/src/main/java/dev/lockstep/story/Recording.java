package dev.lockstep.story;

import com.google.common.base.Suppliers;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.measure.LinearizableClients;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.store.Capsule;
import dev.lockstep.trace.Dispatch;
import dev.lockstep.trace.DispatchListener;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A run and what happened in it: the latest events, and what matters of those before. */
public final class Recording {

    /** So many events are drawn if nobody says otherwise: the page opens at once. */
    public static final int USUAL_EVENTS = 100_000;

    /** How many log lines a space-time diagram has by default. */
    private static final int DIAGRAM_LOG_LINES = 1_000;

    private static final int FEW = 3;
    private static final long NOTHING = 0;

    private final Run run;
    private final RunResult result;
    private final Tape tape;
    private final @Nullable Violation violation;
    private int diagramLogLines = DIAGRAM_LOG_LINES;
    private final Supplier<Optional<Conflict>> conflict = Suppliers.memoize(this::findConflict);
    private final Supplier<Optional<Stall>> stall = Suppliers.memoize(this::findStall);

    Recording(Run run, RunResult result, Tape tape, @Nullable Violation violation) {
        this.run = run;
        this.result = result;
        this.tape = tape;
        this.violation = violation;
    }

    /**
     * Runs a scenario and keeps what happens.
     *
     * @param expected the violation that is known to show, whose story is wanted; null if there is none, or none is known
     * @param events how many of the latest events are to be drawn; for the story more are kept where memory has room
     * @throws dev.lockstep.data.InvalidInputException if so many do not fit into memory
     */
    public static Recording of(
            Scenario scenario, long seed, @Nullable Violation expected, int events, ProgressListener progress) {
        return without(NOTHING, scenario, seed, expected, events, progress);
    }

    /** Runs the failed run of a capsule again, and keeps what happens. */
    public static Recording of(Capsule capsule, ProgressListener progress) {
        capsule.requireCompatibleJdk();
        return of(capsule.resolvedScenario(), capsule.seed(), capsule.violation(), USUAL_EVENTS, progress);
    }

    /**
     * Runs a scenario and keeps what happens when a node does not get one message, or misses one timer.
     *
     * @param leftOut number of the event that its node hears nothing of
     */
    public static Recording without(
            long leftOut,
            Scenario scenario,
            long seed,
            @Nullable Violation expected,
            int events,
            ProgressListener progress) {
        requireRoom("events", events);
        Recording first = record(leftOut, scenario, seed, Mentions.of(expected), events, progress);
        Mentions found = first.mentions();
        Stall stall = first.stall().orElse(null);
        if (stall != null && first.tape.dispatches().get(0).timeNanos() > stall.stoppedNanos()) {
            // the wait has displaced the events that led to it
            first.tape.clear();
            return record(leftOut, scenario, seed, Mentions.of(stall.dated()), events, progress);
        }
        boolean hasMoved = Mentions.of(expected).latestNanos() != found.latestNanos();
        if (expected == null
                || !(hasMoved
                        || (first.violation != null && first.tape.notables().mayLack(found)))) {
            return first;
        }
        // Only the run has shown which events matter. Memory has room for one tape.
        first.tape.clear();
        return record(leftOut, scenario, seed, found, events, progress);
    }

    private static Recording record(
            long leftOut, Scenario scenario, long seed, Mentions mentions, int events, ProgressListener progress) {
        Tape tape = new Tape(Math.max(events, MemoryNeed.usual()), new Notables(mentions));
        tape.focusOn(scenario, mentions.facts());
        Run run = leftOut == NOTHING
                ? Runner.prepare(scenario, seed, List.of(tape))
                : Runner.prepare(scenario, seed, List.of(tape), node -> new Deaf(node, tape, leftOut));
        return record(run, tape, tape, progress);
    }

    /**
     * Runs a scenario and keeps what happens, as {@link #of(Scenario, long, Violation, int, ProgressListener)} does.
     *
     * @param follower is told of each event, too, and may end the run with an {@link dev.lockstep.check.InvariantViolation}
     */
    @Internal
    public static Recording followed(Scenario scenario, long seed, Consumer<Dispatch> follower) {
        Tape tape = new Tape(MemoryNeed.usual(), new Notables(Mentions.of(null)));
        Run run = Runner.prepare(scenario, seed, List.of(tape));
        return record(run, tape, new FollowedTape(tape, follower), ProgressListener.NONE);
    }

    private static Recording record(Run run, Tape tape, DispatchListener listener, ProgressListener progress) {
        tape.follow(run.roles());
        run.simulation().listen(listener);
        RunResult result = run.execute(progress);
        return new Recording(
                run, result, tape, result.held() ? null : result.violations().get(0));
    }

    /**
     * Refuses to keep more events than memory has room for.
     *
     * @param name what the number is called where it comes from
     * @throws dev.lockstep.data.InvalidInputException if so many do not fit
     */
    public static void requireRoom(String name, int events) {
        MemoryNeed.require(name, events);
    }

    /** What came of the run. */
    public RunResult result() {
        return result;
    }

    /** The check that did not hold, or null. */
    public @Nullable Violation violation() {
        return violation;
    }

    /** What led to an event that is kept, in at most so many sentences; the last one is the text. */
    @Internal
    public Story storyOf(Dispatch event, String text, int sentences) {
        Violation told = new Violation("", text, event.event(), event.timeNanos(), event.node());
        return new Recording(run, result, tape, told).story(sentences);
    }

    /** An event by its number, if it is kept. */
    @Internal
    public Optional<Dispatch> event(long number) {
        List<Dispatch> kept = tape.dispatches();
        long index = kept.isEmpty() ? -1 : number - kept.get(0).event();
        return index < 0 || index >= kept.size() ? Optional.empty() : Optional.of(kept.get((int) index));
    }

    /**
     * How the run came to its end, in at most so many sentences. For a violation of linearizability, the last one continues with
     * a timeline of the conflicting operations, on further lines; for one of liveness, with who waits for what.
     */
    public Story story(int sentences) {
        Story story = Storyteller.of(this).tell(sentences);
        List<String> details = details();
        return details.isEmpty() ? story : story.followedBy(details);
    }

    /** The lines that follow the causal trace: conflicting operations, who waits for what, or the stacks of a deadlock. Empty for other violations. */
    List<String> details() {
        return conflict()
                .map(Conflict::timeline)
                .or(() -> stall().map(found -> StallReport.lines(found, run, tape.waits(), wording())))
                .orElseGet(() -> violation == null ? List.of() : violation.stacks());
    }

    /** A heading and at most {@code limit} lines that hosted libraries logged around the violation, or at the end; or nothing. */
    @Internal
    public List<String> log(int limit) {
        return tape.log().around(violation == null ? Long.MAX_VALUE : violatedNanos(violation), limit, wording());
    }

    /** Sets how many log lines a space-time diagram has at most. */
    @Internal
    public void limitDiagramLog(int lines) {
        diagramLogLines = lines;
    }

    List<String> diagramLog() {
        return log(diagramLogLines);
    }

    /** Whether only the same JDK reproduces the run. */
    @Internal
    public boolean dependsOnJdk() {
        return run.dependsOnJdk();
    }

    /** The lack of progress, if that is the violation. */
    Optional<Stall> stall() {
        return stall.get();
    }

    private Optional<Stall> findStall() {
        return Stall.of(violation, scenario(), tape.waits());
    }

    /** The operations that cannot be linearized, if that is the violation. */
    Optional<Conflict> conflict() {
        return conflict.get();
    }

    private Optional<Conflict> findConflict() {
        if (violation == null
                || !violation.invariant().equals(LinearizableClients.NAME)
                || violation.facts().keys().isEmpty()) {
            return Optional.empty();
        }
        List<LoggedOperation> history =
                tape.operationsOn(violation.facts().keys().get(0));
        return new ConflictSearch(history, scenario().initialRecords()).find(violation.facts());
    }

    /** When the violation occurred, which may be long before it was detected. */
    long violatedNanos(Violation detected) {
        return conflict()
                .map(found -> found.last().timeNanos())
                .or(() -> stall().map(Stall::stoppedNanos))
                .orElse(Objects.requireNonNullElse(detected.facts().occurredNanos(), detected.timeNanos()));
    }

    /**
     * Writes the run to a file, in the format that the end of its name asks for: see {@link RunFormat}.
     *
     * @param events how many of the latest events are drawn at most
     * @throws dev.lockstep.data.InvalidInputException if it ends in none of these, or cannot be written
     */
    public void write(Path file, int events) {
        RunFormat.of(file).write(this, events, file);
    }

    /** What the violation involves. */
    Mentions mentions() {
        Mentions mentions = Mentions.of(violation, tape.happenings());
        return conflict().map(mentions::with).orElse(mentions);
    }

    /** How the events of this run are put into words. */
    Wording wording() {
        return new Wording(Protocols.named(scenario().protocol()).narrator(), cluster());
    }

    /** Whether there are only a few of this kind for each replica. */
    boolean isRare(Happening happening) {
        return tape.notables().countOf(happening) <= (long) FEW * cluster().replicas();
    }

    /** The latest events, at most so many; earlier ones if these would not include the violation. */
    List<Dispatch> latest(int events) {
        List<Dispatch> all = tape.dispatches();
        long focusNanos = violation == null ? Long.MAX_VALUE : violatedNanos(violation);
        long upToFocus =
                all.stream().filter(event -> event.timeNanos() <= focusNanos).count();
        int end = (int) Math.min(
                all.size(), Math.max(events, upToFocus + Math.min(Tape.EVENTS_AFTER_FOCUS, events / 10)));
        return all.subList(Math.max(0, end - events), end);
    }

    Scenario scenario() {
        return run.scenario();
    }

    Cluster cluster() {
        return run.scenario().cluster();
    }

    long seed() {
        return run.seed();
    }

    FaultPlan faults() {
        return run.allFaults();
    }

    Tape tape() {
        return tape;
    }
}
