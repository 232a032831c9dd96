package dev.lockstep.raft.measures;

import dev.lockstep.host.Observer;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Operation;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.statemachine.Command;
import dev.lockstep.statemachine.Result;
import java.util.List;
import java.util.function.Consumer;

/** Reports each write when the first server applies it. Unlike {@link AppliedOrder}, it stores nothing. */
@Internal
public final class AppliedWrites implements Observer {

    private final Consumer<Operation> executed;
    private long lastIndex;

    public AppliedWrites(Consumer<Operation> executed) {
        this.executed = executed;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(RaftEvent.EntriesApplied.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (!(event instanceof RaftEvent.EntriesApplied applied)) {
            return;
        }
        long last = applied.firstIndex() + applied.entries().size() - 1;
        for (long index = Math.max(lastIndex + 1, applied.firstIndex()); index <= last; index++) {
            int position = (int) (index - applied.firstIndex());
            if (applied.result(position).verdict() == Result.Verdict.EXECUTED
                    && applied.entries().get(position).command() instanceof Command.Execute command
                    && !command.operation().isReadOnly()) {
                executed.accept(command.operation());
            }
        }
        lastIndex = Math.max(lastIndex, last);
    }
}
