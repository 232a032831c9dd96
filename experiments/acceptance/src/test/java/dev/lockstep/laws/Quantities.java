package dev.lockstep.laws;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.primitives.Longs;
import dev.lockstep.gossip.Delivery;
import dev.lockstep.gossip.broadcast.BroadcastEvent;
import dev.lockstep.gossip.broadcast.BroadcastOptions;
import dev.lockstep.gossip.broadcast.BroadcastProtocol;
import dev.lockstep.gossip.rumor.RumorEvent;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.laws.ObservedRun.Event;
import dev.lockstep.laws.ObservedRun.Transit;
import dev.lockstep.measure.LatencyHistogram;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.RecordClass;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.ReplicaProgress;
import dev.lockstep.protocol.SlowStart;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.RoleName;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.WindowResult;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.workload.Arrivals;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.LoadPeriods;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Rate;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The operands of the laws in one run; NaN if the run has no such value. No measure is used to derive them from events. */
final class Quantities implements ToDoubleFunction<String> {

    private final ObservedRun run;
    private final Scenario scenario;
    private final GroupIds ids;
    private final Map<String, Number> values;
    private final DoubleSummaryStatistics latencyMillis = new DoubleSummaryStatistics();

    Quantities(ObservedRun run) {
        this.run = run;
        this.scenario = run.scenario;
        this.ids = GroupIds.of(scenario.groups(), run.cluster);
        this.values = new HashMap<>(MetricValues.of(run.result));
        countEvents();
        putScenario();
        putOperations();
        putWindow();
        putResources();
        putReplicas();
        putRaft();
        putGossip();
    }

    @Override
    public double applyAsDouble(String name) {
        if (name.startsWith("$") && !values.containsKey(name)) {
            throw new IllegalArgumentException("name=" + name + " must be a known quantity");
        }
        return values.getOrDefault(name, name.startsWith("#") ? 0 : Double.NaN).doubleValue();
    }

    private void countEvents() {
        Set<Integer> byzantine =
                run.events(NodeLifecycle.Compromised.class).map(Event::node).collect(Collectors.toSet());
        run.events.stream()
                .collect(Collectors.groupingBy(
                        event -> event.content().getClass().getName()))
                .forEach((type, events) -> {
                    String name = type.substring(type.lastIndexOf('.') + 1).replace('$', '.');
                    values.put("#" + name, events.size());
                    values.put(
                            "##" + name,
                            events.stream()
                                    .filter(event -> !byzantine.contains(event.node()))
                                    .count());
                });
    }

    private void putScenario() {
        values.put("$seconds", run.endNanos / 1e9);
        values.put("$replicas", scenario.nodes());
        values.put("$groups", scenario.groups());
        values.put("$groupSize", ids.one().replicas());
        values.put("$ifOneGroup", onlyIf(scenario.groups() == 1, 1));
        values.put("$machines", run.cluster.machines());
        // a replica on its own machine has a core for each thread
        values.put(
                "$cores",
                scenario.machines() == null
                        ? run.simulation.hooks().threads(0)
                        : scenario.machines().cores());
        values.put(
                "$deadlineSeconds",
                scenario.deadline() == null ? 1 : scenario.deadline().toNanos() / 1e9);
        values.put(
                "$secondsSinceFirstFault",
                run.endNanos / 1e9
                        - run.result.faults().stream()
                                .mapToDouble(FaultWindow::fromSeconds)
                                .min()
                                .orElse(Double.NaN));
    }

