package dev.lockstep.experiment;

import dev.lockstep.results.Outcome;
import dev.lockstep.runner.JavaEntryPoint;
import dev.lockstep.runner.ScorecardTask;
import dev.lockstep.runner.StudyRunner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scorecard.Criterion;
import dev.lockstep.scorecard.ProtocolScores;
import dev.lockstep.scorecard.Score;
import dev.lockstep.scorecard.ScorecardBuilder;
import dev.lockstep.scorecard.ScorecardResult;
import dev.lockstep.study.scorecard.ScorecardReport;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Seeds;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Compares protocols in one environment, as {@code lockstep compare raft pbft gossip} does.
 *
 * <pre>{@code
 * Scorecard.of("raft", "pbft", "gossip").tolerating(1).run().print().report("scorecard.html");
 * }</pre>
 *
 * <p>Instances are immutable: each method returns a copy. Bad arguments cause an {@link IllegalArgumentException}, at the
 * latest in {@link #run} before the first simulation starts.
 */
public final class Scorecard {

    private final Supplier<ScorecardBuilder> settings;

    private Scorecard(Supplier<ScorecardBuilder> settings) {
        this.settings = settings;
    }

    /**
     * Returns a scorecard for two or more built-in or plug-in protocols. It defaults to five nodes in one data centre
     * and seeds 1 to 5.
     */
    public static Scorecard of(String... protocols) {
        List<String> names = List.of(protocols);
        return new Scorecard(() -> new ScorecardBuilder(names));
    }

    /** Takes the network, disks, costs, cluster size and workload from a scenario, and the options of its protocol. */
    public Scorecard in(Scenario environment) {
        return with(plan -> plan.environment(environment));
    }

    /** Adds a column for a whole server, with the name and the options of its scenario. It counts as one of the protocols. */
    public Scorecard withServer(Scenario server) {
        return with(plan -> plan.addServer(server));
    }

    /** Sets the options of one protocol. */
    public Scorecard options(String protocol, Record options) {
        return with(plan -> plan.options(protocol, options));
    }

    /** Gives each protocol the fewest nodes that tolerate this many faults, instead of an equal number. */
    public Scorecard tolerating(int faults) {
        return with(plan -> plan.tolerating(faults));
    }

    /** Uses the seeds from {@code first} to {@code last}, inclusive: at least two. */
    public Scorecard seeds(long first, long last) {
        return with(plan -> plan.seeds(Seeds.range(first, last)));
    }

    /** Adds the rows of scaling at these cluster sizes, and the leader crash under load. */
    public Scorecard sizes(int... nodes) {
        List<Integer> sizes = Arrays.stream(nodes).boxed().toList();
        return with(plan -> plan.sizes(sizes));
    }

    /** Also measures JVM CPU, allocation and heap on real threads, which takes about 10 s per protocol. */
    public Scorecard withRealThreads() {
        return with(plan -> plan.real(true));
    }

    /**
     * Executes all runs, on all cores. A failed check is reported on standard error, and saved as a capsule.
     *
     * @throws CancellationException if the thread is interrupted
     */
    public Result run() {
        ScorecardTask task =
                new ScorecardTask(settings.get().build(), Runtime.getRuntime().availableProcessors(), null);
        Outcome outcome = StudyRunner.run(task, new JavaEntryPoint("compare"));
        return new Result(task.result(), outcome);
    }

    private Scorecard with(UnaryOperator<ScorecardBuilder> change) {
        return new Scorecard(() -> change.apply(settings.get()));
    }

    /** A finished scorecard. */
    public static final class Result extends StudyResult<Result> {

        private final ScorecardResult result;
        private final Outcome outcome;

        private Result(ScorecardResult result, Outcome outcome) {
            this.result = result;
            this.outcome = outcome;
        }

        @Override
        Outcome outcome() {
            return outcome;
        }

        // These four overrides retain the return type that compiled callers link to.

        @Override
        public Result print() {
            return super.print();
        }

        @Override
        public Result report(Path file) {
            return super.report(file);
        }

        @Override
        public Result report(String file) {
            return super.report(file);
        }

        @Override
        public Result assertPassed() {
            return super.assertPassed();
        }

        /** Returns the trade-offs as sentences. */
        public List<String> conclusions() {
            return new ScorecardReport(result).conclusions();
        }

        /** Returns the names of all rows, such as {@code latencyP99Millis} and {@code leaderCrash.recoverySeconds}. */
        public List<String> rows() {
            return result.criteria().stream().map(Criterion::name).toList();
        }

        /**
         * Returns the mean of a cell over the seeds, with its confidence interval.
         *
         * @throws IllegalArgumentException if there is no such protocol or row
         * @throws NoSuchElementException with the reason, unless every seed has a value
         */
        public Estimate estimate(String protocol, String row) {
            Score score = named("protocol", protocol, result.columns(), ProtocolScores::name)
                    .score(named("row", row, result.criteria(), Criterion::name));
            Estimate estimate = score.estimate();
            if (estimate == null) {
                throw new NoSuchElementException(protocol + " has no " + row + ": " + score.whyAbsent());
            }
            return estimate;
        }

        private static <T> T named(String kind, String name, List<T> all, Function<T, String> nameOf) {
            return all.stream()
                    .filter(one -> nameOf.apply(one).equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(kind + "=" + name + " must be one of: "
                            + all.stream().map(nameOf).collect(Collectors.joining(", "))));
        }
    }
}
