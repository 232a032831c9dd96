package dev.lockstep.property;

import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Storage;

/** Raft whose syncs never complete once the log has a few records. */
public final class StallingRaft extends FlawedRaft {

    @Override
    public String name() {
        return "raft-stalling";
    }

    @Override
    public String description() {
        return "Raft that waits forever for its disk";
    }

    @Override
    Storage flawed(NodeContext context) {
        return new FlawedStorage(context.storage()) {
            @Override
            public void sync(Message completion) {
                if (endPosition() < 10) {
                    super.sync(completion);
                }
            }
        };
    }
}