    private void putOperations() {
        Duration stop = Objects.requireNonNullElse(scenario.workload().stop(), scenario.duration());
        // final reads continue after the duration
        long loadNanos =
                Longs.min(run.endNanos, stop.toNanos(), scenario.duration().toNanos())
                        - Math.max(scenario.workload().start().toNanos(), awaitedJoinsNanos())
                        - (scenario.workload().awaitsCluster() ? heldNanos() : 0);
        values.put("$loadSeconds", onlyIf(loadNanos > 0, loadNanos / 1e9));
        values.put("$meanInFlight", onlyIf(loadNanos > 0, integrateInFlight() / loadNanos));
        values.put("$fastestMillis", onlyIf(latencyMillis.getCount() > 0, latencyMillis.getMin()));
        values.put("$slowestMillis", latencyMillis.getMax());
        values.put(
                "$mostSuccessesInASecond",
                max(run.result.succeededPerSecond().stream().mapToDouble(Long::doubleValue)));
        values.put(
                "$longestWithoutSuccess",
                longestGap(run.events(ClientEvent.Succeeded.class), ids::groupOf, ids.groups()));
        values.put("$longestUnserved", longestGap(successesInTime(), ids::groupOf, ids.groups()));
        values.put(
                "$longestUnservedAtAClient",
                longestGap(successesInTime(), node -> node - scenario.nodes(), scenario.clients()));
        double reads = applyAsDouble("readAvailability");
        double writes = applyAsDouble("writeAvailability");
        // Each fraction converts the waits of a closed loop to requests at its own pace. That cancels out, except
        // beside an open loop.
        boolean dependsOnPace = scenario.workload() instanceof Phases load
                && load.phases().stream().anyMatch(Workload::isOpen)
                && load.phases().stream().filter(ClosedLoop.class::isInstance).anyMatch(this::hasUnservedRequest);
        values.put("$worstOfReadsAndWrites", onlyIf(!dependsOnPace, Math.min(reads, writes)));
        values.put("$bestOfReadsAndWrites", onlyIf(!dependsOnPace, Math.max(reads, writes)));
    }

    private boolean hasUnservedRequest(Workload phase) {
        long fromNanos = phase.start().toNanos();
        long untilNanos =
                Objects.requireNonNullElse(phase.stop(), scenario.duration()).toNanos();
        Set<Long> served =
                successesInTime().map(event -> event.content().operationId()).collect(Collectors.toSet());
        return run.events(ClientEvent.Invoked.class)
                .filter(event -> event.nanos() >= fromNanos && event.nanos() <= untilNanos)
                .anyMatch(event -> !served.contains(event.content().operationId()));
    }

    /** Returns the end of an overlay's joins if the load has waited for it, and otherwise 0. */
    private long awaitedJoinsNanos() {
        if (!(Protocols.named(scenario.protocol()) instanceof SlowStart overlay)
                || !scenario.protocol().matches("broadcast|gossipsub")
                || !scenario.workload().awaitsCluster()) {
            return 0;
        }
        long readyNanos = overlay.readyAt(scenario.options()).toNanos();
        return run.events(ClientEvent.Invoked.class).allMatch(event -> event.nanos() >= readyNanos) ? readyNanos : 0;
    }

    /** Returns the time from a group's first request to its first success or the window, on average over the groups. */
    private long heldNanos() {
        WindowResult window = run.result.window();
        long openingNanos =
                window == null || window.wholeRun() ? Long.MAX_VALUE : Math.round(window.fromSeconds() * 1e9);
        Map<Integer, Long> invoked = firstByGroup(ClientEvent.Invoked.class);
        return firstByGroup(ClientEvent.Succeeded.class).entrySet().stream()
                        .mapToLong(success ->
                                Math.max(0, Math.min(success.getValue(), openingNanos) - invoked.get(success.getKey())))
                        .sum()
                / ids.groups();
    }

    private Map<Integer, Long> firstByGroup(Class<? extends ClientEvent> type) {
        return run.events(type).collect(Collectors.toMap(event -> ids.groupOf(event.node()), Event::nanos, Math::min));
    }

    private Stream<Event<ClientEvent.Succeeded>> successesInTime() {
        Map<Long, Long> invoked = run.events(ClientEvent.Invoked.class)
                .collect(Collectors.toMap(event -> event.content().operationId(), Event::nanos));
        double deadlineNanos = 1e9 * applyAsDouble("$deadlineSeconds");
        return run.events(ClientEvent.Succeeded.class)
                .filter(event -> event.nanos() - invoked.get(event.content().operationId()) <= deadlineNanos);
    }

    /** Returns the integral over time of the number of operations in flight that will succeed, and records their latency. */
    private double integrateInFlight() {
        Set<Long> successful = run.events(ClientEvent.Succeeded.class)
                .map(event -> event.content().operationId())
                .collect(Collectors.toSet());
        Map<Long, Long> inFlight = new HashMap<>();
        double integral = 0;
        long lastNanos = 0;
        for (Event<ClientEvent> event : run.events(ClientEvent.class).toList()) {
            integral += (double) inFlight.size() * (event.nanos() - lastNanos);
            lastNanos = event.nanos();
            long id = event.content().operationId();
            if (event.content() instanceof ClientEvent.Invoked && successful.contains(id)) {
                inFlight.put(id, lastNanos);
            } else if (event.content() instanceof ClientEvent.Succeeded) {
                latencyMillis.accept((lastNanos - Objects.requireNonNull(inFlight.remove(id))) / 1e6);
            }
        }
        return integral;
    }

