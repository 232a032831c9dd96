package dev.lockstep.calibration.fit;

import dev.lockstep.calibration.CalibrationFailedException;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.node.CongestionControl;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.liveness.Environment;
import dev.lockstep.store.Capsule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** Simulates benchmarks, in runs whose length is a number of operations. */
final class BenchmarkRuns {

    private static final long SEED = 1;
    private static final double LONG_SECONDS = 20;

    /** Ends a short run that completes too few requests. */
    private static final Duration SHORT_LIMIT = Duration.ofMinutes(5);

    /** The packets of this many bytes take about as long to simulate as a small operation. */
    private static final double BYTES_PER_OPERATION = 20_000;

    private final BenchmarkScenarios scenarios;
    private final ProgressListener progress;
    private final LongConsumer finishedEvents;
    private final Map<Key, ShortRun> shortRuns = new HashMap<>();
    private long events;

    private record Key(Benchmark benchmark, Parameters parameters) {}

    private record ShortRun(double throughput, Duration load) {}

    /**
     * The outcome of a long run.
     *
     * @param problems what a healthy cluster would not show, and undecided checks
     */
    record Verified(double throughput, List<String> problems) {}

    BenchmarkRuns(BenchmarkScenarios scenarios, ProgressListener progress, LongConsumer finishedEvents) {
        this.scenarios = scenarios;
        this.progress = progress;
        this.finishedEvents = finishedEvents;
    }

    /** Returns the events of all short runs so far, which is a deterministic measure of effort. */
    long events() {
        return events;
    }

    /** Returns the throughput in a short, simplified run without checks. */
    double throughput(Benchmark benchmark, Parameters parameters) {
        return shortRun(benchmark, parameters).throughput;
    }

    private ShortRun shortRun(Benchmark benchmark, Parameters parameters) {
        return shortRuns.computeIfAbsent(new Key(benchmark, parameters), this::simulate);
    }

    private ShortRun simulate(Key key) {
        progress.poll();
        Scenario checked = scenarios.scenario(key.benchmark, SHORT_LIMIT, key.parameters);
        Scenario scenario = checked.edit()
                .checks(checked.checks().withoutAny())
                .network(simplified(checked.network()))
                .build();
        ThroughputMeter meter = new ThroughputMeter(key.benchmark);
        Run run = Runner.prepare(scenario, SEED, List.of(meter));
        Simulation simulation = run.simulation();
        meter.whenEnough(simulation::stop);
        if (run.findViolation(progress).isPresent()) {
            // a node threw an exception; only a full run yields the capsule
            execute(Runner.prepare(scenario, SEED));
        }
        events += simulation.events();
        finishedEvents.accept(simulation.events());
        long startNanos = scenario.workload().start().toNanos();
        return new ShortRun(
                meter.throughput(startNanos, simulation.nowNanos()),
                Duration.ofNanos(simulation.nowNanos() - startNanos));
    }

    /**
     * Runs the full model with checks. It extends a short run by 20 s or the given number of small operations, whichever
     * is less, but at least by half.
     *
     * @throws CalibrationFailedException if a check fails
     */
    Verified verify(Benchmark benchmark, Parameters parameters, int operations) {
        ThroughputMeter meter = new ThroughputMeter(benchmark);
        ShortRun first = shortRun(benchmark, parameters);
        double affordable = operations / (1 + benchmark.valueBytes() / BYTES_PER_OPERATION);
        double seconds = Math.max(
                0.5 * meter.neededOperations() / first.throughput,
                Math.min(LONG_SECONDS, affordable / first.throughput));
        long extraMillis = Math.min(SHORT_LIMIT.toMillis(), (long) Math.ceil(1e3 * seconds));
        Scenario scenario = scenarios.scenario(benchmark, first.load.plusMillis(extraMillis), parameters);
        RunResult result = execute(Runner.prepare(scenario, SEED, List.of(meter)));
        return new Verified(
                meter.throughput(
                        scenario.workload().start().toNanos(),
                        scenario.duration().toNanos()),
                problems(result));
    }

    /** A short run would measure slow start, although without loss the window of a busy connection ends up open. */
    private static NetworkConfig simplified(NetworkConfig network) {
        return Environment.loss(network) == 0 ? network.withCongestionControl(CongestionControl.NONE) : network;
    }

    private RunResult execute(Run run) {
        RunResult result = run.execute(progress);
        finishedEvents.accept(result.events());
        if (!result.held()) {
            throw new CalibrationFailedException(Capsule.of(run, result));
        }
        return result;
    }

    private static List<String> problems(RunResult result) {
        List<String> problems = new ArrayList<>();
        if (Stream.of("leaderChanges", "highestView")
                .anyMatch(name -> result.measures().getOrDefault(name, 0.0).doubleValue() > 0)) {
            problems.add("the leader changes");
        }
        if (result.operations().failed() + result.operations().abandoned() > 0) {
            problems.add("requests fail or time out");
        }
        result.undecided().forEach(check -> problems.add(check.text()));
        return problems;
    }
}
