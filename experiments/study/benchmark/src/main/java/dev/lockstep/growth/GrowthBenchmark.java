package dev.lockstep.growth;

import dev.lockstep.check.Undecided;
import dev.lockstep.growth.UsageMeter.CheckFailedException;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.RunFailedException;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Measures the rows of one protocol, one run at a time on the calling thread. */
public final class GrowthBenchmark {

    /** A row is flagged only if it exceeds a limit in this many measurements. */
    private static final int ATTEMPTS = 3;

    private final Function<Condition, GrowthPlan> plans;
    private final Duration budget;
    private final BiFunction<Scenario, Duration, Usage> meter;
    private final Map<LinkOrdering, Measurement> calmRows = new EnumMap<>(LinkOrdering.class);

    GrowthBenchmark(
            Function<Condition, GrowthPlan> plans, Duration budget, BiFunction<Scenario, Duration, Usage> meter) {
        this.plans = plans;
        this.budget = budget;
        this.meter = meter;
    }

    /**
     * Creates the benchmark of a protocol, at a size that suits the protocol.
     *
     * @param conditions those to size now, so that invalid input is rejected before any row is measured
     * @param assignments changes to the scenario, in which {@code nodes} is n and {@code duration} is t
     * @param budget the CPU time after which a run is stopped
     * @throws IllegalArgumentException if the assignments are invalid at every size
     */
    public static GrowthBenchmark of(
            Protocol<?> protocol, List<Condition> conditions, List<String> assignments, Duration budget) {
        PlanSizing sizing = new PlanSizing(protocol, assignments, budget);
        conditions.forEach(sizing::plan);
        return new GrowthBenchmark(sizing::plan, budget, UsageMeter::measure);
    }

    /**
     * Measures a row, after the calm runs that it relies on.
     *
     * @throws CancellationException if the thread is interrupted
     */
    public GrowthRow row(Condition condition, LinkOrdering links) {
        if (condition.isPair()) {
            return pair(condition, links);
        }
        Measurement calm = calmRows.computeIfAbsent(links, unseen -> confirmed(Condition.CALM, links, Map.of()));
        if (condition == Condition.CALM) {
            return calm.row();
        }
        Measurement measurement = confirmed(condition, links, calm.runs);
        // The calm row may not have been selected, and then nothing else would report its failures.
        calm.failures.forEach(failure -> measurement.failures.add("without faults, " + failure));
        measurement.errorsOfChecks += calm.errorsOfChecks;
        return measurement.row();
    }

    private Measurement confirmed(Condition condition, LinkOrdering links, Map<Size, Usage> calm) {
        Measurement measurement = new Measurement(condition, links, calm);
        // The largest run goes first, because it warms up the JIT compiler for the others.
        condition.sizes().forEach(measurement::run);
        return measurement.confirm();
    }

    private GrowthRow pair(Condition condition, LinkOrdering links) {
        Measurement measurement = new Measurement(condition, links, new EnumMap<>(Size.class));
        if (measurement.obstacle != null) {
            return measurement.row();
        }
        if (condition.hasFaults()) {
            measurement.run(Condition.CALM, Size.BASE, measurement.calm);
        }
        condition.sizes().forEach(measurement::run);
        if (measurement.isComplete(Size.BASE)) {
            // The base run takes milliseconds, so one disturbance in it could hide a cliff.
            measurement.run(Size.BASE);
        }
        return measurement.confirm().row();
    }

    /** The runs of one row so far. */
    private final class Measurement {
        private final GrowthPlan plan;
        private final @Nullable String obstacle;
        private final Condition condition;
        private final LinkOrdering links;
        private final Map<Size, Usage> calm;
        private final Map<Size, Usage> runs = new EnumMap<>(Size.class);
        private final List<String> problems = new ArrayList<>();
        private final List<String> failures = new ArrayList<>();
        private int errorsOfChecks;

        Measurement(Condition condition, LinkOrdering links, Map<Size, Usage> calm) {
            this.plan = plans.apply(condition);
            this.obstacle = plan.obstacle(condition).orElse(null);
            this.condition = condition;
            this.links = links;
            this.calm = calm;
        }

        void run(Size size) {
            run(condition, size, runs);
        }

        void run(Condition under, Size size, Map<Size, Usage> results) {
            String name = size.label() + (under == condition ? "" : " without faults");
            Usage reference = calm.get(size);
            try {
                Scenario scenario = plan.scenario(under, links, size, reference == null ? 0 : reference.utilization());
                results.merge(size, meter.apply(scenario, budget), Usage::best);
            } catch (CheckFailedException e) {
                errorsOfChecks += e.isErrorOfCheck ? 1 : 0;
                failures.add(name + " failed a check: " + e.getMessage());
            } catch (RunFailedException e) {
                // A run wraps exceptions from its listener.
                throw e.getCause() instanceof CancellationException stopped ? stopped : e;
            } catch (IllegalArgumentException e) {
                problems.add(name + " cannot run: " + e.getMessage());
            } catch (OutOfMemoryError e) {
                failures.add(name + " ran out of heap");
            }
        }

        /**
         * Repeats the largest run while the row is flagged. Noise in the other runs cannot cause
         * a flag, and a run that used its whole budget is long enough for noise to average out.
         */
        Measurement confirm() {
            Size largest = condition.largest();
            for (int attempt = 1;
                    attempt < ATTEMPTS && isComplete(largest) && row().grade() == GrowthRow.Grade.FLAGGED;
                    attempt++) {
                run(largest);
            }
            return this;
        }

        boolean isComplete(Size size) {
            Usage usage = runs.get(size);
            return usage != null && usage.isComplete();
        }

        /**
         * Returns the undecided checks of the complete calm runs. Every row relies on these, because under a fault an
         * unserved client may be legitimate.
         */
        private List<String> undecidedChecks() {
            List<String> open = new ArrayList<>();
            (condition.hasFaults() ? calm : runs).forEach((size, usage) -> {
                if (usage.isComplete() && !usage.undecided().isEmpty()) {
                    Undecided first = usage.undecided().get(0);
                    open.add(size.label() + " without faults: " + first.check() + " is " + first.text());
                }
            });
            return open;
        }

        GrowthRow row() {
            List<String> all = new ArrayList<>(failures);
            all.addAll(problems);
            runs.forEach((size, usage) -> {
                if (!usage.isComplete()) {
                    all.add(size.label() + " exceeded its CPU budget at " + (int) (100 * usage.progress()) + " %");
                } else if (!usage.isComparable()) {
                    all.add(size.label() + " was too short to measure");
                }
            });
            all.addAll(undecidedChecks());
            Usage reference = calm.get(condition.isPair() ? Size.BASE : Size.FULL);
            if (obstacle == null && condition.hasFaults() && (reference == null || !reference.isComparable())) {
                all.add("there is no complete calm run to compare with");
            }
            Scenario base = plan.base();
            return new GrowthRow(
                    base.protocol(),
                    condition,
                    links,
                    base.nodes(),
                    base.duration(),
                    condition.isPair() && obstacle == null ? plan.varied(condition) : null,
                    obstacle,
                    runs,
                    calm.get(Size.FULL),
                    all,
                    failures.size(),
                    errorsOfChecks);
        }
    }
}