    /** Returns one gap for each arrival that was due in the window, if the load is evenly spaced and below 1 op/s. */
    private OptionalDouble sparseSeconds(LoadPeriods window) {
        if (!(scenario.workload() instanceof OpenLoop open
                && open.arrivals() == Arrivals.CONSTANT
                && open.rate() instanceof Rate.Steady rate
                && rate.perSecond() < 1)) {
            return OptionalDouble.empty();
        }
        long due = LongStream.iterate(0, arrival -> arrival + 1)
                .map(arrival -> open.start().toNanos() + Math.round(arrival * 1e9 / rate.perSecond()))
                .takeWhile(nanos -> nanos < run.endNanos)
                .filter(window::contains)
                .count();
        long invoked = run.events(ClientEvent.Invoked.class)
                .filter(event -> window.contains(event.nanos()))
                .count();
        return due > 0 && invoked <= due ? OptionalDouble.of(due / rate.perSecond()) : OptionalDouble.empty();
    }

    private void putWindow() {
        WindowResult window = run.result.window();
        LoadPeriods load = LoadPeriods.of(
                scenario.workload(),
                Duration.ofNanos(window == null ? 0 : Math.round(window.fromSeconds() * 1e9)),
                Duration.ofNanos(window == null ? 0 : Math.round(window.untilSeconds() * 1e9)));
        double seconds = onlyIf(!load.isEmpty(), load.nanosBetween(0, run.endNanos) / 1e9);
        values.put("$throughputSeconds", sparseSeconds(load).orElse(seconds));
        values.put(
                "$drainedBacklog",
                run.result.caveats().stream()
                        .filter(note -> note.kind() == RunNote.Kind.STARTUP_BACKLOG)
                        .mapToDouble(RunNote::value)
                        .sum());
        // counters are read a little late if a triggered fault opens the window
        values.put("$sampledSeconds", onlyIf(!scenario.faults().hasTrigger(), seconds));
        values.put("$ifWindowOpened", onlyIf(window != null && !window.wholeRun(), 1));
        values.put(
                "$ifAnyDecided",
                onlyIf(window != null && window.requests().latency().count() > 0, 1));
        // a run that ends early may do so at the instant of a success
        values.put("$successesInWindow", onlyIf(run.result.stopped().equals("TIME_LIMIT"), (double)
                run.events(ClientEvent.Succeeded.class)
                        .filter(event -> load.contains(event.nanos()))
                        .count()));
        Map<Long, Long> starts = run.events(ClientEvent.Invoked.class)
                .filter(event -> load.contains(event.nanos()))
                .collect(Collectors.toMap(event -> event.content().operationId(), Event::nanos));
        values.put(
                "$slowestInWindowMillis",
                max(run.events(ClientEvent.Succeeded.class)
                        .mapToDouble(event -> (event.nanos()
                                        - starts.getOrDefault(event.content().operationId(), event.nanos()))
                                / 1e6)));
        boolean isAllServed =
                latencyMillis.getCount() == run.result.operations().invoked();
        values.put("$longestWaitMillis", 1.002 * (isAllServed ? latencyMillis.getMax() : run.endNanos / 1e6));
        LatencySummary served = window == null
                ? run.result.wholeRunLatency()
                : LatencyHistogram.parse(window.requests().latencyHistogram()).summary();
        values.put("$servedMeanMillis", onlyIf(served.count() > 0, served.meanMillis()));
        values.put(
                "$ifAllHavePhases",
                onlyIf(run.result.phases().stream().allMatch(phase -> phase.operations() == served.count()), 1));
    }

