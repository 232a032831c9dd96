package dev.lockstep.story;

import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.io.MoreFiles;
import dev.lockstep.check.FailedCode;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.Observer;
import dev.lockstep.hosting.ApplicationEvent;
import dev.lockstep.hosting.AssertionEvent;
import dev.lockstep.measure.linearizability.LinearizableClients;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Telling;
import dev.lockstep.scenario.Capabilities;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.checks.ApplicationChecks;
import dev.lockstep.state.Digests;
import dev.lockstep.store.Capsule;
import dev.lockstep.trace.Dispatch;
import dev.lockstep.trace.DispatchListener;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A finished run with its recorded events: all recent events, and the notable earlier ones. */
public final class Recording {

    /** The default number of events in a diagram, small enough for the page to open instantly. */
    public static final int USUAL_EVENTS = 100_000;

    /** The default number of log lines in a space-time diagram. */
    private static final int DIAGRAM_LOG_LINES = 1_000;

    /** The maximum total length of those lines. */
    private static final int DIAGRAM_LOG_LENGTH = 1_000_000;

    private static final int RARE_PER_REPLICA = 3;
    private static final long NO_EVENT = 0;

    private final Run run;
    private final RunResult result;
    private final EventRecorder recorder;
    private final @Nullable Violation violation;
    private final Cluster cluster;
    private final GroupIds groups;

    /** Cancels a repetition of the run; null if the run cannot be repeated from its scenario and seed. */
    private final @Nullable ProgressListener progress;

    private final Supplier<Optional<Conflict>> conflict = Suppliers.memoize(this::findConflict);
    private final Supplier<Optional<Stall>> stall = Suppliers.memoize(this::findStall);
    private final Supplier<ViolationScope> scope = Suppliers.memoize(this::findScope);
    private final Supplier<EventGraph> graph = Suppliers.memoize(() -> new EventGraph(recorder()));
    private final Supplier<IndexEvents> indexEvents = Suppliers.memoize(() -> new IndexEvents(this, scope().indexes()));
    private final Supplier<TracedValues> values = Suppliers.memoize(() -> new TracedValues(this));
    private final Supplier<MessageTrace> messages = Suppliers.memoize(() -> new MessageTrace(this));
    private final Supplier<Story> trace = Suppliers.memoize(() -> build(usualSentences()));
    private final Supplier<Optional<ByteTrace>> bytes = Suppliers.memoize(this::followBytes);
    private final Supplier<Optional<DataTimeline>> timeline = Suppliers.memoize(this::findTimeline);
    private final Digests digests = Digests.of(() -> Iterables.concat(
            Lists.transform(graph().dispatches(), Dispatch::content),
            Lists.transform(graph().observed(), ObservedEvent::payload)));
    private final Supplier<Set<Long>> reads = Suppliers.memoize(this::findReads);
    private final EventFormatter formatter;
    private @Nullable DataFlow dataFlow;
    private int diagramLogLines = DIAGRAM_LOG_LINES;

    Recording(
            Run run,
            RunResult result,
            EventRecorder recorder,
            @Nullable Violation violation,
            @Nullable ProgressListener progress) {
        this.run = run;
        this.result = result;
        this.recorder = recorder;
        this.violation = violation;
        this.progress = progress;
        this.cluster = run.scenario().cluster();
        this.groups = GroupIds.of(run.scenario().groups(), cluster);
        this.formatter = new EventFormatter(
                run.scenario(),
                digests,
                recorder.deviations(),
                id -> reads.get().contains(id));
    }

    /**
     * Runs a scenario and records its events.
     *
     * @param expected the violation to explain, if it is known in advance; otherwise null
     * @param events the number of recent events to draw; more are retained for the causal trace if memory allows
     * @throws dev.lockstep.data.InvalidInputException if that many events do not fit in memory
     */
    public static Recording of(
            Scenario scenario, long seed, @Nullable Violation expected, int events, ProgressListener progress) {
        return without(NO_EVENT, scenario, seed, expected, events, progress);
    }

