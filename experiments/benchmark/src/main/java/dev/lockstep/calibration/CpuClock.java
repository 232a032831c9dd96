package dev.lockstep.calibration;

import dev.lockstep.hosting.DelegatedCpu;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/** The CPU time of the calling thread, which does not advance while the thread waits for a core. */
final class CpuClock {

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private CpuClock() {}

    static long nanos() {
        return THREADS.getCurrentThreadCpuTime() + DelegatedCpu.nanos();
    }
}