    private void putResources() {
        values.put("$transmissions", run.transits.size());
        values.put(
                "$transmittedBytes",
                run.transits.stream().mapToLong(Transit::bytes).sum());
        values.put("$syncRequests", run.syncRequests);
        values.put(
                "$busiestRegionLinkSeconds",
                max(run.byRegionLink().entrySet().stream()
                        .mapToDouble(link -> link.getValue().stream()
                                        .mapToDouble(link.getKey()::wireNanos)
                                        .sum()
                                / 1e9)));
        values.put(
                "$busiestNicSeconds",
                max(run.byNic(Transit::from).entrySet().stream()
                        .filter(nic -> nic.getKey() < run.cluster.machines())
                        .mapToDouble(nic -> nic.getValue().stream()
                                        .mapToDouble(run::wireNanos)
                                        .sum()
                                / 1e9)));
        values.put(
                "$busiestDiskSeconds",
                max(IntStream.range(0, run.cluster.machines())
                        .mapToDouble(machine -> run.cluster.replicasOn(machine).stream()
                                        .mapToLong(run.simulation::diskNanos)
                                        .sum()
                                / 1e9)));
    }

    private void putReplicas() {
        Intervals down = new Intervals();
        Intervals behind = new Intervals();
        long[] applied = new long[ids.groups()];
        long[] missed = new long[scenario.nodes()];
        for (Event<ProtocolEvent> event : run.events) {
            if (!run.cluster.isReplica(event.node())) {
                continue;
            }
            int group = ids.groupOf(event.node());
            if (event.content() instanceof NodeLifecycle.Crashed) {
                down.begin(event);
            } else if (event.content() instanceof NodeLifecycle.Started started && started.restart()) {
                down.end(event);
                behind.end(event);
                behind.begin(event);
                missed[event.node()] = applied[group];
            } else if (event.content() instanceof ReplicaProgress progress) {
                applied[group] = Math.max(applied[group], progress.appliedPosition());
                if (progress.appliedPosition() > missed[event.node()]) {
                    behind.end(event);
                }
            }
        }
        values.put("$liveReplicas", scenario.nodes() - down.open.size());
        values.put("$longestDown", down.longestSeconds());
        values.put("$longestBehindAfterRestart", behind.longestSeconds());
        values.put("$preloadedEntries", scenario.initialRecords().isEmpty() ? 0 : 1);
        values.put("$highestApplied", max(Arrays.stream(applied).asDoubleStream()));
    }

    /** A deposed leader can commit on a late acknowledgement, which does not end a period without a leader. */
    private List<Event<RaftEvent.CommitAdvanced>> commitsOfCurrentLeaders() {
        List<Event<RaftEvent.CommitAdvanced>> commits = new ArrayList<>();
        long[] terms = new long[ids.groups()];
        run.events(RaftEvent.CommitAdvanced.class).forEach(event -> {
            int group = ids.groupOf(event.node());
            if (event.content().leader() && event.content().term() >= terms[group]) {
                terms[group] = event.content().term();
                commits.add(event);
            }
        });
        return commits;
    }

    private void putRaft() {
        values.put("$longestWithoutCommit", longestGap(commitsOfCurrentLeaders().stream(), ids::groupOf, ids.groups()));
        values.put(
                "$highestLeaderTerm",
                max(run.events(RaftEvent.LeaderElected.class)
                        .mapToDouble(event -> (double) event.content().term())));
        // the old leader may still commit while its successor collects votes
        Intervals candidacies = new Intervals();
        long[] used = new long[scenario.nodes()];
        long[] committed = new long[ids.groups()];
        run.events(RaftEvent.class).forEach(event -> {
            if (event.content() instanceof RaftEvent.RoleChanged changed && changed.from() == RoleName.FOLLOWER) {
                candidacies.begin(event);
            } else if (event.content() instanceof RaftEvent.LeaderElected) {
                candidacies.end(event);
            } else if (event.content() instanceof RaftEvent.ConfigurationUsed change) {
                used[event.node()] = change.index();
            } else if (event.content() instanceof RaftEvent.ConfigurationCommitted change
                    && !change.configuration().isJoint()) {
                int group = ids.groupOf(event.node());
                committed[group] = Math.max(committed[group], change.index());
            }
        });
        values.put("$longestCandidacy", candidacies.longestEndedNanos / 1e9);
        values.put(
                "$serversWithUncommittedConfiguration",
                IntStream.range(0, used.length)
                        .filter(node -> used[node] > committed[ids.groupOf(node)])
                        .count());
    }