    /** Replays a capsule and records its events. */
    public static Recording of(Capsule capsule, ProgressListener progress) {
        return of(capsule.resolvedScenario(), capsule.seed(), capsule.violation(), USUAL_EVENTS, progress);
    }

    /**
     * Runs a scenario with one message delivery or timeout suppressed, and records its events.
     *
     * @param suppressedEvent the number of the event to suppress
     */
    public static Recording without(
            long suppressedEvent,
            Scenario scenario,
            long seed,
            @Nullable Violation expected,
            int events,
            ProgressListener progress) {
        requireRoom("events", events);
        // the calm phase is recorded only if the run fails in it
        boolean showsCalmPhase =
                expected != null && expected.timeNanos() > scenario.duration().toNanos();
        Recording first =
                record(suppressedEvent, scenario, seed, ViolationScope.of(expected), events, showsCalmPhase, progress);
        if (!showsCalmPhase && first.failedInCalmPhase()) {
            first.recorder.clear();
            return without(suppressedEvent, scenario, seed, first.violation, events, progress);
        }
        ViolationScope found = first.scope();
        Stall stall = first.stall().orElse(null);
        if (stall != null && first.recorder.dispatches().get(0).timeNanos() > stall.stoppedNanos()) {
            // events during the stall have displaced the events that caused it
            first.recorder.clear();
            return record(
                    suppressedEvent,
                    scenario,
                    seed,
                    ViolationScope.of(stall.dated()),
                    events,
                    showsCalmPhase,
                    progress);
        }
        boolean hasMoved = ViolationScope.of(expected).latestNanos() != found.latestNanos();
        if (expected == null
                || !(hasMoved
                        || (first.violation != null && first.recorder.notables().mayLack(found)))) {
            return first;
        }
        // The relevant events are known only after the first run, so record again. Only one recording fits in memory.
        first.recorder.clear();
        return record(suppressedEvent, scenario, seed, found, events, showsCalmPhase, progress);
    }

    private static Recording record(
            long suppressedEvent,
            Scenario scenario,
            long seed,
            ViolationScope scope,
            int events,
            boolean showsCalmPhase,
            ProgressListener progress) {
        EventRecorder recorder =
                new EventRecorder(Math.max(events, RecordingBudget.defaultCapacity()), new NotableEvents(scope));
        recorder.focusOn(scenario, scope.facts());
        Run run = suppressedEvent == NO_EVENT
                ? Runner.prepare(scenario, seed, List.of(recorder))
                : Runner.prepare(
                        scenario,
                        seed,
                        List.of(recorder),
                        node -> new EventSuppressingNode(node, recorder, suppressedEvent));
        return record(
                showsCalmPhase ? run.showingCalmPhase() : run,
                recorder,
                recorder,
                progress,
                suppressedEvent == NO_EVENT);
    }

    /**
     * Runs a scenario and records its events, like {@link #of(Scenario, long, Violation, int, ProgressListener)}.
     *
     * @param follower also receives each event, and returns false to stop the run after it
     * @param observers further observers of the run
     */
    @Internal
    public static Recording followed(
            Scenario scenario, long seed, Predicate<Dispatch> follower, List<Observer> observers) {
        EventRecorder recorder =
                new EventRecorder(RecordingBudget.defaultCapacity(), new NotableEvents(ViolationScope.of(null)));
        Run run = Runner.prepare(scenario, seed, Lists.asList(recorder, observers.toArray(Observer[]::new)));
        DispatchListener listener = new ForwardingRecorder(recorder, event -> {
            if (!follower.test(event)) {
                run.observedSimulation().stop();
            }
        });
        return record(run, recorder, listener, ProgressListener.NONE, true);
    }

    private static Recording record(
            Run run,
            EventRecorder recorder,
            DispatchListener listener,
            ProgressListener progress,
            boolean isRepeatable) {
        recorder.follow(run);
        run.simulation().listen(listener);
        RunResult result = run.execute(progress);
        return new Recording(
                run,
                result,
                recorder,
                result.held() ? null : result.violations().get(0),
                isRepeatable ? progress : null);
    }

