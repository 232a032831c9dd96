package dev.lockstep.fault;

import dev.lockstep.data.Default;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.Quantities;
import java.time.Duration;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A fault that damages data a node has already synced. The node is down for the duration of the fault. Available in
 * virtual time only.
 */
public sealed interface DataFault extends NodeFault permits DataFault.RestoreBackup, DataFault.CorruptDisk {

    /**
     * A node is killed, and restarts with the data that it had synced at an earlier time. Example:
     * {@code restoreBackup: {node: 1, at: 20s, age: 5s}}.
     *
     * @param node the node whose disk is replaced
     * @param at the time of the replacement
     * @param age how long before {@code at} the backup was taken; null if {@code takenAt} is set
     * @param takenAt when the backup was taken; null if {@code age} is set
     * @param restartAfter how long the node stays down
     */
    record RestoreBackup(
            NodeTarget node,
            Duration at,
            @Nullable Duration age,
            @Nullable Duration takenAt,
            @Default("0s") Duration restartAfter)
            implements DataFault {

        /** Validates that the backup is taken during the run and no later than it is restored. */
        public RestoreBackup {
            Quantities.requireNotNegative("at", at);
            Quantities.requireNotNegative("restartAfter", restartAfter);
            if (age != null && takenAt != null) {
                throw new IllegalArgumentException(
                        "age=" + DurationText.format(age) + " must not be set together with takenAt");
            }
            Duration given = age == null ? takenAt : age;
            if (given == null) {
                throw new IllegalArgumentException("age is missing, must be the age of the backup; or set takenAt");
            }
            if (given.isNegative() || given.compareTo(at) > 0) {
                throw new IllegalArgumentException((age == null ? "takenAt=" : "age=") + DurationText.format(given)
                        + " must be between 0s and at=" + DurationText.format(at));
            }
        }

        /** Returns a copy in which the node restarts after {@code time}. */
        public RestoreBackup lasting(Duration time) {
            return new RestoreBackup(node, at, age, takenAt, time);
        }

        /** Returns the time at which the backup is taken, derived from {@code age} or {@code takenAt}. */
        public Duration backupTime() {
            return age == null ? Objects.requireNonNull(takenAt) : at.minus(age);
        }

        @Override
        public Duration window() {
            return restartAfter;
        }

        @Override
        public RestoreBackup aimed(UnaryOperator<NodeTarget> aim) {
            return new RestoreBackup(aim.apply(node), at, age, takenAt, restartAfter);
        }
    }

    /** How a node reacts to synced data that fails its checksum. */
    enum Recovery {
        /** The node refuses to start until the fault ends, which models a lossless repair. */
        REFUSE,
        /**
         * The node drops the corrupted log record and all later ones, or the corrupted cell, and starts with the
         * remaining data.
         */
        TRUNCATE
    }

    /**
     * A synced log record or cell fails its checksum, and the node exits. The fault has no effect if there is no such
     * data. Example: {@code corruptDisk: {node: 1, at: 20s, recovery: TRUNCATE}}.
     *
     * @param node the node whose data is corrupted
     * @param at the time at which the corruption is detected
     * @param restartAfter how long the node stays down. If null, it stays down until healed with
     *     {@link Recovery#REFUSE}, and restarts immediately with {@link Recovery#TRUNCATE}
     * @param recovery how the node reacts
     * @param position the corrupted record, from 0 (oldest) to 1 (newest). If the log is empty, it selects one of the
     *     sorted cells
     * @param cell the name of a cell to corrupt instead of the log, or null
     */
    record CorruptDisk(
            NodeTarget node,
            Duration at,
            @Nullable Duration restartAfter,
            @Default("REFUSE") Recovery recovery,
            @Default("0.5") double position,
            @Nullable String cell)
            implements DataFault {

        static final double MIDDLE = 0.5;

        public CorruptDisk {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("restartAfter", restartAfter);
            if (!(position >= 0 && position <= 1)) {
                throw new IllegalArgumentException("position=" + position + " must be between 0 and 1");
            }
            if (cell != null && position != MIDDLE) {
                throw new IllegalArgumentException("position=" + position + " must not be set together with cell");
            }
        }

        /** Returns a copy in which the node restarts after {@code time}. */
        public CorruptDisk lasting(Duration time) {
            return new CorruptDisk(node, at, time, recovery, position, cell);
        }

        /** Returns a copy with the given recovery behaviour. */
        public CorruptDisk withRecovery(Recovery reaction) {
            return new CorruptDisk(node, at, restartAfter, reaction, position, cell);
        }

        /** Returns a copy that corrupts the log at the given fraction of its length. */
        public CorruptDisk withPosition(double fraction) {
            return new CorruptDisk(node, at, restartAfter, recovery, fraction, null);
        }

        /** Returns a copy that corrupts the named cell. */
        public CorruptDisk withCell(String name) {
            return new CorruptDisk(node, at, restartAfter, recovery, MIDDLE, name);
        }

        @Override
        public @Nullable Duration window() {
            return restartAfter == null && recovery == Recovery.TRUNCATE ? Duration.ZERO : restartAfter;
        }

        @Override
        public CorruptDisk aimed(UnaryOperator<NodeTarget> aim) {
            return new CorruptDisk(aim.apply(node), at, restartAfter, recovery, position, cell);
        }
    }
}
