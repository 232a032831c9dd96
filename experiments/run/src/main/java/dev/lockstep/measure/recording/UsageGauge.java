package dev.lockstep.measure.recording;

import dev.lockstep.node.Internal;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the use of one resource from the counters of a simulation. That is no event, so it does not change the fingerprint. */
@Internal
public interface UsageGauge {
    /** Each is a utilization from 0 to 1, except for the bytes. */
    enum Resource {
        CPU,
        NIC,
        DISK,
        DISK_BYTES
    }

    /** Creates the gauges of a run that has not begun. An unlimited resource has none. */
    interface Source {
        /** Returns a gauge of the use since its last reading. */
        Optional<UsageGauge> ofPeriods(Resource resource);

        /** Returns a gauge to read once the run has its result. Like that, it has the utilization in the window, and all bytes. */
        Optional<UsageGauge> ofRun(Resource resource);
    }

    /** Returns the value of each replica, followed by the utilization of the busiest machine or the sum of the bytes. */
    double[] read();

    /** Passes a reading to {@code row}, and again whenever the gauge learns of more work in that period. */
    default void readInto(Consumer<double[]> row) {
        row.accept(read());
    }
}
