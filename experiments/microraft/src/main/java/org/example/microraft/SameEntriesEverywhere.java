package org.example.microraft;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.ProtocolEvent;
import java.util.TreeMap;
import org.example.microraft.MicroRaftEvent.Applied;
import org.example.microraft.MicroRaftEvent.SnapshotInstalled;

/** State machines carry out the same command at the same index, in order and once (Raft, §5.4.3: state machine safety). */
final class SameEntriesEverywhere implements Invariant {

    private final TreeMap<Long, Command> commands = new TreeMap<>();
    private final TreeMap<Integer, Long> lastOfNode = new TreeMap<>();

    @Override
    public String name() {
        return "same-entries-everywhere";
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof Applied applied) {
            Command before = commands.putIfAbsent(applied.index(), applied.command());
            if (before != null && !before.equals(applied.command())) {
                throw violation("node " + node + " applied " + applied.command() + " at index " + applied.index()
                                + ", where another had " + before)
                        .rule("different-entry")
                        .nodes(node)
                        .index(applied.index());
            }
            requireOrder(node, applied.index());
        } else if (event instanceof SnapshotInstalled installed) {
            requireOrder(node, installed.index());
        } else if (event instanceof MicroRaftEvent.Began) {
            lastOfNode.remove(node);
        }
    }

    /** Entries about members are not told to state machines, so indexes may be left out. */
    private void requireOrder(int node, long index) {
        Long last = lastOfNode.put(node, index);
        if (last != null && last >= index) {
            throw violation("node " + node + " applied index " + index + " after " + last)
                    .rule("out-of-order")
                    .nodes(node)
                    .index(index, last);
        }
    }
}
