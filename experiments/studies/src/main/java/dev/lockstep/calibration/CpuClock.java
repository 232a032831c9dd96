package dev.lockstep.calibration;

import dev.lockstep.hosting.DelegatedCpu;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/** CPU time of the calling thread, which does not go on while it waits for a core. */
final class CpuClock {

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private CpuClock() {}

    static long nanos() {
        return THREADS.getCurrentThreadCpuTime() + DelegatedCpu.nanos();
    }
}
