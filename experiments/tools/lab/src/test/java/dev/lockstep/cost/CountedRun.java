package dev.lockstep.cost;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The {@link Steps} of one run. A slice is the time between two of its 200 progress reports. The steady phase lasts from
 * 50 % to 90 % of the run, so that it includes neither the start of the nodes nor the start and end of the faults.
 */
final class CountedRun {

    private static final StepCountingLoader LOADER = new StepCountingLoader();
    private static final int SLICES = 200;
    private static final int FAULTS_BEGUN = SLICES / 20;
    private static final int STEADY_FROM = SLICES / 2;
    private static final int STEADY_UNTIL = SLICES * 9 / 10;

    /** The counters at the start, after each slice, and after the result has been collected. */
    private final List<Report> reports = new ArrayList<>();

    private record Report(long events, long steps, long[] byMethod) {}

    /** A number of steps, with the methods that took them. */
    record Work(double steps, Map<Integer, Double> byMethod) {

        Work plus(Work other) {
            Map<Integer, Double> sum = new TreeMap<>(byMethod);
            other.byMethod.forEach((method, count) -> sum.merge(method, count, Double::sum));
            return new Work(steps + other.steps, sum);
        }

        /** Lists the methods whose steps exceed those in {@code smaller} the most. */
        String growthOver(Work smaller) {
            Map<Integer, Double> growth = new TreeMap<>(byMethod);
            smaller.byMethod.forEach((method, count) -> growth.merge(method, -count, Double::sum));
            return growth.entrySet().stream()
                    .sorted(Map.Entry.<Integer, Double>comparingByValue().reversed())
                    .limit(5)
                    .map(entry -> "  " + Math.round(entry.getValue()) + " more in " + Steps.name(entry.getKey()))
                    .collect(Collectors.joining("\n"));
        }
    }

    private CountedRun() {}

    /** Parses and runs a scenario, and collects its result. */
    static CountedRun of(String yaml, int threads) throws ReflectiveOperationException {
        CountedRun run = new CountedRun();
        run.report(0);
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(LOADER);
        try {
            LOADER.loadClass(Entry.class.getName())
                    .getMethod("run", String.class, int.class, LongConsumer.class)
                    .invoke(null, yaml, threads, (LongConsumer) run::report);
        } finally {
            thread.setContextClassLoader(before);
        }
        run.report(0);
        assertThat(LOADER.hasRemovedThreshold()).as("the run counts as long").isTrue();
        assertThat(run.reports).as("progress reports").hasSize(SLICES + 2);
        return run;
    }

    private void report(long events) {
        reports.add(new Report(events, Steps.total(), Steps.byMethod()));
    }

    /** Returns the work of the median slice without an event in the steady phase. */
    Work perEmptySlice() {
        List<Work> empty = IntStream.range(STEADY_FROM, STEADY_UNTIL)
                .filter(slice -> events(slice, slice + 1) == 0)
                .mapToObj(slice -> between(slice, slice + 1, 1))
                .sorted(Comparator.comparingDouble(Work::steps))
                .toList();
        assertThat(empty.size()).as("slices without an event").isGreaterThan(4);
        return empty.get(empty.size() / 2);
    }

    /** Returns all work of the steady phase, in and between events, divided by its events. */
    Work perEvent() {
        long events = events(STEADY_FROM, STEADY_UNTIL);
        assertThat(events).as("events in the steady phase").isGreaterThan(40);
        return between(STEADY_FROM, STEADY_UNTIL, events);
    }

    /**
     * Returns the work from parsing the scenario to 5 % of the run, and from 90 % to collecting the result, divided by
     * the number of faults.
     */
    Work perFault(int faults) {
        return between(0, FAULTS_BEGUN, faults).plus(between(STEADY_UNTIL, SLICES + 1, faults));
    }

    private long events(int from, int to) {
        return reports.get(to).events - reports.get(from).events;
    }

    private Work between(int from, int to, double divisor) {
        long[] after = reports.get(to).byMethod;
        long[] before = Arrays.copyOf(reports.get(from).byMethod, after.length);
        Map<Integer, Double> byMethod = new TreeMap<>();
        for (int method = 0; method < after.length; method++) {
            if (after[method] > before[method]) {
                byMethod.put(method, (after[method] - before[method]) / divisor);
            }
        }
        return new Work((reports.get(to).steps - reports.get(from).steps) / divisor, byMethod);
    }

    /** The entry point into the instrumented copy. It uses only the supported API, so it can measure older releases. */
    public static final class Entry {

        private Entry() {}

        public static void run(String yaml, int threads, LongConsumer listener) {
            RunResult result = Runner.prepare(Scenario.fromYaml(yaml), 1)
                    .threads(threads)
                    .execute((nowNanos, endNanos, events) -> listener.accept(events));
            // the checks of a healthy SWIM cluster have nothing to examine
            assertThat(result.status()).as("%s", result.checks()).isIn(CheckStatus.PASSED, CheckStatus.NOT_RUN);
        }
    }
}
