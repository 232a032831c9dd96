package dev.lockstep.explore.rounds;

import dev.lockstep.data.RecordCopy;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.GroupedRoles;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.protocol.Roles;
import dev.lockstep.protocol.Value;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.engine.SteppedRun;
import dev.lockstep.scenario.faults.AllowedFaults;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.ScriptedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A run in progress that records its faults and operations. Each of them has an instant of its own, so a scenario that lists them
 * repeats the run event for event.
 */
final class LiveRun {
    private static final int EVENTS_PER_POLL = 1_024;

    private final SteppedRun run;
    private final Scenario idle;
    private final AllowedFaults allowed;
    private final BooleanSupplier isCancelled;
    private final List<Fault> faults = new ArrayList<>();
    private final List<ScriptedOperation> operations = new ArrayList<>();
    private long polls;

    /** Records a run whose scenario has neither faults nor load. */
    LiveRun(SteppedRun run, Scenario idle, BooleanSupplier isCancelled) {
        this.run = run;
        this.idle = idle;
        this.allowed = new AllowedFaults(idle);
        this.isCancelled = isCancelled;
    }

    /** Returns a source of the node id of a group's leader, which is negative while there is none. */
    IntSupplier leaderOf(int group) {
        Roles roles = run.run().roles();
        String role = roles.leaderRole();
        return () -> role == null ? -1 : GroupedRoles.nodeIn(roles, role, group);
    }

    Duration now() {
        return Duration.ofNanos(run.nowNanos());
    }

    /** Advances until the condition holds, but at most until the deadline. */
    void runUntil(BooleanSupplier condition, Duration deadline) {
        run.runUntil(
                () -> {
                    if (polls++ % EVENTS_PER_POLL == 0 && isCancelled.getAsBoolean()) {
                        throw new CancellationException("the exploration has ended");
                    }
                    return condition.getAsBoolean();
                },
                deadline.toNanos());
    }

    /** Like {@link #runUntil}, with a time limit from now. */
    void await(BooleanSupplier condition, Duration limit) {
        runUntil(condition, now().plus(limit));
    }

    /**
     * Begins a fault, or a similar one, unless the scenario's fault model forbids it.
     *
     * @param fault returns the fault for a start time. If it has no window, it lasts until {@link #end} is called
     */
    Optional<Fault> begin(Function<Duration, Fault> fault) {
        run.advanceToFreeInstant();
        Optional<Fault> fitted =
                allowed.fit(faults, List.of(fault.apply(now()))).stream().findFirst();
        fitted.ifPresent(faults::add);
        fitted.ifPresent(run::inject);
        return fitted;
    }

    /** Ends a fault that {@link #begin} has returned. */
    void end(Fault fault) {
        run.advanceToFreeInstant();
        Fault ended = endingAt(now(), fault);
        faults.set(faults.indexOf(fault), ended);
        run.end(fault, ended);
    }

    /** Ends the faults that are still active. */
    void heal() {
        faults.stream().filter(fault -> fault.window() == null).toList().forEach(this::end);
    }

    private static Fault endingAt(Duration time, Fault fault) {
        boolean isDown = fault instanceof NodeFault.Crash || fault instanceof NodeFault.Kill;
        return (Fault) RecordCopy.with((Record) fault, isDown ? "restartAfter" : "lasts", time.minus(fault.at()));
    }

    /** Invokes a read at the client with this node id, through one server or, if that is null, through any. */
    void read(int client, String key, @Nullable Integer server) {
        invoke(
                client,
                OperationKind.GET,
                key,
                null,
                server,
                server == null ? new KeyValueOperation.Get(key) : new ExternalSystem.DirectRead(server, key));
    }

    /** Invokes a put or an append at the client with this node id. */
    void write(int client, OperationKind kind, String key, String text) {
        Value value = Value.of(text);
        invoke(
                client,
                kind,
                key,
                text,
                null,
                kind == OperationKind.PUT
                        ? new KeyValueOperation.Put(key, value)
                        : new KeyValueOperation.Append(key, value));
    }

    private void invoke(
            int client,
            OperationKind kind,
            String key,
            @Nullable String value,
            @Nullable Integer server,
            Operation operation) {
        run.advanceToFreeInstant();
        if (run.node(client) != null) {
            operations.add(new ScriptedOperation(now(), client - idle.nodes(), kind, key, value, null, null, server));
            run.invoke(client, operation, id -> {});
        }
    }

    /** Ends the load of an external system, so that its clients begin their final reads. */
    void beginFinalPhase() {
        run.advanceToFreeInstant();
        run.beginFinalPhase(scenario(now()));
    }

    /** Returns the scenario of the run so far. Faults that are still active end with its duration. */
    Scenario scenario(Duration duration) {
        return idle.edit()
                .faults(new FaultPlan(faults.stream()
                        .map(fault -> fault.window() == null ? endingAt(duration, fault) : fault)
                        .toList()))
                .workload(new Script(operations))
                .duration(duration)
                .build();
    }
}
