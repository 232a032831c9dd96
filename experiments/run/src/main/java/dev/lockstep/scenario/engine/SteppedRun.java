package dev.lockstep.scenario.engine;

import dev.lockstep.check.FailedCode;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.fault.Fault;
import dev.lockstep.groups.GroupedProtocol;
import dev.lockstep.host.HostAction;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.Observer;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.measure.waits.Watchdog;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeFactory;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.RunRejectedException;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Roles;
import dev.lockstep.scenario.Plan;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScheduledAction;
import dev.lockstep.scenario.liveness.HealingTimes;
import dev.lockstep.scenario.results.EndedRun;
import dev.lockstep.scenario.syntax.FaultTypeNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Run} whose caller advances time, and adds faults, operations and actions along the way. It has no time
 * limit, and ends with {@link #finish}. An exception from a dispatched event ends the run, and every later step throws
 * it again.
 */
@Internal
public final class SteppedRun {

    private static final long MICROSECOND_NANOS = 1_000;

    private final RunComponents components;
    private final SimulatedRun run;
    private final Simulation simulation;
    private final List<Watchdog> watchdogs;

    /** The protocol's own node objects, without the wrappers for faults, by id. */
    private final @Nullable Node[] nodes;

    private @Nullable InvariantViolation violation;
    private @Nullable RunRejectedException rejected;
    private boolean isWatched;
    private boolean isDispatching;

    /** Creates the run. Its nodes boot in the first step. */
    public SteppedRun(Plan plan, List<Observer> observers) {
        this.components = new RunComponents(plan, Duration.ZERO, true);
        this.nodes = new Node[plan.cluster().size()];
        List<Observer> all = new ArrayList<>(observers);
        all.add(this::forgetCrashed);
        WiredSimulation wired = WiredSimulation.of(components, all, node -> node, this::trackingNode);
        this.watchdogs = wired.checks().watchdogs();
        this.run = new SimulatedRun(wired);
        this.simulation = run.simulation();
    }

    private NodeFactory trackingNode(int id, NodeFactory factory) {
        return context -> {
            Node node = factory.create(context);
            // a second instance of a running node is its Byzantine twin
            if (nodes[id] == null) {
                nodes[id] = GroupedProtocol.unwrapped(node);
            }
            return node;
        };
    }

    private void forgetCrashed(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof NodeLifecycle.Crashed) {
            nodes[node] = null;
        }
    }

    public Run run() {
        return new Run(run);
    }

    public long nowNanos() {
        return simulation.nowNanos();
    }

    /** Returns the protocol's own object for a node, or null if the node is down. */
    public @Nullable Node node(int id) {
        return nodes[id];
    }

    /** Returns the roles that faults can target. */
    public Roles targets() {
        return components.targets();
    }

    /** Returns the faults that have begun and not ended. */
    public List<Fault> activeFaults() {
        return components.injector().activeFaults();
    }

    /** Returns the violation that ended the run early, or null. */
    public @Nullable InvariantViolation violation() {
        return violation;
    }

    /**
     * Dispatches events until the condition holds or the deadline is reached, and returns whether it holds. The condition is
     * evaluated between events, so it may take steps itself.
     */
    public boolean runUntil(BooleanSupplier condition, long deadlineNanos) {
        return watched(() -> {
            while (!condition.getAsBoolean()) {
                if (simulation.nowNanos() > deadlineNanos || !stepUntil(deadlineNanos)) {
                    return condition.getAsBoolean();
                }
            }
            return true;
        });
    }

    /**
     * Advances to the next whole microsecond at which no event is due. An action at such an instant has the same effect as
     * one that a scenario has planned for it.
     */
    public void advanceToFreeInstant() {
        watched(() -> {
            long instantNanos;
            do {
                instantNanos = (simulation.nowNanos() / MICROSECOND_NANOS + 1) * MICROSECOND_NANOS;
                runUntil(() -> false, instantNanos - 1);
            } while (stepUntil(instantNanos));
            return true;
        });
    }

    private boolean stepUntil(long deadlineNanos) {
        return dispatch(() -> step(deadlineNanos));
    }

    private boolean step(long deadlineNanos) {
        boolean dispatched = simulation.hooks().stepUntil(deadlineNanos);
        run.requireWithinEventLimit();
        return dispatched;
    }

    /**
     * Ends the default progress check without a verdict, because the caller interferes with the run other than by a
     * fault.
     */
    public void waiveProgress(String reason) {
        if (!components.scenario().checks().hasSetWatchdog()) {
            watchdogs.forEach(ofGroup -> ofGroup.waive(reason));
        }
        run.omitCalmPhase(); // the interference cannot heal
    }

    /** Runs an action as the next event. */
    public void perform(String description, HostAction action) {
        watched(() -> dispatch(() -> {
            simulation.hooks().perform(new Described(description, action));
            return true;
        }));
    }

    /**
     * Begins a fault now, or schedules it if its time is later.
     *
     * @throws IllegalArgumentException if the fault does not fit the cluster
     */
    public void inject(Fault fault) {
        FaultTypeNames.require(components.scenario().protocol(), List.of(fault));
        HostAction begin = components.injector().add(fault);
        if (fault.at().toNanos() == simulation.nowNanos()) {
            perform(fault.text(run.scenario().cluster()), begin);
        } else {
            simulation.schedule(
                    fault.at().toNanos(),
                    new Described(fault.text(run.scenario().cluster()), begin));
        }
    }

    /** Ends a fault that {@link #inject} has begun without a window. The results show {@code ended} instead. */
    public void end(Fault fault, Fault ended) {
        perform(
                "end of " + fault.text(run.scenario().cluster()),
                host -> components.injector().end(fault, ended));
    }

    /** Begins the final phase of an external system now, as it begins in a scenario that describes the run so far. */
    public void beginFinalPhase(Scenario recorded) {
        FinalPhase phase = FinalPhase.of(recorded, HealingTimes.of(recorded, run.seed()));
        perform(phase.describe(), phase);
    }

    /**
     * Invokes an operation on the client with this node id.
     *
     * @param id receives the id of the operation first, because the client may complete it at once
     */
    public void invoke(int client, Operation operation, LongConsumer id) {
        id.accept(components.manualOperations().nextId(client));
        perform(
                "invocation at client " + client,
                host -> components.manualOperations().invoke(host, client, operation));
    }

    /**
     * Requests an administrative action.
     *
     * @param id receives the id of the request first
     * @throws IllegalArgumentException if a scenario could not contain the action
     */
    public void administer(int group, AdministrativeAction action, IntConsumer id) {
        run.scenario().toBuilder()
                .administration(List.of(new ScheduledAction(Duration.ZERO, action, group)))
                .build();
        id.accept(components.administrator().nextId());
        HostAction request = components.administrator().request(group, action);
        perform(request.describe(), request);
    }

    /** Ends the run now, and runs the end-of-run checks unless a violation has ended it. */
    public EndedRun finish() {
        return finishAfter(() -> {});
    }

    /** Like {@link #finish}, after some last steps. A violation ends those early. */
    public EndedRun finishAfter(Runnable steps) {
        return run.executeBy(() -> {
            requireNoFailure();
            isWatched = true;
            steps.run();
            simulation.stop();
            return simulation.run();
        });
    }

    private boolean watched(Supplier<Boolean> steps) {
        requireNoFailure();
        if (isDispatching) {
            throw new IllegalStateException("the cluster cannot take a step while it dispatches an event");
        }
        if (isWatched) {
            return steps.get();
        }
        isWatched = true;
        try {
            return run.watched(steps);
        } catch (InvariantViolation e) {
            violation = violation == null ? e : violation;
            throw e;
        } finally {
            isWatched = false;
        }
    }

    private boolean dispatch(BooleanSupplier event) {
        requireNoFailure();
        isDispatching = true;
        try {
            return event.getAsBoolean();
        } catch (InvariantViolation e) {
            violation = e;
            throw e;
        } catch (RunRejectedException e) {
            rejected = e;
            throw e;
        } catch (RuntimeException | Error e) {
            // the event was only partly applied, so no check can be trusted from here on
            violation = new InvariantViolation("aborted-run", "dispatching an event threw " + e, e)
                    .at(run.seed(), simulation.nowNanos(), simulation.events(), -1);
            FailedCode.rethrowOutOfMemory(e);
            throw violation;
        } finally {
            isDispatching = false;
        }
    }

    private void requireNoFailure() {
        if (rejected != null) {
            // a copy, because try-with-resources fails if closing throws the same exception as its body
            throw rejected.copy();
        }
        if (violation != null) {
            throw violation;
        }
    }
}