    /**
     * Checks that the given number of events fits in memory.
     *
     * @param name the name of the option or parameter, for the error message
     * @throws dev.lockstep.data.InvalidInputException if they do not fit
     */
    public static void requireRoom(String name, int events) {
        RecordingBudget.require(name, events);
    }

    /** Returns the result of the run. */
    public RunResult result() {
        return result;
    }

    /** Returns the violation that ended the run, or null. */
    public @Nullable Violation violation() {
        return violation;
    }

    /**
     * Returns the causal trace of a retained event, limited to {@code sentences} sentences and followed by
     * {@code text}.
     */
    @Internal
    public Story storyOf(Dispatch event, String text, int sentences) {
        Violation synthetic = new Violation("", text, event.event(), event.timeNanos(), event.node());
        return new Recording(run, result, recorder, synthetic, null).story(sentences);
    }

    /** Returns the event with the given number, if it is retained. */
    @Internal
    public Optional<Dispatch> event(long number) {
        return Optional.ofNullable(graph().event(number));
    }

    /**
     * Returns the causal trace of the run, limited to {@code sentences} sentences. For a linearizability violation, the
     * last sentence continues on further lines with a timeline of the conflicting operations; for a liveness violation,
     * with what each node is waiting for.
     */
    public Story story(int sentences) {
        Story story = sentences == usualSentences() ? trace() : build(sentences);
        List<String> details = details();
        return details.isEmpty() ? story : story.followedBy(details);
    }

    private Story build(int sentences) {
        return timeline()
                .map(found -> found.story(sentences))
                .orElseGet(() -> CausalTraceBuilder.of(this).build(sentences));
    }

    /** Returns the default length of the causal trace. */
    @Internal
    public int usualSentences() {
        return timeline().isPresent() ? DataTimeline.USUAL_SENTENCES : Story.USUAL_SENTENCES;
    }

    /** Returns the headline and the notes that precede the timeline of a failure of whole servers; empty for other runs. */
    @Internal
    public List<String> summary() {
        return timeline().map(DataTimeline::summary).orElse(List.of());
    }

    /** Returns the timeline that replaces the causal trace, if whole servers failed. */
    Optional<DataTimeline> timeline() {
        return timeline.get();
    }

    private Optional<DataTimeline> findTimeline() {
        return violation == null ? Optional.empty() : bytes().map(found -> new DataTimeline(this, violation, found));
    }

    /** Returns where the written values went, if the run is one of whole servers and can be repeated. */
    Optional<ByteTrace> bytes() {
        return bytes.get();
    }

    /** An application's own events explain more than its bytes, unless they have no part in the violation. */
    private Optional<ByteTrace> followBytes() {
        boolean isApplication = (scope().facts().keys().isEmpty() || isOfApplicationCheck())
                && recorder.notables().inOrder().stream()
                        .anyMatch(observed -> observed.payload() instanceof ApplicationEvent
                                || observed.payload() instanceof AssertionEvent);
        boolean hangs = violation != null && violation.facts().rule().equals(FailedCode.NEVER_RETURNS);
        return progress == null
                        || hangs
                        || isApplication
                        || Capabilities.of(Protocols.named(scenario().protocol()))
                                .isStateVisible()
                ? Optional.empty()
                : Optional.ofNullable(ByteTrace.of(this));
    }

    /** The keys of such a violation are values of the application's events, not keys that clients have written. */
    private boolean isOfApplicationCheck() {
        return violation != null
                && (cluster.clients() == 0
                        || ApplicationChecks.names(scenario()).contains(violation.invariant()));
    }

    /** Returns the causal trace at its default length, without the {@link #details}. */
    Story trace() {
        return trace.get();
    }

    /**
     * Returns the origin of each value of the violation, and at most {@code steps} steps of its causal slice with their
     * effects. This {@linkplain #readState reads the state}.
     */
    @Internal
    public List<String> dataFlow(int steps) {
        return new DataFlowText(this, dataFlow(cancellation())).lines(steps);
    }

