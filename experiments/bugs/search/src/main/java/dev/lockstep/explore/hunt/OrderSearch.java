package dev.lockstep.explore.hunt;

import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.explore.Steps;
import dev.lockstep.explore.Tried;
import dev.lockstep.explore.exhaustive.DeliveryOrder;
import dev.lockstep.explore.exhaustive.OrderTrace;
import dev.lockstep.explore.exhaustive.OrderTrace.Arrival;
import dev.lockstep.explore.exhaustive.OrderTrace.Handled;
import dev.lockstep.fault.Fault;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.faults.AllowedFaults;
import dev.lockstep.scenario.progress.StopWatch;
import dev.lockstep.scenario.syntax.SetExpansion;
import dev.lockstep.store.Capsule;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/**
 * Tries every order in which nodes can handle the first messages and timers of a scenario.
 *
 * <p>The search starts from the undisturbed order. It derives further orders by delaying a message until its receiver
 * has handled one more event, two more, and so on, or by crashing a server just after an event. Orders with the least
 * reordering come first (Emmi et al., "Delay-bounded scheduling", 2011). No orders are derived past a state that has
 * already been visited.
 */
public final class OrderSearch implements Hunter {

    private static final int MAX_IN_FLIGHT = 64;

    private final HuntPlan plan;
    private final HuntListener listener;
    private final ResultAccumulator results;
    /** The pending tasks, by the amount of reordering in the orders that they produce. */
    private final TreeMap<Integer, Deque<Callable<Result>>> frontier = new TreeMap<>();

    private final Set<Object> planned = new HashSet<>();
    /** The states whose successors have been explored or are scheduled. */
    private final Set<Long> visited = new HashSet<>();

    /**
     * Maps the final state of each order tried to the length of the shortest fixed prefix with which it was reached.
     */
    private final Map<Long, Long> orders = new HashMap<>();

    private int level;
    private boolean isTruncated;
    private boolean isExhausted;
    private volatile boolean isStopped;

    /** The result of a task, to be applied on the thread that runs the search. */
    private interface Result {

        void apply();
    }

    public OrderSearch(HuntPlan plan, HuntListener listener) {
        this.plan = plan;
        this.listener = listener;
        this.results = new ResultAccumulator(Trail.NONE, listener);
    }

    @Override
    public void stop() {
        isStopped = true;
    }

    @Override
    public Hunt run() {
        plan.seeds().requireRoom(1);
        for (int i = 0; i < plan.seeds().count() && (i == 0 || !isOver()); i++) {
            plan(DeliveryOrder.undisturbed(plan.seeds().at(i)));
        }
        StartingPoint.prolonged(plan.scenario(), plan.pins())
                .ifPresent(longer -> add(0, () -> execute(longer, plan.seeds().at(0))));
        try (OrderedExecutor<Result> pool = new OrderedExecutor<>("explore-worker", plan.workers())) {
            while (!isOver() && (pool.pending() > 0 || !frontier.isEmpty())) {
                Deque<Callable<Result>> next = frontier.get(level);
                if (next != null && pool.pending() < MAX_IN_FLIGHT) {
                    pool.submit(next.removeFirst());
                    if (next.isEmpty()) {
                        frontier.remove(level);
                    }
                } else if (pool.pending() > 0) {
                    apply(pool.take());
                } else {
                    level = frontier.firstKey();
                }
            }
            isExhausted = !isTruncated && pool.pending() == 0 && frontier.isEmpty();
        }
        return result();
    }

    /** Applies a result, unless the search is over and the run may have been truncated. */
    private void apply(Result result) {
        if (isOver()) {
            isTruncated = true;
        } else {
            result.apply();
        }
    }

    @Override
    public Trail trail() {
        return new Trail(result(), Set.of());
    }

    private Hunt result() {
        return results.hunt(isStopped, new Scope(plan.depth(), isExhausted, level - 1, orders.size()));
    }

    private boolean isOver() {
        return isStopped || results.isOver(plan.budget());
    }

    private void plan(DeliveryOrder order) {
        if (planned.add(List.of(order.seed(), order.delays(), order.crashes()))) {
            add(order.overtaken(), () -> probe(order));
        }
    }

    private void add(int overtaken, Callable<Result> work) {
        frontier.computeIfAbsent(overtaken, level -> new ArrayDeque<>()).addLast(work);
    }

    /**
     * Runs an order up to the search depth to determine whether it is new; different delays can produce the same order.
     */
    private Result probe(DeliveryOrder order) {
        StopWatch watch = StopWatch.start();
        OrderTrace trace = traceOf(order);
        List<Handled> handled = trace.handled();
        double cpuSeconds = watch.cpuSeconds();
        return () -> {
            results.addCpuSeconds(cpuSeconds);
            handled.forEach(event -> results.states().add(event.state()));
            if (!handled.isEmpty()) {
                expand(order, handled, trace.arrivals());
            }
        };
    }

