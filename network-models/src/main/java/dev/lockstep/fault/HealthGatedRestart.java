package dev.lockstep.fault;

import static dev.lockstep.fault.PlanEntries.startingAt;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.data.DurationText;
import dev.lockstep.host.Host;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a rolling restart that waits for a healthy cluster before each step. In a plan it is a {@link Trigger} with a
 * health timeout, because the times of its faults also depend on the run.
 */
@Internal
public final class HealthGatedRestart {

    private static final long POLL_NANOS = 100_000_000;

    private final Trigger trigger;
    private final ActiveFault window;
    private final FaultInjector injector;
    private final Host host;
    private final Duration timeout;

    /** The plan entries of the steps, which are adjacent from this index. */
    private final int firstIndex;

    private final List<PlanEntry> steps = new ArrayList<>();
    private int next;
    private boolean isOver;
    private String whyNotBegun = "the run ended before the rolling restart reached it";

    private HealthGatedRestart(Trigger trigger, ActiveFault window, FaultInjector injector) {
        this.trigger = trigger;
        this.window = window;
        this.injector = injector;
        this.host = injector.host();
        this.timeout = Objects.requireNonNull(trigger.healthTimeout());
        this.firstIndex = injector.entries().size();
    }

    /** Returns the fault that injects the steps of a fixed schedule one at a time, from the time of the first. */
    public static Trigger of(FaultPlan schedule, Duration gap, Duration timeout) {
        List<Fault> steps = schedule.faults().stream()
                .map(step -> startingAt(Duration.ZERO, step))
                .toList();
        return new Trigger(
                TriggerPoint.EMIT, null, List.of(), schedule.faults().get(0).at(), null, 1, 1, gap, steps, timeout);
    }

    /** The handler of {@link FaultType#ROLLING_RESTART}. */
    static final class Handler extends InjectingHandler {

        @Override
        Injection inject(Trigger trigger, ActiveFault window, FaultInjector injector) {
            return start(trigger, window, injector);
        }

        @Override
        String text(Trigger trigger) {
            return "rolling restart of " + FaultText.names(trigger.targets()) + FaultText.window(trigger)
                    + ", health timeout " + DurationText.format(Objects.requireNonNull(trigger.healthTimeout()));
        }

        @Override
        public String began(Trigger trigger, Cluster cluster) {
            return "a rolling restart begins";
        }

        @Override
        public String ended(Trigger trigger, Cluster cluster) {
            return "the rolling restart stops no more nodes";
        }

        /** Returns the time until the last step ends if every wait takes the whole timeout, or null if a step never ends. */
        @Override
        @Nullable
        Duration span(Trigger trigger) {
            Duration total = trigger.delay().negated();
            for (Fault step : trigger.inject()) {
                Duration downtime = step.window();
                if (downtime == null) {
                    return null;
                }
                total = total.plus(trigger.delay())
                        .plus(Objects.requireNonNull(trigger.healthTimeout()))
                        .plus(downtime);
            }
            return total;
        }

        @Override
        @Nullable
        String problem(Trigger trigger, Cluster cluster, Behaviours behaviours) {
            boolean matches = trigger.when() != TriggerPoint.EMIT
                    || trigger.type() != null
                    || !trigger.nodes().isEmpty()
                    || trigger.nth() > 1
                    || trigger.times() > 1;
            boolean hasOtherSteps = trigger.inject().stream()
                    .anyMatch(step ->
                            step.window() == null || step.targets().stream().anyMatch(Trigger::isRelative));
            return matches || hasOtherSteps
                    ? "healthTimeout must be set on a rollingRestart, not on a trigger that matches actions or injects endless faults"
                    : super.problem(trigger, cluster, behaviours);
        }
    }

