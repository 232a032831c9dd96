package dev.lockstep.tuning;

import dev.lockstep.saturation.SaturationFailedException;
import dev.lockstep.saturation.SaturationPlan;
import dev.lockstep.saturation.SaturationSearch;
import dev.lockstep.saturation.SeedSaturation;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepSink;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** Evaluates a setting by finding its saturation rate for each seed. */
final class SaturationEvaluator implements Evaluator {

    private final TuningPlan plan;
    private final ScenarioTree source;
    private final int workers;
    private final SearchBudget budget;
    private final SweepSink sink;

    SaturationEvaluator(TuningPlan plan, ScenarioTree source, int workers, SearchBudget budget, SweepSink sink) {
        this.plan = plan;
        this.source = source;
        this.workers = workers;
        this.budget = budget;
        this.sink = sink;
    }

    @Override
    public void validate(Setting setting) {
        plan.saturation(setting.applyTo(source), plan.seeds());
    }

    @Override
    public @Nullable Evaluation evaluate(Setting setting, Seeds seeds) {
        SaturationPlan saturation = plan.saturation(setting.applyTo(source), seeds);
        List<Double> rates = new ArrayList<>();
        try (SearchBudget.ActiveRuns active = budget.watch(() -> {})) {
            ProgressListener counting = (runs, guess, events) -> active.ended(0);
            ProgressListener progress =
                    ProgressListener.both(counting, ProgressListener.cancellingWhen(budget::isOver));
            SaturationSearch search = new SaturationSearch(saturation, workers, progress, sink);
            for (SeedSaturation seed : search.seeds()) {
                Double rate = seed.keptRate();
                // A seed that violates the bounds at every rate has a capacity of 0.
                rates.add(rate == null ? 0 : rate);
            }
        } catch (CancellationException stopped) {
            return null;
        } catch (SaturationFailedException e) {
            return new Evaluation(List.of(), List.of(), new TreeMap<>(), List.of(e.capsule()));
        }
        return new Evaluation(rates, rates.stream().map(rate -> 0.0).toList(), new TreeMap<>(), List.of());
    }
}