    /** Repeats the run to read the state of the nodes, unless that has been done. */
    @Internal
    public void readState(ProgressListener listener) {
        dataFlow(listener);
    }

    synchronized DataFlow dataFlow(ProgressListener listener) {
        if (dataFlow == null) {
            dataFlow = DataFlow.of(this, DataFlow.STATE_EVENTS, listener);
        }
        return dataFlow;
    }

    /** Prepares a repetition of the run, or returns null if it cannot be repeated. */
    @Nullable
    Run repetition() {
        if (progress == null) {
            return null;
        }
        Run again = Runner.prepare(run.recordedScenario(), seed(), List.of());
        return failedInCalmPhase() ? again.showingCalmPhase() : again;
    }

    private boolean failedInCalmPhase() {
        return violation != null
                && violation.event() > result.events()
                && violation.timeNanos() > scenario().duration().toNanos();
    }

    ProgressListener cancellation() {
        return progress == null ? ProgressListener.NONE : ProgressListener.polling(progress::poll);
    }

    /**
     * Returns the lines that follow the causal trace: the conflicting operations, the stall report, or the stacks of a
     * deadlock. Empty for other violations.
     */
    List<String> details() {
        return conflict()
                .map(Conflict::timeline)
                .or(() -> stall().map(found -> StallReport.lines(found, run, recorder.waits(), formatter())))
                .orElseGet(() -> violation == null ? List.of() : violation.stacks());
    }

    /**
     * Returns a heading and at most {@code limit} lines that hosted libraries logged around the violation, or at the
     * end of the run. Empty if nothing was logged.
     */
    @Internal
    public List<String> log(int limit) {
        return recorder.log().around(violation == null ? Long.MAX_VALUE : violatedNanos(violation), limit, formatter());
    }

    /** Sets the maximum number of log lines in a space-time diagram. */
    @Internal
    public void limitDiagramLog(int lines) {
        diagramLogLines = lines;
    }

    List<String> diagramLog() {
        List<String> lines = log(diagramLogLines);
        while (lines.stream().mapToLong(String::length).sum() > DIAGRAM_LOG_LENGTH) {
            lines = log((lines.size() - 1) / 2);
        }
        return lines;
    }

    /** Returns whether reproducing the run requires the same JDK. */
    @Internal
    public boolean dependsOnJdk() {
        return run.dependsOnJdk();
    }

    /** Returns the stall, if the violation is one of liveness. */
    Optional<Stall> stall() {
        return stall.get();
    }

    private Optional<Stall> findStall() {
        return Stall.of(violation, scenario(), recorder.waits());
    }

    /** Returns the ids of the retained operations that are reads. */
    private Set<Long> findReads() {
        Set<Long> ids = new TreeSet<>();
        for (ObservedEvent observed : Iterables.concat(recorder.notables().inOrder(), recorder.observedEvents())) {
            if (observed.payload() instanceof ClientEvent.Invoked invoked
                    && invoked.operation().isReadOnly()) {
                ids.add(invoked.operationId());
            }
        }
        return ids;
    }

