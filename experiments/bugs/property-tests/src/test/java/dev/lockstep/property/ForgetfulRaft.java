package dev.lockstep.property;

import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Storage;
import org.jspecify.annotations.Nullable;

/** Raft that does not recover its term and vote: after a restart, a server may vote a second time in a term. */
public final class ForgetfulRaft extends FlawedRaft {

    @Override
    public String name() {
        return "raft-forgetful";
    }

    @Override
    public String description() {
        return "Raft that does not remember whom it voted for";
    }

    @Override
    Storage flawed(NodeContext context) {
        return new FlawedStorage(context.storage()) {
            private boolean isWritten;

            @Override
            public void put(String cell, Object value, long sizeBytes) {
                super.put(cell, value, sizeBytes);
                isWritten = true;
            }

            // The flaw. It spares the callback that wrote, whose audit would notice it without a restart.
            @Override
            public <T> @Nullable T get(String cell, Class<T> type) {
                return cell.equals("term-and-vote") && !isWritten ? null : super.get(cell, type);
            }
        };
    }
}