    private OrderTrace traceOf(DeliveryOrder order) {
        Run run = Runner.prepare(order.applyTo(plan.scenario()), order.seed());
        OrderTrace trace = new OrderTrace(order.seed(), plan.scenario().cluster(), plan.depth());
        run.simulation().listen(trace);
        try (Simulation simulation = run.simulation()) {
            while (!trace.isFull() && simulation.step()) {
                // the trace records each event
            }
        } catch (RuntimeException e) {
            // the complete run of this order reports the failure
            return trace;
        }
        return trace;
    }

    /**
     * Schedules the complete run of an order if it is new, and derives the orders that no equivalent one has already
     * produced.
     */
    private void expand(DeliveryOrder order, List<Handled> handled, List<Arrival> arrivals) {
        long fixedPrefix = handled.stream()
                .filter(event -> event.timeNanos() < order.fixedUntilNanos())
                .count();
        Long before = orders.get(handled.getLast().state());
        if (before == null) {
            add(order.overtaken(), () -> execute(order.applyTo(plan.scenario()), order.seed()));
        } else if (before <= fixedPrefix) {
            return;
        }
        orders.put(handled.getLast().state(), fixedPrefix);
        long visitedNanos = firstVisitedNanos(handled, settledNanos(order, arrivals));
        for (Arrival message : arrivals) {
            if (message.arrivesNanos() >= order.fixedUntilNanos() && message.arrivesNanos() <= visitedNanos) {
                add(order.overtaken() + 1, () -> withhold(order, message));
            }
        }
        if (order.crashes().size() < plan.crashes()) {
            handled.stream()
                    .filter(event -> event.timeNanos() >= order.fixedUntilNanos() && event.timeNanos() <= visitedNanos)
                    .map(event -> order.withCrash(event.node(), event.timeNanos()))
                    .filter(this::isWithinFaultModel)
                    .forEach(this::plan);
        }
    }

    /** Delays only choose an order of messages, and are not faults in the sense of the model. */
    private boolean isWithinFaultModel(DeliveryOrder order) {
        List<Fault> crashes = List.copyOf(order.crashes());
        return new AllowedFaults(plan.scenario())
                .fit(
                        SetExpansion.expand(plan.scenario(), plan.scenario().faults(), order.seed())
                                .faults(),
                        crashes)
                .equals(crashes);
    }

    private Result execute(Scenario scenario, long seed) {
        Run run = Runner.prepare(scenario, seed);
        StopWatch watch = StopWatch.start();
        Run.Checked checked = run.check(run.stoppingWhen(this::isOver));
        Tried tried = new Tried(
                scenario,
                seed,
                run.simulation().events(),
                watch.cpuSeconds(),
                Set.of(),
                Steps.NONE,
                Set.of(),
                null,
                checked.violation().map(violation -> Capsule.of(run, violation)).orElse(null));
        return () -> {
            results.add(tried, checked.checks());
            listener.ran(result());
        };
    }

    /**
     * Returns the time by which all delayed messages of an order have arrived and all crashed servers have restarted.
     */
    private static long settledNanos(DeliveryOrder order, List<Arrival> arrivals) {
        long late = arrivals.stream()
                .filter(message -> order.delays().containsKey(message.message()))
                .mapToLong(Arrival::arrivesNanos)
                .max()
                .orElse(0);
        return Math.max(late, order.lastRestartNanos());
    }

    /**
     * Returns the time at which an order first reaches a visited state or else the search depth, and marks the states
     * up to then as visited.
     */
    private long firstVisitedNanos(List<Handled> handled, long settledNanos) {
        for (Handled event : handled) {
            if (event.timeNanos() >= settledNanos && !visited.add(event.state())) {
                return event.timeNanos();
            }
        }
        return handled.getLast().timeNanos();
    }

    /**
     * Withholds a message to observe which events its receiver handles without it, and schedules one order for
     * delivering it after each of them.
     */
    private Result withhold(DeliveryOrder order, Arrival message) {
        StopWatch watch = StopWatch.start();
        long never = plan.scenario().duration().toNanos();
        OrderTrace trace = traceOf(order.withDelay(message.message(), message.arrivesNanos(), never, 1));
        long[] times = trace.handled().stream()
                .filter(event -> event.node() == message.message().to() && event.timeNanos() >= message.arrivesNanos())
                .mapToLong(Handled::timeNanos)
                .toArray();
        double cpuSeconds = watch.cpuSeconds();
        return () -> {
            results.addCpuSeconds(cpuSeconds);
            for (int i = 0; i < times.length; i++) {
                long later = times[i] + 1 - message.arrivesNanos();
                plan(order.withDelay(message.message(), message.arrivesNanos(), later, i + 1));
            }
        };
    }
}
