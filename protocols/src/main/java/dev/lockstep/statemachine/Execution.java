package dev.lockstep.statemachine;

import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.random.Mix;
import org.jspecify.annotations.Nullable;

/**
 * A state machine together with its session table. Executes commands for a {@link ReplicatedMachine} or a
 * {@link SharedExecution}.
 */
final class Execution {

    private final StateMachine machine;
    private final Sessions sessions;

    /** Starts with no open sessions. The limits are those of {@link ReplicatedMachine}. */
    Execution(StateMachine machine, int sessionCapacity, int sessionTicks) {
        this.machine = machine;
        this.sessions = new Sessions(sessionCapacity, sessionTicks);
    }

    Result apply(long index, Command command) {
        switch (command) {
            case Command.Execute execute -> {
                return execute(index, execute);
            }
            case Command.OpenSession open -> {
                return sessions.open(index, open) ? Result.OPENED : Result.ANOTHER_IS_OPEN;
            }
            case Command.Tick _ -> sessions.tick();
            case Command.NoOp _ -> {}
        }
        return Result.NOTHING;
    }

    @Nullable
    Outcome knownOutcome(Command.Execute command) {
        Session session = sessions.find(command.client(), command.session());
        return session == null || session.isDiscarded(command.sequence()) ? null : session.outcome(command.sequence());
    }

    @Nullable
    Session openedBy(Command.OpenSession command) {
        Session session = sessions.ofClient(command.client());
        return session != null && session.nonce() == command.nonce() ? session : null;
    }

    long openSession(int client) {
        return sessions.openId(client);
    }

    Outcome read(Operation operation) {
        if (!operation.isReadOnly()) {
            throw new IllegalArgumentException(
                    "operation=" + operation + " must be read-only: writes go through the log");
        }
        return machine.apply(operation);
    }

    int openSessions() {
        return sessions.count();
    }

    ReplicatedState snapshot() {
        return new ReplicatedState(machine.snapshot(), sessions.states(), sessions.ticks(), stateHash());
    }

    void restore(ReplicatedState state) {
        machine.restore(state.machine());
        sessions.restore(state.sessions(), state.ticks());
    }

    long stateHash() {
        return Mix.mix(machine.stateHash(), sessions.hash());
    }

    private Result execute(long index, Command.Execute command) {
        Session session = sessions.find(command.client(), command.session());
        if (session == null) {
            return Result.EXPIRED;
        }
        sessions.beforeChange(session);
        sessions.use(session, index);
        Result result = execute(session, command);
        sessions.afterChange(session);
        return result;
    }

    private Result execute(Session session, Command.Execute command) {
        session.discardBefore(command.firstUnanswered());
        if (session.isDiscarded(command.sequence())) {
            return Result.STALE;
        }
        Outcome known = session.outcome(command.sequence());
        if (known != null) {
            return new Result(Result.Verdict.ANSWERED_FROM_SESSION, known);
        }
        Outcome outcome = command.operation() instanceof KeepAlive ? Outcome.DONE : machine.apply(command.operation());
        session.storeOutcome(command.sequence(), outcome);
        return Result.executed(outcome);
    }
}
