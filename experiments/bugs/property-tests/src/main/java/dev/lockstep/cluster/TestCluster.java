package dev.lockstep.cluster;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.Suggestions;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.Faults;
import dev.lockstep.fault.GroupRole;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.host.DiskFate;
import dev.lockstep.kernel.Arrival;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.node.Node;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Storage;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.engine.SteppedRun;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.scenario.results.EndedRun;
import dev.lockstep.scenario.syntax.SetExpansion;
import dev.lockstep.story.LiveRecording;
import dev.lockstep.story.Recording;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A simulated cluster that a test drives step by step. Virtual time advances only inside blocking methods.
 *
 * <pre>{@code
 * @ClusterTest(protocol = "raft", nodes = 3, seeds = 20)
 * void aWriteSurvivesItsLeader(TestCluster cluster) {
 *     cluster.put("x", "1");
 *     cluster.crash(cluster.awaitLeader());
 *     assertEquals("1", cluster.get("x"));
 * }
 * }</pre>
 *
 * <p>Node ids start at 0 with the replicas, followed by the clients. The protocol's invariants are checked after every
 * event, and {@link #close} runs the end-of-run checks, including linearizability if the protocol claims it. A
 * violation is thrown as an {@link AssertionError}, and again by each later step and by {@code close}. Instances are
 * not thread-safe.
 */
public final class TestCluster implements KeyValueClient, AutoCloseable {

    /**
     * Covers many election timeouts and retransmission backoffs of the built-in protocols, yet takes only milliseconds
     * of wall-clock time.
     */
    private static final Duration DEFAULT_TIME_LIMIT = Duration.ofSeconds(60);

    private static final int EVENTS_PER_PROGRESS_UPDATE = 1 << 10;

    private final Scenario scenario;
    private final ConsoleProgress progress;
    private final SteppedRun run;
    private final Simulation simulation;
    private final Requests requests;
    private final ClusterRoles roles;
    private final EventLog events = new EventLog();
    private final MessageRules rules = new MessageRules(this::perform);
    private final LiveRecording recording = new LiveRecording();
    private Duration timeLimit = DEFAULT_TIME_LIMIT;
    private @Nullable EndedRun ended;
    private boolean isClosed;

    private TestCluster(Scenario given, long seed) {
        scenario = StepScenario.of(given);
        progress = new ConsoleProgress(scenario.protocol() + " cluster, seed " + seed);
        requests = new Requests(scenario);
        roles = new ClusterRoles(scenario);
        run = new SteppedRun(scenario.resolve(seed), List.of(requests, roles, events, recording.observer()));
        simulation = run.run().simulation();
        simulation.hooks().intercept(this::intercept);
        recording.attach(run.run());
    }

    /** Starts a protocol with the defaults of a scenario: five replicas and five clients. */
    public static TestCluster start(String protocol) {
        return start(Scenario.builder(protocol).build());
    }

    /** Starts a protocol with the given number of replicas. */
    public static TestCluster start(String protocol, int nodes) {
        return start(Scenario.builder(protocol).nodes(nodes).build());
    }

    /**
     * Starts a scenario with the seed of the current {@link ClusterTest}. Elsewhere the seed is the system property
     * {@code lockstep.seed}, by default 1.
     */
    public static TestCluster start(Scenario scenario) {
        return start(scenario, ClusterScope.currentSeed());
    }

    /**
     * Starts a scenario with the given seed. Its faults and actions occur at their scheduled times, and its workload
     * runs if it defines one. The cluster runs until it is closed. So does the workload, unless the scenario sets its
     * {@code stop} or a {@code duration}.
     */
    public static TestCluster start(Scenario scenario, long seed) {
        TestCluster cluster = new TestCluster(scenario, seed);
        ClusterScope.register(cluster);
        try {
            cluster.run.runUntil(() -> false, 0);
        } catch (InvariantViolation atBoot) {
            // the first step or close throws it again, as a failure of the test and not of its setup
        }
        return cluster;
    }

    // Time

    /** Returns the virtual time elapsed since the start. */
    public Duration now() {
        return Duration.ofNanos(simulation.nowNanos());
    }

    /** Sets the virtual time after which a blocking call fails. The default is 60 s. */
    public TestCluster timeLimit(Duration limit) {
        timeLimit = requireNotNegative(limit);
        return this;
    }

    /** Advances virtual time. */
    public void runFor(Duration time) {
        advance(() -> false, time);
    }

    /**
     * Advances virtual time to the first event after which the condition holds. The condition may call blocking operations.
     *
     * @throws AssertionError with the cluster's state, if it does not hold within the {@linkplain #timeLimit time limit}
     */
    public void runUntil(BooleanSupplier condition) {
        await("the condition did not become true", condition);
    }

    /** Like {@link #runUntil(BooleanSupplier)}, with a name for the failure message. */
    public void runUntil(String name, BooleanSupplier condition) {
        await("the condition \"" + name + "\" did not become true", condition);
    }

    // Roles

    /**
     * Waits until there is a leader, and returns its id. An isolated leader counts until it steps down or is replaced: see
     * {@link #awaitLeaderOtherThan}. With several groups, it is the leader of the first.
     *
     * @throws IllegalArgumentException if the protocol has no leader
     */
    public int awaitLeader() {
        return awaitLeaderOfGroup(0);
    }

    /** Waits until this group has a leader, and returns its id. */
    public int awaitLeaderOfGroup(int group) {
        await("no leader was elected", () -> roles.leader(group) >= 0);
        return roles.leader(group);
    }

    /**
     * Waits until a different replica leads the given node's group, and returns its id. Some protocols, such as PBFT,
     * replace their leader only while an operation is pending.
     */
    public int awaitLeaderOtherThan(int node) {
        int group = roles.groupOf(requireNode(node));
        if (!advance(() -> roles.leader(group) >= 0 && roles.leader(group) != node, timeLimit)) {
            throw error("no leader other than " + nameOf(node) + " was elected within " + DurationText.format(timeLimit)
                    + " of virtual time; some protocols replace their leader only while an operation is pending");
        }
        return roles.leader(group);
    }

    /**
     * Returns the node that currently has a role, resolved as for a fault target, or empty if no node has it. The role
     * is {@code leader}, {@code follower}, {@code any} or one that the protocol defines.
     *
     * @throws IllegalArgumentException if the protocol has no such role
     */
    public OptionalInt nodeIn(String role) {
        GroupRole named = GroupRole.of(role);
        return nodeIn(named.role(), named.group());
    }

    /** Like {@link #nodeIn(String)}, in one group. */
    public OptionalInt nodeIn(String role, int group) {
        if (group >= scenario.groups()) {
            throw new IllegalArgumentException("group=" + group + " must be from 0 to " + (scenario.groups() - 1));
        }
        List<String> known = run.targets().names();
        if (!known.contains(role)) {
            throw new IllegalArgumentException("role=" + role + " must be one of: " + String.join(", ", known));
        }
        int node = run.targets().nodeIn(new GroupRole(role, group).toString());
        return node < 0 ? OptionalInt.empty() : OptionalInt.of(node);
    }

    /**
     * Returns the id of a node of {@code options.kinds}, such as {@code worker-1}. With groups, it is in the first.
     *
     * @throws IllegalArgumentException if no node has this name
     */
    public int idOf(String name) {
        List<String> names = scenario.cluster().kinds().nodeNames();
        if (!names.contains(name)) {
            throw new IllegalArgumentException("name="
                    + (names.isEmpty()
                            ? name + " needs a scenario with options.kinds"
                            : Suggestions.unknown(name, names)));
        }
        return names.indexOf(name);
    }

    // Clients

    /** Invokes an operation on the first client that is up. With several groups, the key selects the group. */
    @Override
    public ClusterFuture<Outcome> invoke(Operation operation) {
        return submit(() -> requests.invoke(run, operation));
    }

    /** Returns the client with the given zero-based index. The index is not a node id; see {@link #clients}. */
    public KeyValueClient client(int index) {
        if (index < 0 || index >= scenario.clients()) {
            throw new IllegalArgumentException(
                    "index=" + index + " must be at least 0 and below clients=" + scenario.clients());
        }
        return operation -> submit(() -> requests.invoke(run, scenario.nodes() + index, operation));
    }

    /**
     * Requests one of the protocol's administrative actions, and waits until it is in effect.
     *
     * @throws AssertionError if it is rejected, or exceeds the time limit
     */
    public void administer(AdministrativeAction action) {
        administerAsync(action).await();
    }

    /** Requests an administrative action without advancing time. */
    public ClusterFuture<Outcome> administerAsync(AdministrativeAction action) {
        return administerAsync(0, action);
    }

    /** Like {@link #administer(AdministrativeAction)}, in one group. Node ids in the action are relative to it. */
    public void administer(int group, AdministrativeAction action) {
        administerAsync(group, action).await();
    }

    /** Requests an administrative action in one group without advancing time. */
    public ClusterFuture<Outcome> administerAsync(int group, AdministrativeAction action) {
        return submit(() -> requests.administer(run, group, action));
    }

    // Faults

    /** Crashes a node. All of its writes survive, including unsynced ones. */
    public void crash(int node) {
        crash(node, DiskFate.KEEP);
    }

    /** Crashes a node and leaves its disk in the given state. */
    public void crash(int node, DiskFate disk) {
        inject(now -> now.node(requireNode(node)).crash().withDisk(disk));
    }

    /** Kills a node's process. All of its writes survive, and its machine closes the sockets. */
    public void kill(int node) {
        inject(now -> now.node(requireNode(node)).kill());
    }

    /** Resets all connections of a node. */
    public void resetConnection(int node) {
        inject(now -> now.node(requireNode(node)).resetConnection());
    }

    /** Restarts a crashed node from its storage. */
    public void restart(int node) {
        inject(now -> now.node(requireNode(node)).restart());
    }

    /** Partitions a node from all other replicas. Clients still reach it. */
    public void isolate(int node) {
        inject(now -> now.node(requireNode(node)).isolate());
    }

    /** Partitions these nodes from all other replicas. Clients that are not listed reach both sides. */
    public void partition(int... side) {
        List<Integer> nodes = requireNodes(side);
        List<Integer> others =
                replicas().stream().filter(node -> !nodes.contains(node)).toList();
        if (others.isEmpty()) {
            throw new IllegalArgumentException("side=" + nodes + " must leave a replica on the other side");
        }
        partition(nodes, others);
    }

    /** Partitions two sets of nodes from each other. A node in neither set reaches both. */
    public void partition(List<Integer> side, List<Integer> otherSide) {
        inject(now -> now.nodes(ids(side)).partitionFrom(ids(otherSide)));
    }

    /**
     * Ends all faults except Byzantine behaviour, and all message rules: links are restored, crashed nodes restart and
     * held messages are delivered.
     */
    public void heal() {
        inject(Faults::heal);
        rules.remove(rules.active());
    }

    /** Injects any fault now: {@code cluster.inject(now -> now.leader().pause(Duration.ofSeconds(3)))}. */
    public void inject(Function<Faults, ? extends Fault> fault) {
        inject(fault.apply(Faults.at(now())));
    }

    /**
     * Schedules a fault at its start time, which is measured from the start of the cluster.
     *
     * @throws IllegalArgumentException if that time has passed, or the fault is invalid for this cluster
     * @throws AssertionError if the fault begins now and targets a role that no node has
     */
    public void inject(Fault fault) {
        if (fault.at().compareTo(now()) < 0) {
            throw new IllegalArgumentException("at=" + DurationText.format(fault.at())
                    + " must not be before the current time, " + DurationText.format(now())
                    + "; use inject(now -> ...) to begin a fault now");
        }
        SetExpansion.expand(scenario, FaultPlan.of(fault), run.run().seed())
                .faults()
                .forEach(this::injectExpanded);
    }

    private void injectExpanded(Fault fault) {
        for (NodeTarget target : FaultType.handler(fault).requiredAtStart(fault)) {
            String role = MachineTargets.id(target) < 0
                    ? MachineTargets.selector(target).role()
                    : null;
            if (role != null && fault.at().equals(now()) && nodeIn(role).isEmpty()) {
                throw error("no node has the role " + role + ", so this cannot be injected: "
                        + fault.text(scenario.cluster()));
            }
        }
        step(() -> {
            run.inject(fault);
            return fault;
        });
    }

    /** Selects all messages between nodes, to be narrowed down and then held, dropped or released. */
    public Messages messages() {
        return new Messages(this);
    }

    // Inspection

    /** Returns the effective scenario, with the defaults of a step test applied. */
    public Scenario scenario() {
        return scenario;
    }

    /** Returns the seed of the run. */
    public long seed() {
        return simulation.seed();
    }

    /** Returns the node ids of all replicas. */
    public List<Integer> replicas() {
        return IntStream.range(0, scenario.nodes()).boxed().toList();
    }

    /** Returns the node ids of all clients. */
    public List<Integer> clients() {
        return IntStream.range(scenario.nodes(), simulation.nodeCount()).boxed().toList();
    }

    /** Returns whether a node is running. */
    public boolean isUp(int node) {
        return simulation.isUp(requireNode(node));
    }

    /**
     * Returns the protocol's object for a node. A restart creates a new object.
     *
     * @throws AssertionError if the node is down
     */
    public Node node(int id) {
        Node node = run.node(requireNode(id));
        if (node == null) {
            throw error(nameOf(id) + " is down, so it has no state in memory");
        }
        return node;
    }

    /** Like {@link #node(int)}, but casts the object to the given type. */
    public <N extends Node> N node(int id, Class<N> type) {
        return type.cast(node(id));
    }

    /**
     * Returns a node's storage for inspection. It includes unsynced writes, and is available while the node is down.
     */
    public Storage storage(int node) {
        return simulation.hooks().storage(requireNode(node));
    }

    /** Returns the events of the given type emitted so far, oldest first. */
    public <E extends ProtocolEvent> List<E> events(Class<E> type) {
        return events.of(type);
    }

    /** Returns the events of the given type that one node has emitted so far, oldest first. */
    public <E extends ProtocolEvent> List<E> events(int node, Class<E> type) {
        return events.of(requireNode(node), type);
    }

    /** Describes the cluster's state: nodes, roles, faults, rules, held messages and pending operations. */
    public String describe() {
        return this + "\n" + ClusterState.of(run, roles.describe(), rules, requests);
    }

    @Override
    public String toString() {
        return scenario.protocol() + " cluster at " + DurationText.format(now()) + ", seed " + seed();
    }

    // Shutdown

    /**
     * Closes the cluster and returns the outcome of each check, and the metrics.
     *
     * @throws AssertionError as {@link #close} does
     */
    public RunResult finish() {
        close();
        return result();
    }

    /**
     * Ends the run and runs the end-of-run checks. A {@link ClusterTest} or a jqwik property does this for its clusters.
     *
     * @throws AssertionError if a check has failed, now or earlier
     */
    @Override
    public void close() {
        isClosed = true;
        Optional<AssertionError> failure = failure();
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    /** Returns whether the test closed the cluster itself, and has therefore seen any failure. */
    boolean isClosed() {
        return isClosed;
    }

    /** Ends the run if necessary, and returns its result. */
    RunResult result() {
        return end().result();
    }

    /** Ends the run if necessary, without summarizing its metrics. */
    EndedRun end() {
        if (ended == null) {
            ended = run.finish();
        }
        return ended;
    }

    /** Ends the run, and returns the error that must fail the test, if any. */
    Optional<AssertionError> failure() {
        if (end().verdict().status() != CheckStatus.FAILED) {
            Scenario scenario = run.run().scenario();
            return rules.unknownKind(scenario.protocol())
                    .or(() -> ClusterReport.whyOpen(scenario, end()))
                    .map(this::error);
        }
        InvariantViolation thrown = run.violation();
        Violation violation = end().violations().get(0);
        return Optional.of(new AssertionError(
                violation.textWithStacks() + "\n" + describe(), thrown == null ? null : thrown.getCause()));
    }

    Recording recording(Violation failure) {
        return recording.finish(run.run(), result(), failure);
    }

    private boolean intercept(Arrival arrival) {
        boolean isTaken = rules.intercept(arrival);
        if (isTaken) {
            run.waiveProgress("the test held or dropped messages");
        }
        return isTaken;
    }

    MessageRules rules() {
        return rules;
    }

    void await(String problem, BooleanSupplier condition) {
        if (!advance(condition, timeLimit)) {
            throw error(problem + " within " + DurationText.format(timeLimit) + " of virtual time");
        }
    }

    boolean advance(BooleanSupplier condition, Duration limit) {
        long deadlineNanos = now().plus(requireNotNegative(limit)).toNanos();
        return step(() -> run.runUntil(reportingProgress(condition), deadlineNanos));
    }

    private BooleanSupplier reportingProgress(BooleanSupplier condition) {
        return () -> {
            if (Thread.currentThread().isInterrupted()) {
                throw new CancellationException("the test was interrupted");
            }
            if (simulation.events() % EVENTS_PER_PROGRESS_UPDATE == 0) {
                progress.update(DurationText.format(now()) + " of virtual time");
            }
            return condition.getAsBoolean();
        };
    }

    AssertionError error(String problem) {
        return new AssertionError(problem + "\n" + describe());
    }

    List<Integer> requireNodes(int... nodes) {
        if (nodes.length == 0) {
            throw new IllegalArgumentException("nodes=[] must contain at least one node");
        }
        return IntStream.of(nodes).map(this::requireNode).boxed().toList();
    }

    private int requireNode(int node) {
        if (node < 0 || node >= simulation.nodeCount()) {
            throw new IllegalArgumentException(
                    "node=" + node + " must be a node id from 0 to " + (simulation.nodeCount() - 1));
        }
        return node;
    }

    private String nameOf(int node) {
        return scenario.cluster().nameOf(node, "node");
    }

    private int[] ids(List<Integer> nodes) {
        return nodes.stream().mapToInt(this::requireNode).toArray();
    }

    private static Duration requireNotNegative(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("time=" + DurationText.format(time) + " must not be negative");
        }
        return time;
    }

    private ClusterFuture<Outcome> submit(Supplier<Requests.Request> request) {
        return new ClusterFuture<>(this, step(request), outcome -> outcome);
    }

    private void perform(String description, Runnable action) {
        step(() -> {
            run.perform(description, host -> action.run());
            return action;
        });
    }

    private <T> T step(Supplier<T> step) {
        if (ended != null) {
            throw failure().orElseThrow(() -> new IllegalStateException("the cluster is closed"));
        }
        try {
            return step.get();
        } catch (InvariantViolation violation) {
            throw failure().orElseThrow(() -> violation);
        }
    }
}