    private static Injection start(Trigger trigger, ActiveFault window, FaultInjector injector) {
        HealthGatedRestart restart = new HealthGatedRestart(trigger, window, injector);
        FaultEvent.Fired origin = new FaultEvent.Fired(window.index(), trigger, "", -1, -1);
        for (Fault step : trigger.inject()) {
            PlanEntry entry = injector.entries().reserve(startingAt(trigger.at(), step), step, origin);
            entry.outcome = () -> restart.whyNotBegun;
            entry.stage = FaultInjector.Stage.REACHED;
            restart.steps.add(entry);
        }
        restart.awaitHealthAfter(Duration.ZERO);
        return new Injection(restart::cancel, () -> true, "");
    }

    private void cancel() {
        injector.entries().announce(window.index(), null);
        if (!isOver) {
            isOver = true;
            whyNotBegun = "the rolling restart was ended before it";
        }
    }

    private void awaitHealthAfter(Duration wait) {
        long fromNanos = later(host.nowNanos(), wait);
        injector.entries()
                .announce(
                        window.index(),
                        startingAt(Duration.ofNanos(fromNanos), trigger.inject().get(next)));
        host.schedule(fromNanos, at -> {
            injector.health().mark();
            poll(later(fromNanos, timeout));
        });
    }

    private void poll(long deadlineNanos) {
        if (isOver) {
            return;
        }
        long nowNanos = host.nowNanos();
        boolean isLast = nowNanos >= deadlineNanos;
        String problem = whyUnhealthy();
        if (problem == null
                && (isLast
                        || nowNanos
                                >= later(
                                        trigger.at().toNanos(),
                                        trigger.inject().get(next).at()))) {
            beginStep();
        } else if (isLast) {
            finish("the rolling restart halted: " + problem + " after healthTimeout=" + DurationText.format(timeout));
        } else {
            host.schedule(Math.min(deadlineNanos, nowNanos + POLL_NANOS), at -> poll(deadlineNanos));
        }
    }

    /** An idle cluster shows no lag, so replicas that faults make unreachable are checked directly. */
    private @Nullable String whyUnhealthy() {
        String problem;
        if (injector.activeFaults().stream().anyMatch(this::disconnectsReplica)) {
            problem = "a replica was down or unreachable";
        } else if (injector.lacksLeader()) {
            problem = "there was no leader";
        } else {
            return injector.health().whyUnhealthy();
        }
        injector.health().mark();
        return problem;
    }

    private boolean disconnectsReplica(Fault fault) {
        FaultType type = FaultType.of(fault);
        if (FaultType.sparesStreams(fault)) {
            return false;
        } else if (fault instanceof LinkFault.Partition partition) {
            return partition.groups().stream()
                            .filter(group -> hasReplica(group.stream()))
                            .count()
                    > 1;
        }
        return (type == FaultType.ISOLATE
                        || type.nodeState() == FaultType.NodeState.UNRESPONSIVE
                        || type.nodeState() == FaultType.NodeState.FAILING)
                && hasReplica(fault.targets().stream());
    }

    private boolean hasReplica(Stream<NodeTarget> nodes) {
        return nodes.anyMatch(
                node -> MachineTargets.isMachine(node) || injector.cluster().isReplica(node.id()));
    }

    private void beginStep() {
        PlanEntry step = steps.get(next);
        Duration now = Duration.ofNanos(host.nowNanos());
        Fault resolved = injector.lifecycle().beginReserved(firstIndex + next, startingAt(now, step.listed));
        injector.entries().resolveStep(window.index(), next, startingAt(now.minus(trigger.at()), resolved));
        next++;
        if (next == steps.size()) {
            finish("");
        } else {
            awaitHealthAfter(Objects.requireNonNull(resolved.window()).plus(trigger.delay()));
        }
    }

    private void finish(String reason) {
        isOver = true;
        whyNotBegun = reason;
        injector.lifecycle().cancel(window);
    }

    private static long later(long nanos, Duration wait) {
        return wait.toNanos() < Long.MAX_VALUE - 1 - nanos ? nanos + wait.toNanos() : Long.MAX_VALUE - 1;
    }
}
