package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.ExperimentSession;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Trial;
import dev.lockstep.scenario.settings.ExperimentParameters;
import dev.lockstep.store.Capsule;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Executes the runs of a sweep over experiment parameters. Each run is one trial of the experiment, and its result
 * includes the experiment's own metrics.
 */
final class ExperimentRun implements RunExecutor {

    private final CatalogEntry experiment;

    ExperimentRun(CatalogEntry experiment) {
        this.experiment = experiment;
    }

    /**
     * Returns the experiment's parameters with the {@code experiment.*} assignments applied, or null if it has no
     * parameters.
     *
     * @throws InvalidInputException if an assignment is invalid
     */
    static @Nullable Record parameters(CatalogEntry experiment, List<String> assignments) {
        return ExperimentParameters.changed(
                experiment,
                assignments.stream().filter(ExperimentParameters::isAssignment).toList());
    }

    /**
     * Checks that the experiment performs exactly one run with these parameters, by executing it up to the start of
     * that run.
     *
     * @throws InvalidInputException if the experiment requests several runs, or rejects the scenario or the parameters
     */
    static void requireOneRun(CatalogEntry experiment, Scenario scenario, Record parameters) {
        try {
            experiment.run(new Session(experiment.name(), scenario, parameters, 1, null));
        } catch (DryRunAborted started) {
            // Expected: the experiment was about to start its only run.
        }
    }

    @Override
    public SweepRun carryOut(int index, Cell cell, long seed, int worker, ProgressListener progress) {
        Record parameters =
                Objects.requireNonNull(parameters(experiment, cell.assignments()), "the experiment has no parameters");
        Session session = new Session(experiment.name(), cell.scenario(), parameters, seed, progress);
        experiment.run(session);
        Run run = session.run;
        RunResult result = session.result;
        if (run == null || result == null) {
            throw new IllegalStateException("experiment " + experiment.name() + " did not start a run");
        }
        RunResult merged = withMetrics(result, session.measured);
        Capsule capsule = merged.held() ? null : Capsule.of(run, merged);
        return new SweepRun(index, cell, merged, run.resolvedFaults(), capsule, worker);
    }

    private static RunResult withMetrics(RunResult result, SortedMap<String, Number> more) {
        SortedMap<String, Number> measures = new TreeMap<>(result.measures());
        measures.putAll(more);
        return LockstepMapper.json().bindOver(result, LockstepMapper.json().toTree(Map.of("measures", measures)));
    }

    /** Aborts a dry run of an experiment when it starts its first simulation. */
    private static final class DryRunAborted extends RuntimeException {

        private static final long serialVersionUID = 1L;

        DryRunAborted() {
            super("the first run begins", null, false, false);
        }
    }

    /** A session that runs one trial and discards all output. */
    private static final class Session implements ExperimentSession {

        private final String name;
        private final Scenario scenario;
        private final Record parameters;
        private final long seed;
        /** Null in a dry run. */
        private final @Nullable ProgressListener progress;

        private final SortedMap<String, Number> measured = new TreeMap<>();
        private @Nullable Run run;
        private @Nullable RunResult result;

        Session(String name, Scenario scenario, Record parameters, long seed, @Nullable ProgressListener progress) {
            this.name = name;
            this.scenario = scenario;
            this.parameters = parameters;
            this.seed = seed;
            this.progress = progress;
        }

        @Override
        public Scenario scenario() {
            return scenario;
        }

        @Override
        public <P extends Record> P parameters(Class<P> type) {
            return type.cast(parameters);
        }

        @Override
        public long seed() {
            return seed;
        }

        @Override
        public int trials() {
            return 1;
        }

        @Override
        public boolean isJson() {
            return true;
        }

        @Override
        public Optional<Path> folder() {
            return Optional.empty();
        }

        @Override
        public PrintStream out() {
            return new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        }

        @Override
        public RunResult run(Scenario scenario, long seed) {
            return execute(Trial.of(scenario), seed);
        }

        @Override
        public List<RunResult> runTrials(int trials, IntFunction<Trial> trialOf) {
            if (trials != 1) {
                throw severalRuns(trials + " runs");
            }
            return List.of(execute(trialOf.apply(0), seed));
        }

        private RunResult execute(Trial trial, long seedOfTrial) {
            if (progress == null) {
                throw new DryRunAborted();
            }
            if (run != null) {
                throw severalRuns("several runs");
            }
            Run started = Runner.prepare(trial.scenario(), seedOfTrial, trial.observers());
            started.observedSimulation().listen(trial.listener());
            run = started;
            RunResult ended = started.execute(ProgressListener.both(progress, (nowNanos, endNanos, events) -> {
                if (trial.isDecided().test(nowNanos)) {
                    started.observedSimulation().stop();
                }
            }));
            result = ended;
            return ended;
        }

        private InvalidInputException severalRuns(String count) {
            return new InvalidInputException("experiment=" + name + " starts " + count
                    + " per seed, but must start exactly one in a sweep: give each list parameter one value per cell, as in"
                    + " --set \"experiment.loads=[0.3],[0.6]\"");
        }

        @Override
        public void print(RunResult result) {
            // The session already has the result.
        }

        @Override
        public void printTrials(List<RunResult> results, SortedMap<String, double[]> ofTrials) {
            ofTrials.forEach((metric, values) -> {
                if (values.length == 1) {
                    measured.put(metric, values[0]);
                }
            });
        }

        @Override
        public void printTrials(
                List<RunResult> results, SortedMap<String, double[]> ofTrials, SortedMap<String, Long> counts) {
            printTrials(results, ofTrials);
            measured.putAll(counts);
        }

        @Override
        public void printJson(Object value) {
            // The sweep does not use the experiment's own tables.
        }
    }
}
