package dev.lockstep.scenario;

import dev.lockstep.data.ByteSize;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.Quantities;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The memory of a replica in virtual time. A replica whose state exceeds the limit is killed, as by the operating system:
 * its process ends, and all its writes survive. Sizes follow a fixed object layout, and do not depend on the JVM.
 *
 * @param limit the largest size of a replica's state; null for no limit. A replica that exceeds it is killed
 * @param restartAfter how long a killed replica stays down; null if only a fault restarts it
 */
public record Memory(@Nullable ByteSize limit, @Nullable Duration restartAfter) {

    /**
     * Validates the fields.
     *
     * @throws IllegalArgumentException if a field is not positive, or {@code restartAfter} is set without a limit
     */
    public Memory {
        if (limit != null && limit.bytes() == 0) {
            throw new IllegalArgumentException("limit=" + limit + " must be positive");
        }
        if (restartAfter != null) {
            Quantities.requirePositive("restartAfter", restartAfter);
            if (limit == null) {
                throw new IllegalArgumentException(
                        "restartAfter=" + DurationText.format(restartAfter) + " must not be set without limit");
            }
        }
    }

    /** Returns memory without a limit. */
    public static Memory defaults() {
        return new Memory(null, null);
    }

    /** Returns a limit of this many bytes, after which a replica stays down. */
    public static Memory ofBytes(long limit) {
        return new Memory(new ByteSize(limit), null);
    }

    /** Returns a copy with which a killed replica restarts after this time. */
    public Memory withRestartAfter(Duration downtime) {
        return new Memory(limit, downtime);
    }
}
