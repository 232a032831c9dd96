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

/** Measures the rows of one protocol, one run at a time on the calling thread. */
public final class GrowthBenchmark {

    /** A row is flagged only if it exceeds a limit in this many measurements. */
    private static final int ATTEMPTS = 3;

    private final GrowthPlan plan;
    private final Duration budget;
    private final BiFunction<Scenario, Duration, Usage> meter;
    private final Map<LinkOrdering, GrowthRow> calmRows = new EnumMap<>(LinkOrdering.class);

    GrowthBenchmark(GrowthPlan plan, Duration budget, BiFunction<Scenario, Duration, Usage> meter) {
        this.plan = plan;
        this.budget = budget;
        this.meter = meter;
    }

    /**
     * Creates the benchmark of a protocol, at a size that suits the protocol.
     *
     * @param assignments changes to the scenario, in which {@code nodes} is n and {@code duration} is t
     * @param budget the CPU time after which a run is stopped
     * @throws IllegalArgumentException if the assignments are invalid at every size
     */
    public static GrowthBenchmark of(Protocol<?> protocol, List<String> assignments, Duration budget) {
        return new GrowthBenchmark(new PlanSizing(protocol, assignments, budget).plan(), budget, UsageMeter::measure);
    }

    /**
     * Measures a row, after the calm row that it is compared with.
     *
     * @throws CancellationException if the thread is interrupted
     */
    public GrowthRow row(Condition condition, LinkOrdering links) {
        GrowthRow calm = calmRows.computeIfAbsent(links, unseen -> confirmed(Condition.CALM, links, Map.of()));
        return condition == Condition.CALM ? calm : confirmed(condition, links, calm.runs());
    }

    private GrowthRow confirmed(Condition condition, LinkOrdering links, Map<Size, Usage> calm) {
        Measurement measurement = new Measurement(condition, links, calm);
        // The full run goes first, because it warms up the JIT compiler for the others.
        List.of(Size.FULL, Size.SHORT, Size.SMALL).forEach(measurement::run);
        // noise in the other runs can only hide a flag, so only the full run is repeated
        for (int attempt = 1; attempt < ATTEMPTS && measurement.needsConfirmation(); attempt++) {
            measurement.run(Size.FULL);
        }
        return measurement.row();
    }

    /** The runs of one row so far. */
    private final class Measurement {
        private final Condition condition;
        private final LinkOrdering links;
        private final Map<Size, Usage> calm;
        private final Map<Size, Usage> runs = new EnumMap<>(Size.class);
        private final List<String> problems = new ArrayList<>();
        private int failures;
        private int errorsOfChecks;

        Measurement(Condition condition, LinkOrdering links, Map<Size, Usage> calm) {
            this.condition = condition;
            this.links = links;
            this.calm = calm;
        }

        void run(Size size) {
            Usage reference = calm.get(size);
            try {
                Scenario scenario =
                        plan.scenario(condition, links, size, reference == null ? 0 : reference.utilization());
                runs.merge(size, meter.apply(scenario, budget), Usage::best);
            } catch (CheckFailedException e) {
                failures++;
                errorsOfChecks += e.isErrorOfCheck ? 1 : 0;
                problems.add(size.label() + " failed a check: " + e.getMessage());
            } catch (RunFailedException e) {
                // A run wraps exceptions from its listener.
                throw e.getCause() instanceof CancellationException stopped ? stopped : e;
            } catch (IllegalArgumentException e) {
                problems.add(size.label() + " cannot run: " + e.getMessage());
            } catch (OutOfMemoryError e) {
                failures++;
                problems.add(size.label() + " ran out of heap");
            }
        }

        /**
         * Returns whether a flagged row should be measured again. A run that used its whole budget is long enough for
         * noise to average out.
         */
        boolean needsConfirmation() {
            Usage full = runs.get(Size.FULL);
            return full != null && full.isComplete() && row().grade() == GrowthRow.Grade.FLAGGED;
        }

        /**
         * Returns the undecided checks of the complete calm runs. Every row relies on these, because under a fault an
         * unserved client may be legitimate.
         */
        private List<String> undecidedChecks() {
            List<String> open = new ArrayList<>();
            (condition == Condition.CALM ? runs : calm).forEach((size, usage) -> {
                if (usage.isComplete() && !usage.undecided().isEmpty()) {
                    Undecided first = usage.undecided().get(0);
                    open.add(size.label() + " without faults: " + first.check() + " is " + first.text());
                }
            });
            return open;
        }

        GrowthRow row() {
            List<String> all = new ArrayList<>(problems);
            runs.forEach((size, usage) -> {
                if (!usage.isComplete()) {
                    all.add(size.label() + " exceeded its CPU budget at " + (int) (100 * usage.progress()) + " %");
                } else if (!usage.isComparable()) {
                    all.add(size.label() + " was too short to measure");
                }
            });
            all.addAll(undecidedChecks());
            Usage calmFull = calm.get(Size.FULL);
            if (condition != Condition.CALM && (calmFull == null || !calmFull.isComparable())) {
                all.add("there is no complete calm run to compare with");
            }
            Scenario base = plan.base();
            return new GrowthRow(
                    base.protocol(),
                    condition,
                    links,
                    base.nodes(),
                    base.duration(),
                    runs,
                    calmFull,
                    all,
                    failures,
                    errorsOfChecks);
        }
    }
}
