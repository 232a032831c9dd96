package dev.lockstep.study.baseline;

import dev.lockstep.bench.Baseline;
import dev.lockstep.bench.BaselineCase;
import dev.lockstep.bench.BaselineRecorder;
import dev.lockstep.bench.BaselineSeeds;
import dev.lockstep.node.Internal;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Wrapping;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.study.SweepOutput;
import dev.lockstep.study.sweep.SweepStudy;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.threshold.RunThreshold;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The output of a sweep whose runs are also saved as a baseline, unless it is interrupted or does not meet its thresholds.
 *
 * @param place the file or name of the baseline
 * @param save returns the baseline that it saved, or adds to the outcome why it saved none
 */
@Internal
public record BaselineSaveOutput(
        SweepOutput shown,
        BaselineRecorder recorder,
        String place,
        BaselineSeeds seeds,
        BiFunction<SweepResult, Outcome, Optional<Baseline>> save)
        implements SweepOutput {

    /**
     * Returns the output of a grid, which is saved only if all its checks passed.
     *
     * @param measures the metrics to show; empty for the defaults
     * @param save saves the runs of the recorder, and returns that baseline
     */
    public static BaselineSaveOutput ofGrid(
            BaselineSeeds seeds,
            List<String> measures,
            String place,
            BiFunction<BaselineRecorder, Outcome, Baseline> save) {
        SweepExecution execution = seeds.execution();
        BaselineRecorder recorder = new BaselineRecorder(execution.plan());
        return new BaselineSaveOutput(
                new SweepStudy(execution, measures), recorder, place, seeds, (result, outcome) -> {
                    if (!result.checks().allPassed()) {
                        outcome.failed(notSaved("not all checks passed", place));
                        return Optional.empty();
                    }
                    return Optional.of(save.apply(recorder, outcome));
                });
    }

    private static String notSaved(String cause, String place) {
        return "BASELINE NOT SAVED, because " + cause + ": " + place;
    }

    @Override
    public void completed(SweepRun run) {
        shown.completed(run);
        recorder.completed(run);
    }

    @Override
    public List<String> measures() {
        return shown.measures();
    }

    @Override
    public String setUp(SweepPlan plan) {
        return shown.setUp(plan);
    }

    @Override
    public Outcome outcome(SweepResult result, double wallSeconds, RunLog log) {
        Outcome outcome = shown.outcome(result, wallSeconds, log);
        // a run in which a check failed is not evaluated, so it cannot meet a threshold
        boolean meetsThresholds =
                log.thresholds().outcomes().stream().allMatch(threshold -> threshold.isKept() && result.failed() == 0);
        if (result.isComplete() && !meetsThresholds) {
            outcome.failed(notSaved("not all thresholds were met", place));
        } else if (result.isComplete()) {
            save.apply(result, outcome)
                    .ifPresent(saved -> outcome.summary()
                            .answer(List.of(BaselineReport.gateLine(
                                    saved.cases().stream().map(BaselineCase::gate))))
                            .findings(lowerBounds(saved, result.plan()))
                            .findings(tooFewSeeds())
                            .commands(List.of(Wrapping.labelled("baseline", place))));
        }
        return outcome;
    }

    @Override
    public Optional<List<RunThreshold>> thresholdsOf(SweepRun run) {
        return shown.thresholdsOf(run);
    }

    private List<String> tooFewSeeds() {
        if (seeds.areUnfitted()) {
            return List.of(
                    Wrapping.labelled(
                            "seeds",
                            "none were added, because some runs are real or remote, so a changed run may be inconclusive; set the seeds, or save local simulations separately"));
        }
        return seeds.imprecise().isEmpty()
                ? List.of()
                : List.of(Wrapping.labelled(
                        "seeds",
                        "the budget allows too few for these metrics, so a changed run may be inconclusive; use longer runs or set the seeds: "
                                + BaselineReport.abbreviated(seeds.imprecise())));
    }

    private static List<String> lowerBounds(Baseline saved, SweepPlan plan) {
        List<String> names = saved.gatedLowerBounds(plan.metrics());
        return names.isEmpty()
                ? List.of()
                : List.of(Wrapping.labelled(
                        "bounds",
                        "only lower bounds, with which a changed run cannot pass; add idle time at the end, or measure other metrics: "
                                + BaselineReport.abbreviated(names)));
    }
}
