package dev.lockstep.tuning;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.saturation.SaturationFailedException;
import dev.lockstep.saturation.SaturationPlan;
import dev.lockstep.saturation.SaturationSearch;
import dev.lockstep.saturation.SeedSaturation;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepSink;
import dev.lockstep.threshold.ThresholdMeasure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Evaluates a setting by finding its saturation rate for each seed, and its service level at the scenario's rate. */
final class SaturationEvaluator implements Evaluator {

    private final TuningPlan plan;
    private final ScenarioTree source;
    private final int workers;
    private final SearchBudget budget;
    private final Function<Setting, SweepSink> sinks;
    private final Evaluator atOwnRate;
    private final SetMultimap<Setting, String> limits = LinkedHashMultimap.create();

    SaturationEvaluator(
            TuningPlan plan,
            ScenarioTree source,
            int workers,
            SearchBudget budget,
            Function<Setting, SweepSink> sinks) {
        this.plan = plan;
        this.source = source;
        this.workers = workers;
        this.budget = budget;
        this.sinks = sinks;
        ThresholdMeasure throughput = ThresholdMeasure.of(Goal.SATURATION, "throughput", MetricRegistry.common());
        this.atOwnRate = new RunEvaluator(plan, source, throughput, workers, budget, sinks);
    }

    /** Returns the bounds that the lowest failing rates of a setting crossed. */
    Set<String> limits(Setting setting) {
        return limits.get(setting);
    }

    @Override
    public void validate(Setting setting) {
        plan.saturation(setting.applyTo(source, plan), plan.seeds());
    }

    @Override
    public @Nullable Evaluation evaluate(Setting setting, Seeds seeds) {
        SaturationPlan saturation = plan.saturation(setting.applyTo(source, plan), seeds);
        Evaluation own = atOwnRate.evaluate(setting, seeds);
        if (own == null) {
            return null;
        } else if (!own.failures().isEmpty()) {
            return new Evaluation(List.of(), List.of(), new TreeMap<>(), own.failures());
        }
        List<Measured> rates = new ArrayList<>();
        try (SearchBudget.ActiveRuns active = budget.watch(() -> {})) {
            ProgressListener counting = (runs, guess, events) -> active.ended(0);
            ProgressListener progress =
                    ProgressListener.both(counting, ProgressListener.cancellingWhen(budget::isOver));
            SaturationSearch search = new SaturationSearch(saturation, workers, progress, sinks.apply(setting));
            for (SeedSaturation seed : search.seeds()) {
                Double rate = seed.keptRate();
                // A seed that violates the bounds at every rate has a capacity of 0.
                rates.add(rate == null ? Measured.of(0) : Measured.of(rate).withLowerBound(seed.brokenRate() == null));
                limits.putAll(setting, seed.crossed());
            }
        } catch (CancellationException stopped) {
            return null;
        } catch (SaturationFailedException e) {
            return new Evaluation(List.of(), List.of(), new TreeMap<>(), List.of(e.capsule()));
        } catch (InvalidInputException tooShort) {
            if (setting.changes().isEmpty()) {
                throw tooShort;
            }
            rates.addAll(Collections.nCopies(seeds.count(), Measured.of(Double.NaN)));
        }
        return new Evaluation(
                rates,
                rates.stream().map(rate -> 0.0).toList(),
                new TreeMap<>(),
                List.of(),
                own.service(),
                own.metrics());
    }
}
