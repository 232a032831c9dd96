package dev.lockstep.measure.window;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.measure.Deadline;
import dev.lockstep.workload.LoadPeriods;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two groups start under a fault. The first gets a request at 600 ms, and serves it at 1,200 ms. */
class WindowBoundsTest {

    private static final long MILLISECOND = 1_000_000;

    private final WindowBounds bounds = new WindowBounds(
            LoadPeriods.since(Duration.ZERO), 2, false, Deadline.of(Deadline.DEFAULT), WindowBounds.Allowances.NONE);

    @BeforeEach
    void startTheFirstGroup() {
        bounds.disturbed(0);
        bounds.startup().invoked(0, 600 * MILLISECOND);
        bounds.startup().succeeded(0, 1_200 * MILLISECOND);
    }

    @Test
    void aLateGroupDoesNotMoveTheOpeningIntoThePast() {
        long announcedNanos = bounds.nextChangeNanos(1_300 * MILLISECOND);

        bounds.startup().invoked(1, 2_000 * MILLISECOND);

        assertThat(bounds.openingNanos()).isEqualTo(announcedNanos).isEqualTo(1_600 * MILLISECOND);
    }

    @Test
    void clientsSettleIfAllGroupsStartWithinTheDeadline() {
        bounds.startup().invoked(1, 1_300 * MILLISECOND);
        bounds.startup().succeeded(1, 1_400 * MILLISECOND);

        assertThat(bounds.openingNanos()).isEqualTo(2_400 * MILLISECOND);
    }
}
