package dev.lockstep.host;

import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import java.util.List;

/** The events that a host publishes when a node starts, crashes or otherwise changes state. */
public sealed interface NodeLifecycle extends ProtocolEvent {

    /** A node is starting. Published before its first callback; {@code restart} is false at first boot. */
    record Started(boolean restart) implements NodeLifecycle {}

    /** A node crashed, with the given effect on its disk. */
    record Crashed(DiskFate fate) implements NodeLifecycle {}

    /** The synced data of a node was copied, and the node may restart from that copy later. */
    record BackedUp() implements NodeLifecycle {}

    /**
     * A node that is down lost some of its synced data, through corruption or the restore of a backup.
     *
     * @param logRecords the number of lost log records
     * @param cells the names of the cells that were lost or reverted to an older value
     */
    record SyncedDataLost(long logRecords, List<String> cells) implements NodeLifecycle {

        /** Makes a defensive copy of the list. */
        public SyncedDataLost {
            cells = List.copyOf(cells);
        }

        /** Returns a description of the loss, such as {@code 12 synced log records and the synced value of vote}. */
        public String text() {
            String log = logRecords + " synced log record" + (logRecords == 1 ? "" : "s");
            String values = cells.size() == 1 ? "the synced value of " + cells.get(0) : cells.size() + " synced values";
            if (cells.isEmpty()) {
                return log;
            }
            return logRecords == 0 ? values : log + " and " + values;
        }
    }

    /**
     * Returns whether the event means that its node lost synced data: a {@link SyncedDataLost}, or a crash that wiped
     * the disk.
     */
    static boolean losesSyncedData(ProtocolEvent event) {
        return event instanceof SyncedDataLost || (event instanceof Crashed crashed && crashed.fate() == DiskFate.WIPE);
    }

    /**
     * A node's code threw an exception, or its disk rejected a write, and this is treated as a crash. Published before
     * {@link Crashed}.
     *
     * @param detail the exception and where it was thrown
     */
    record Failed(String detail) implements NodeLifecycle {}

    /**
     * A node's process exited in a way that the scenario declares as intended. Published before {@link Crashed}.
     *
     * @param detail a clause that describes the exit
     */
    @Internal
    record Exited(String detail) implements NodeLifecycle {}

    /** Returns whether the event means that its node ended by itself: it {@link Failed} or {@link Exited}. */
    @Internal
    static boolean endsByItself(ProtocolEvent event) {
        return event instanceof Failed || event instanceof Exited;
    }

    /** A node was paused. */
    record Paused() implements NodeLifecycle {}

    /** A paused node resumed. */
    record Resumed() implements NodeLifecycle {}

    /** A node's incoming and outgoing messages are delayed from now on, while its timers continue to fire. */
    record Stalled() implements NodeLifecycle {}

    /**
     * A node became Byzantine, temporarily or permanently. The guarantees for correct nodes do not apply to it for the
     * rest of the run, unless the protocol supports recovery by reboot.
     *
     * @param behaviour the name of the Byzantine behaviour
     */
    record Compromised(String behaviour) implements NodeLifecycle {}

    /**
     * A node stopped a Byzantine behaviour and sends correct messages again. Its earlier messages and writes remain, so
     * the node is still excluded from guarantees as described for {@link Compromised}.
     *
     * @param behaviour the name of the Byzantine behaviour
     */
    record Reformed(String behaviour) implements NodeLifecycle {}

    /**
     * A tamper-proof watchdog rebooted a node from a read-only image. The node is down, and runs correct code when it
     * restarts. Its disk is unchanged, so it may contain forged data if the node was Byzantine.
     */
    record Rebooted() implements NodeLifecycle {}
}
