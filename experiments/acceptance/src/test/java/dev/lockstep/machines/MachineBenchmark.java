package dev.lockstep.machines;

import com.sun.management.OperatingSystemMXBean;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Prints the CPU time and the live heap that many Raft groups on shared machines need, with the default checks.
 *
 * <p>The optional arguments are the number of groups, which is 10,000 by default, and a regular expression that selects
 * rows. There is one machine for every 100 groups, and the load is 5 operations/s per group.
 */
public final class MachineBenchmark {

    private static final int REPLICAS_PER_GROUP = 3;
    private static final int GROUPS_PER_MACHINE = 100;
    private static final int RATE_PER_GROUP = 5;
    private static final Pattern HISTOGRAM_TOTAL = Pattern.compile("^Total +\\d+ +(\\d+)", Pattern.MULTILINE);

    /** The costs of one run. CPU time is that of the process, so it includes garbage collection. */
    record Cost(
            double setUpSeconds,
            double secondsPerVirtualSecond,
            double eventsPerVirtualSecond,
            double bytesPerReplica,
            double resultSeconds) {}

    private MachineBenchmark() {}

    public static void main(String[] args) {
        int groups = args.length > 0 ? Integer.parseInt(args[0]) : 10_000;
        String rows = args.length > 1 ? args[1] : ".*";
        String clients = "clients=" + groups;
        int rate = RATE_PER_GROUP * groups;
        System.out.println("| configuration | CPU s per virtual s | events per virtual s | live heap per replica, kB"
                + " | set-up, CPU s | results, CPU s |\n|---|--:|--:|--:|--:|--:|");
        print(rows, "idle", scenario(groups));
        print(rows, "idle, with quiescence", scenario(groups, "options.quiescence.enabled=true", "duration=120s"));
        print(rows, format("idle, %,d clients", groups), scenario(groups, clients, "workload.openLoop.rate=1"));
        print(rows, format("%,d operations/s", rate), scenario(groups, clients, "workload.openLoop.rate=" + rate));
    }

    /** Returns a scenario without clients, changed by these assignments. */
    static ScenarioTree scenario(int groups, String... assignments) {
        return ScenarioTree.parse(format(
                        "{name: machines, protocol: raft, groups: %d, nodes: %d, clients: 0, machines: {count: %d},"
                                + " duration: 20s, workload: {openLoop: {rate: 1, operations: {keys: {count: %d}}}}}",
                        groups,
                        REPLICAS_PER_GROUP * groups,
                        Math.max(REPLICAS_PER_GROUP, groups / GROUPS_PER_MACHINE),
                        10 * groups))
                .with(List.of(assignments));
    }

    private static void print(String rows, String name, ScenarioTree scenario) {
        if (name.matches(rows)) {
            Cost cost = measure(scenario.bind());
            System.out.println(format(
                    "| %s | %.3f | %,.0f | %.1f | %.1f | %.1f |",
                    name,
                    cost.secondsPerVirtualSecond,
                    cost.eventsPerVirtualSecond,
                    cost.bytesPerReplica / 1e3,
                    cost.setUpSeconds,
                    cost.resultSeconds));
        }
    }

    /** Runs a scenario. The first half is the warm-up, and the heap is measured at the end. */
    static Cost measure(Scenario scenario) {
        long bytesBefore = liveBytes();
        double start = cpuSeconds();
        Run run = Runner.prepare(scenario, 1);
        double setUpSeconds = cpuSeconds() - start;
        Meter meter = new Meter();
        RunResult result = run.execute(meter);
        double resultSeconds = cpuSeconds() - meter.afterHeapSeconds;
        if (!result.held()) {
            throw new IllegalStateException(result.violations().get(0).text());
        }
        double virtualSeconds = (meter.end.nanos - meter.warm.nanos) / 1e9;
        return new Cost(
                setUpSeconds,
                (meter.end.cpuSeconds - meter.warm.cpuSeconds) / virtualSeconds,
                (meter.end.events - meter.warm.events) / virtualSeconds,
                (meter.liveBytes - bytesBefore) / (double) scenario.nodes(),
                resultSeconds);
    }

    private static double cpuSeconds() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime() / 1e9;
    }

    /** Returns the total of a class histogram, which unlike the heap in use does not depend on the collector. */
    private static long liveBytes() {
        try {
            Object histogram = ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "gcClassHistogram",
                            new Object[] {new String[0]},
                            new String[] {String[].class.getName()});
            Matcher total = HISTOGRAM_TOTAL.matcher(String.valueOf(histogram));
            if (!total.find()) {
                throw new IllegalStateException("the class histogram has no total");
            }
            return Long.parseLong(total.group(1));
        } catch (JMException e) {
            throw new IllegalStateException("this JVM has no class histogram", e);
        }
    }

    private static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }

    private record Reading(long nanos, long events, double cpuSeconds) {}

    /** Reads the counters at the last report of the warm-up, and at the end of the run. */
    private static final class Meter implements ProgressListener {
        private Reading warm = new Reading(0, 0, cpuSeconds());
        private Reading end = warm;
        private long liveBytes;
        private double afterHeapSeconds;

        @Override
        public void reached(long nowNanos, long endNanos, long events) {
            if (nowNanos <= endNanos / 2) {
                warm = new Reading(nowNanos, events, cpuSeconds());
            } else if (nowNanos >= endNanos && liveBytes == 0) {
                end = new Reading(nowNanos, events, cpuSeconds());
                liveBytes = liveBytes();
                afterHeapSeconds = cpuSeconds();
            }
        }
    }
}
