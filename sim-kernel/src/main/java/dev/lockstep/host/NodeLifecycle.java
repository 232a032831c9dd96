package dev.lockstep.host;

import dev.lockstep.node.ProtocolEvent;
import java.util.List;

/** What a host does to a node, as told to observers. */
public sealed interface NodeLifecycle extends ProtocolEvent {

    /** A node starts; told before its first callback. {@code restart} is false for the first boot. */
    record Started(boolean restart) implements NodeLifecycle {}

    /** A node crashed, and this happened to its disk. */
    record Crashed(DiskFate fate) implements NodeLifecycle {}

    /** The synced data of a node was copied, and the node may restart from that copy later. */
    record BackedUp() implements NodeLifecycle {}

    /**
     * A node that is down lost a part of its synced data, through a restored backup or corruption.
     *
     * @param logRecords the number of log records that are gone
     * @param cells the names of the cells that are gone or have an older value
     */
    record SyncedDataLost(long logRecords, List<String> cells) implements NodeLifecycle {

        /** Copies the list. */
        public SyncedDataLost {
            cells = List.copyOf(cells);
        }

        /** The loss in words, such as {@code 12 synced log records and the synced value of vote}. */
        public String text() {
            String log = logRecords + " synced log record" + (logRecords == 1 ? "" : "s");
            String values = cells.size() == 1 ? "the synced value of " + cells.get(0) : cells.size() + " synced values";
            if (cells.isEmpty()) {
                return log;
            }
            return logRecords == 0 ? values : log + " and " + values;
        }
    }

    /** Whether an event means that its node lost synced data: a {@link SyncedDataLost}, or a crash that wiped the disk. */
    static boolean losesSyncedData(ProtocolEvent event) {
        return event instanceof SyncedDataLost || (event instanceof Crashed crashed && crashed.fate() == DiskFate.WIPE);
    }

    /**
     * The code of a node threw, or its disk refused a write, which counts as a crash of it; told before {@link Crashed}.
     *
     * @param detail what it threw, and where
     */
    record Failed(String detail) implements NodeLifecycle {}

    /** A node froze. */
    record Paused() implements NodeLifecycle {}

    /** A frozen node goes on. */
    record Resumed() implements NodeLifecycle {}

    /** Messages from and to a node wait from now on, while its timers go on. */
    record Stalled() implements NodeLifecycle {}

    /**
     * A node is Byzantine from now on, for a while or for ever. Properties that a protocol promises to correct nodes say
     * nothing of it for the rest of the run, unless the protocol lets it recover after a reboot.
     *
     * @param behaviour name of what it does
     */
    record Compromised(String behaviour) implements NodeLifecycle {}

    /**
     * A node no longer does what it was compromised to. What it said and wrote meanwhile stays, so that this takes nothing back
     * of what {@link Compromised} says about properties; but from here on its messages are those of a correct node.
     *
     * @param behaviour name of what it did
     */
    record Reformed(String behaviour) implements NodeLifecycle {}

    /**
     * A watchdog that nobody can reach rebooted a node from an image that nobody can change: the node is down, and runs what
     * its protocol says when it starts again. Its disk is what the node had made of it, and may lie if it was Byzantine.
     */
    record Rebooted() implements NodeLifecycle {}
}
