package dev.lockstep.threads.process;

import dev.lockstep.hosting.Services;
import dev.lockstep.threads.jdk.Localization;
import dev.lockstep.threads.jdk.SystemProperties;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.ProcessLaunch;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The identity and the age of an incarnation's process. */
public final class GuestProcess {
    /** The classes with the substitutes of this package. */
    public static final List<Class<?>> SUBSTITUTES = List.of(
            ProcessHandles.class,
            OtherPrograms.class,
            AbsentFeatures.class,
            Signals.class,
            ParallelArrays.class,
            Localization.class,
            Formatting.class,
            ResourceBundles.class,
            UrlHandlers.class,
            NetworkDefaults.class,
            LoginConfigurations.class,
            SaslMechanisms.class,
            SerialFilters.class,
            JdbcDrivers.class,
            NamingContexts.class,
            LogManagers.class,
            JavaBeans.class);

    /** Linux's default {@code pid_max} on 64-bit machines. */
    private static final int PID_LIMIT = 1 << 22;

    private static final int FIRST_PID = 1000;

    /** The CPU time that a JVM has used when it calls {@code main}. */
    private static final long START_UP_CPU_NANOS = 100_000_000;

    /** Computing takes no virtual time, so the process reports that it has kept one processor busy for this part of its life. */
    public static final double BUSY_FRACTION = 0.1;

    private final Incarnation incarnation;
    private final long bootNanos;
    private final long bootClockNanos;
    private final Map<String, String> launchProperties;

    private GuestProcess(
            Incarnation incarnation, long bootNanos, long bootClockNanos, Map<String, String> launchProperties) {
        this.incarnation = incarnation;
        this.bootNanos = bootNanos;
        this.bootClockNanos = bootClockNanos;
        this.launchProperties = launchProperties;
    }

    /**
     * Records the boot of an incarnation whose system properties have been provided.
     *
     * @param properties the system properties that the scenario gives
     */
    public static void install(
            Incarnation incarnation, long monotonicNanos, long clockNanos, Map<String, String> properties) {
        incarnation.provide(GuestProcess.class, new GuestProcess(incarnation, monotonicNanos, clockNanos, properties));
        incarnation.provide(Localization.class, new Localization(properties));
        incarnation.service(SystemProperties.class).addDescriptionOfJvm();
        DefaultZoneRouter.install();
    }

    /** Returns the process of the calling guest thread. */
    public static GuestProcess current() {
        Incarnation incarnation = Incarnation.current();
        return incarnation.service(GuestProcess.class, () -> new GuestProcess(incarnation, 0, 0, Map.of()));
    }

    /** Returns the process id, which follows from the seed of the incarnation. */
    public long pid() {
        return FIRST_PID + Long.remainderUnsigned(incarnation.hashSalt() >>> 1, PID_LIMIT - FIRST_PID);
    }

    /** Returns the node's time of day at the boot. */
    public Instant startTime() {
        return Services.BEGINNING.plusNanos(bootClockNanos);
    }

    /** Returns the monotonic time since the boot. Like reading a clock, it lets time pass in a busy-wait loop. */
    public long uptimeNanos() {
        incarnation.scheduler().pollClock();
        return incarnation.scheduler().nowNanos() - bootNanos;
    }

    /** Returns the CPU time that the process reports. */
    public long cpuNanos() {
        return START_UP_CPU_NANOS + (long) (uptimeNanos() * BUSY_FRACTION);
    }

    /** Returns the JVM options of a command line that would start this process. */
    public List<String> jvmOptions() {
        Set<String> options = new LinkedHashSet<>(ProcessLaunch.current().inputArguments());
        new TreeMap<>(launchProperties).forEach((name, value) -> options.add("-D" + name + "=" + value));
        return List.copyOf(options);
    }
}
