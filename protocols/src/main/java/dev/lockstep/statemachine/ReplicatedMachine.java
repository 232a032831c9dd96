package dev.lockstep.statemachine;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.statemachine.SharedExecution.Stretch;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A state machine with exactly-once semantics around it. Commands are applied in the order of the log; a command that
 * comes again is answered from the client's session and not executed (Ongaro 2014, section 6.3).
 *
 * <p>It computes for itself, or takes over what another replica of the same run has computed from the same log. One that is
 * asked for its state while it is behind the others, that restarts, or whose log differs, has a state of its own, until it is
 * where the others were with the same state.
 */
public final class ReplicatedMachine {

    private static final int PATIENCE = 1024;

    private final @Nullable SharedExecution shared;

    // one of both: its own state, or its place in what is shared
    private @Nullable Execution own;
    private @Nullable Stretch stretch;
    private int offset;

    /** How many entries it applies alone before it looks for others; grows each time that it needs a state of its own. */
    private int patience = PATIENCE;

    private int alone;

    /**
     * A machine with no session open, whose sessions last while there is room for them.
     *
     * @param sessionCapacity how many sessions may be open at once, at least 1
     */
    public ReplicatedMachine(StateMachine machine, int sessionCapacity) {
        this(machine, sessionCapacity, Integer.MAX_VALUE);
    }

    /**
     * A machine with no session open.
     *
     * @param sessionCapacity how many sessions may be open at once, at least 1
     * @param sessionTicks how many {@link Command.Tick}s a session lasts without being used, at least 1; it expires with
     *     the next
     */
    public ReplicatedMachine(StateMachine machine, int sessionCapacity, int sessionTicks) {
        shared = null;
        own = new Execution(machine, sessionCapacity, sessionTicks);
    }

    /** A machine with no session open, which takes over what others have executed where that is the same. */
    @Internal
    public ReplicatedMachine(SharedExecution shared) {
        this.shared = shared;
        own = shared.newExecution();
    }

    /**
     * Applies the next command of the log.
     *
     * @param index its place in the log; it becomes the id of the session that the command opens
     */
    public Result apply(long index, Command command) {
        if (own != null && shared != null && alone-- <= 0) {
            join(shared, own, index);
        }
        Stretch at = place();
        if (at != null && shared != null) {
            Result result = follow(shared, at, index, command);
            if (result != null) {
                return result;
            }
        }
        return ownState().apply(index, command);
    }

    /** Returns what an operation gave that has taken place, or null if it has not or its outcome is forgotten. */
    public @Nullable Outcome knownOutcome(Command.Execute command) {
        return state().knownOutcome(command);
    }

    /** Returns the session that this command opened, or null if it is not open. */
    public @Nullable Session openedBy(Command.OpenSession command) {
        return state().openedBy(command);
    }

    /** Returns the id of the session that this client has open, or {@link Command.OpenSession#NONE}. */
    public long openSession(int client) {
        return state().openSession(client);
    }

    /**
     * Reads the state as it is. No session takes part.
     *
     * @throws IllegalArgumentException if the operation is not read-only
     */
    public Outcome read(Operation operation) {
        return state().read(operation);
    }

    /** Number of open sessions. */
    public int openSessions() {
        return state().openSessions();
    }

    /**
     * Takes the present state, in time and memory proportional to the number of sessions; one that shares, and is behind others,
     * first executes what leads there from the last state that was kept.
     */
    public ReplicatedState snapshot() {
        Stretch at = place();
        if (at == null || shared == null) {
            return ownState().snapshot();
        }
        return shared.isFront(at, offset)
                ? shared.keep()
                : shared.stateAt(at, offset).snapshot();
    }

    /** Goes to the state that a replica was in, and forgets its own. */
    public void restore(ReplicatedState state) {
        if (own == null) {
            own = Objects.requireNonNull(shared).newExecution();
            stretch = null;
        }
        own.restore(state);
        alone = 0;
    }

    /** Hash of the present state, sessions included: equal on all replicas that applied the same commands. */
    public long stateHash() {
        return stretch == null ? ownState().stateHash() : stretch.hashBefore(offset);
    }

    private void join(SharedExecution others, Execution state, long index) {
        Stretch found = others.find(index, state.stateHash());
        if (found == null) {
            alone = PATIENCE;
        } else {
            own = null;
            stretch = found;
            offset = found.offset(index);
        }
    }

    /** The result of the next command, or null if nobody has executed it here, nor can. */
    private @Nullable Result follow(SharedExecution others, Stretch at, long index, Command command) {
        Result result = null;
        if (!at.endsAt(offset)) {
            result = at.resultOf(offset, index, command);
        } else if (others.isFront(at, offset) && at.contains(index)) {
            result = others.execute(index, command);
        }
        offset += result == null ? 0 : 1;
        return result;
    }

    /** Its place in what is shared: that behind a stretch is the beginning of the next one. Null if it has a state of its own. */
    private @Nullable Stretch place() {
        Stretch next = stretch == null || !stretch.endsAt(offset) ? null : stretch.next();
        if (next != null) {
            stretch = next;
            offset = 0;
        }
        return stretch;
    }

    /** A state to ask: that at the front if this machine is there, else its own. */
    private Execution state() {
        Stretch at = place();
        return at != null && shared != null && shared.isFront(at, offset) ? shared.front() : ownState();
    }

    /** From now on it computes for itself. */
    private Execution ownState() {
        if (own == null) {
            own = Objects.requireNonNull(shared).stateAt(Objects.requireNonNull(stretch), offset);
            stretch = null;
            alone = patience;
            patience = Math.min(2 * patience, 1 << 30);
        }
        return own;
    }
}
