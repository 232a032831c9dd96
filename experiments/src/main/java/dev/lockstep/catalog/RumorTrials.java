package dev.lockstep.catalog;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.gossip.rumor.RumorOptions;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.scenario.ExperimentSession;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Trial;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.MetricSample;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The results of the trials of one rumor experiment.
 *
 * @param results the result of each trial
 * @param informed the mean number of informed nodes at the end of each cycle; empty if the scenario has clients
 */
record RumorTrials(List<RunResult> results, double[] informed) {

    /**
     * Runs trials with consecutive seeds. A trial ends when the rumor has reached all nodes or no node spreads it. With
     * clients it runs for the scenario's duration.
     */
    static RumorTrials run(ExperimentSession session, Scenario scenario, int count) {
        RumorOptions options = options(scenario);
        List<RumorObserver> watches = new ArrayList<>();
        List<RunResult> results = session.runTrials(count, number -> {
            if (scenario.clients() > 0) {
                return Trial.of(scenario);
            }
            RumorObserver watch = new RumorObserver(options, scenario.nodes());
            watches.add(watch);
            return Trial.of(scenario).observedBy(watch).until(nowNanos -> watch.isDecided());
        });
        int ended = Math.min(watches.size(), results.size());
        return new RumorTrials(results, meanCurve(watches.subList(0, ended), options));
    }

    private static double[] meanCurve(List<RumorObserver> watches, RumorOptions options) {
        int rumors = Math.max(1, options.seeding().rumors());
        List<double[]> curves =
                watches.stream().map(watch -> watch.informed(rumors)).toList();
        int longest = curves.stream().mapToInt(curve -> curve.length).max().orElse(0);
        double[] mean = new double[longest];
        for (double[] curve : curves) {
            for (int cycle = 0; cycle < longest && curve.length > 0; cycle++) {
                // a finished trial keeps its last value
                mean[cycle] += curve[Math.min(cycle, curve.length - 1)] / curves.size();
            }
        }
        return mean;
    }

    /** Returns the scenario's options, and rejects any protocol other than rumor mongering. */
    static RumorOptions options(Scenario scenario) {
        if (scenario.options() instanceof RumorOptions options) {
            return options;
        }
        throw new InvalidInputException("protocol=" + scenario.protocol() + " must be rumor");
    }

    /** Estimates a metric from the trials that report it. The mean is NaN if none does. */
    Estimate estimate(String measure) {
        List<Number> values = results.stream()
                .map(result -> result.measures().get(measure))
                .filter(Objects::nonNull)
                .toList();
        return values.isEmpty()
                ? noEstimate()
                : MetricSample.mean(MetricRegistry.describe(measure).unit(), values);
    }

    private static Estimate noEstimate() {
        long runs = 0;
        Double undefined = null;
        return new Estimate(runs, Double.NaN, undefined, undefined);
    }

    /** Returns the cycle count of each trial in which the rumors reached all nodes. */
    double[] roundsToAll() {
        return results.stream()
                .filter(result -> value(result, "reachedAll") == 1)
                .mapToDouble(result -> value(result, "tLastCycles"))
                .toArray();
    }

    /** Returns the mean number of bytes sent per node per second. */
    static double bytesPerNodeAndSecond(RunResult result, Scenario scenario) {
        return new TrialMeans(List.of(result)).bytes() / scenario.nodes() / result.virtualSeconds();
    }

    private static double value(RunResult result, String measure) {
        return result.measures().getOrDefault(measure, Double.NaN).doubleValue();
    }
}