    /** Returns the conflicting operations, if the violation is one of linearizability. */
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
                recorder.operationsOn(violation.facts().keys().get(0));
        return new ConflictSearch(history, scenario().initialRecords()).find(violation.facts());
    }

    /** Returns the time at which the violation occurred, which may be long before it was detected. */
    long violatedNanos(Violation detected) {
        return conflict()
                .map(found -> found.last().timeNanos())
                .or(() -> stall().map(Stall::stoppedNanos))
                .orElse(Objects.requireNonNullElse(detected.facts().occurredNanos(), detected.timeNanos()));
    }

    /**
     * Writes the run to a file in the {@link RunFormat} that its extension selects.
     *
     * @param events the maximum number of recent events to include
     * @throws dev.lockstep.data.InvalidInputException if the extension is unknown or the file cannot be written
     */
    public void write(Path file, int events) {
        RunFormat.of(file).write(this, events, file);
    }

    /** Writes the page of the run next to its capsule, and returns the page's path. */
    @Internal
    public Path writeBeside(Path capsule) {
        Path page = capsule.resolveSibling(MoreFiles.getNameWithoutExtension(capsule) + ".html");
        write(page, USUAL_EVENTS);
        return page;
    }

    /** Returns the entities that the violation involves. */
    ViolationScope scope() {
        return scope.get();
    }

    private ViolationScope findScope() {
        ViolationScope named = ViolationScope.of(violation, recorder.observedEvents());
        return conflict().map(named::with).orElse(named);
    }

    /** Returns the event at which the violation occurred, or the last retained event of a run without one. */
    long focusEvent() {
        if (violation == null) {
            return graph().lastEventAt(Long.MAX_VALUE);
        }
        long nanos = violatedNanos(violation);
        return conflict()
                .map(found -> found.last().event())
                .orElse(nanos == violation.timeNanos() ? violation.event() : graph().lastEventAt(nanos));
    }

    /** Returns whether a check rejected the final state, so that the last event is no more at fault than any other. */
    boolean failedAtEnd() {
        if (violation == null
                || violation.node() >= 0
                || violation.facts().occurredNanos() != null
                || conflict().isPresent()
                || stall().isPresent()) {
            return false;
        }
        // an action, such as a partition, can violate an invariant and has no node either
        Dispatch last = graph().event(violation.event());
        return last == null || last.node() >= 0 || last.timeNanos() < violation.timeNanos();
    }

    /** Groups are independent, and each has its own terms and indexes. */
    boolean isInFailedGroup(int node) {
        Integer group = violation == null ? null : violation.facts().group();
        return group == null || node < 0 || groups.groupOf(node) == group;
    }

    /** Returns the protocol events that an explanation may use, in chronological order. */
    List<ObservedEvent> relevantEvents() {
        Map<Long, ObservedEvent> all = new TreeMap<>();
        for (ObservedEvent observed :
                Iterables.concat(recorder.notables().inOrder(), indexEvents().all())) {
            boolean hadNoEffect = observed.payload() instanceof FaultEvent fault
                    && fault.index() < result.faults().size()
                    && !result.faults().get(fault.index()).hadEffect();
            if (!hadNoEffect && isInFailedGroup(observed.node())) {
                all.put(observed.number(), observed);
            }
        }
        return List.copyOf(all.values());
    }

    /** Returns whether the protocol calls an event major, or does not describe it and emits only a few per replica. */
    boolean isMajor(ObservedEvent observed) {
        Telling.Weight weight = formatter.describe(observed).weight();
        return weight == null
                ? recorder.notables().countOf(observed) <= (long) RARE_PER_REPLICA * cluster.replicas()
                : weight == Telling.Weight.TURN;
    }

    EventFormatter formatter() {
        return formatter;
    }

    EventGraph graph() {
        return graph.get();
    }

    IndexEvents indexEvents() {
        return indexEvents.get();
    }

    TracedValues values() {
        return values.get();
    }

    Digests digests() {
        return digests;
    }

    Run run() {
        return run;
    }

    /**
     * Returns at most {@code events} events: the most recent ones, or earlier ones if needed to include the violation.
     */
    List<Dispatch> latest(int events) {
        List<Dispatch> all = recorder.dispatches();
        long focusNanos = violation == null ? Long.MAX_VALUE : violatedNanos(violation);
        long upToFocus =
                all.stream().filter(event -> event.timeNanos() <= focusNanos).count();
        int end = (int) Math.min(
                all.size(), Math.max(events, upToFocus + Math.min(EventRecorder.EVENTS_AFTER_FOCUS, events / 10)));
        return all.subList(Math.max(0, end - events), end);
    }

    Scenario scenario() {
        return run.scenario();
    }

    Cluster cluster() {
        return cluster;
    }

    GroupIds groups() {
        return groups;
    }

    long seed() {
        return run.seed();
    }

    FaultPlan faults() {
        return run.allFaults();
    }

    EventRecorder recorder() {
        return recorder;
    }

    MessageTrace messages() {
        return messages.get();
    }
}