    /** Averages leave out the items that are outside the window or still spreading. */
    private void putCohortConditions() {
        boolean hasDefaultWindow = run.scenario.window() == null;
        long hotRumors =
                run.result.measures().getOrDefault("stillInterested", 0).longValue();
        values.put("$ifAllRumorsCount", onlyIf(hasDefaultWindow && hotRumors == 0, 1));
        boolean allCount = run.scenario.options() instanceof BroadcastOptions options
                && run.events(BroadcastEvent.Delivered.class)
                        .allMatch(event -> event.nanos()
                                        >= new BroadcastProtocol()
                                                .readyAt(options)
                                                .toNanos()
                                && event.nanos()
                                                + options.graftTimeout()
                                                        .plus(options.keepAlive())
                                                        .toNanos()
                                        <= run.endNanos);
        values.put("$ifAllBroadcastsCount", onlyIf(hasDefaultWindow && allCount, 1));
    }

    private void putGossip() {
        // the type of this event is private to the protocol
        values.put(
                "$recoveredEntries",
                run.events.stream()
                        .map(Event::content)
                        .filter(event -> event.getClass().getName().endsWith("antientropy.LogEvent$Recovered"))
                        .mapToInt(event ->
                                (Integer) RecordClass.of(event.getClass()).values(event)[0])
                        .sum());
        putCohortConditions();
        values.put(
                "$distinctDeliveries",
                run.events(RumorEvent.Delivered.class)
                        .map(event -> Map.entry(event.node(), event.content().rumor()))
                        .distinct()
                        .count());
        values.put("$coverage", coverage());
    }

    /** Returns the sum over the rumors or broadcasts of the fraction of their audience that they reached. */
    private double coverage() {
        Set<Integer> down = new HashSet<>();
        Map<Long, Set<Integer>> lacking = new HashMap<>();
        SetMultimap<Long, Integer> crashed = HashMultimap.create();
        Map<Long, Integer> reached = new HashMap<>();
        for (Event<ProtocolEvent> event : run.events) {
            int node = event.node();
            if (event.content() instanceof NodeLifecycle.Started) {
                down.remove(node);
            } else if (event.content() instanceof NodeLifecycle.Crashed) {
                down.add(node);
                lacking.keySet().forEach(item -> crashed.put(item, node));
            } else if (event.content() instanceof Delivery delivery) {
                Set<Integer> nodes = lacking.computeIfAbsent(
                        delivery.item(),
                        first -> IntStream.range(0, run.cluster.replicas())
                                .filter(replica -> !down.contains(replica))
                                .boxed()
                                .collect(Collectors.toCollection(HashSet::new)));
                if (nodes.remove(node)) {
                    nodes.removeAll(crashed.get(delivery.item()));
                    reached.merge(delivery.item(), 1, Integer::sum);
                }
            }
        }
        return reached.entrySet().stream()
                .mapToDouble(item -> item.getValue()
                        / (double) (item.getValue() + lacking.get(item.getKey()).size()))
                .sum();
    }

    /** Returns the longest time in seconds for which one of several sets of nodes had no such event. */
    private double longestGap(Stream<? extends Event<?>> events, IntUnaryOperator setOf, int sets) {
        long[] lastNanos = new long[sets];
        long longest = 0;
        for (Event<?> event : events.toList()) {
            int set = setOf.applyAsInt(event.node());
            longest = Math.max(longest, event.nanos() - lastNanos[set]);
            lastNanos[set] = event.nanos();
        }
        return Math.max(longest, run.endNanos - Arrays.stream(lastNanos).min().orElse(0)) / 1e9;
    }

    private static double max(DoubleStream values) {
        return values.max().orElse(0);
    }

    private static double onlyIf(boolean condition, double value) {
        return condition ? value : Double.NaN;
    }

    /** The intervals that nodes spend in some state. */
    private final class Intervals {
        final Map<Integer, Long> open = new HashMap<>();
        long longestEndedNanos;

        void begin(Event<?> event) {
            open.put(event.node(), event.nanos());
        }

        void end(Event<?> event) {
            Long began = open.remove(event.node());
            longestEndedNanos = Math.max(longestEndedNanos, began == null ? 0 : event.nanos() - began);
        }

        double longestSeconds() {
            return open.values().stream()
                            .mapToLong(began -> run.endNanos - began)
                            .reduce(longestEndedNanos, Math::max)
                    / 1e9;
        }
    }
}
