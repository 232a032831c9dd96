package dev.lockstep.bench;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.WindowMetrics;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import java.util.List;
import java.util.Optional;

/**
 * The metrics that a user wants a baseline to gate on. Changes of the others are only listed.
 *
 * @param names the selected metrics; if empty, each case keeps its own gate, unless {@code isAll}
 */
@Internal
public record GateChoice(List<String> names, boolean isAll) {

    public static final GateChoice ALL = new GateChoice(List.of(), true);

    /**
     * Selects metrics by name or alias.
     *
     * @param source the option or method that named them, for error messages
     * @throws InvalidInputException if one is unknown, or could never be worse
     */
    public static GateChoice of(String source, List<String> names, MetricRegistry known) {
        List<Metric> selected =
                names.stream().map(name -> known.require(source, name)).toList();
        for (Metric metric : selected) {
            if (!isCompared(metric)) {
                throw new InvalidInputException(
                        source + " " + metric.name()
                                + " must be a metric that baselines compare: they skip wholeRun metrics, and those for which neither direction is better");
            }
        }
        return new GateChoice(selected.stream().map(Metric::name).toList(), false);
    }

    static boolean isCompared(Metric metric) {
        return metric.direction() != Metric.Direction.NEITHER && !WindowMetrics.isOfWholeRun(metric.name());
    }

    /**
     * Returns a new case with its default gate: the headline metrics, or all metrics if none of those has a value. A real case
     * gates on its speed and its main resources.
     */
    static BaselineCase withDefault(BaselineCase one, MetricRegistry metrics) {
        List<String> gate = one.ranInRealTime()
                ? one.runs().getFirst().figures().keySet().stream()
                        .filter(RealCaseMetrics::isGatedByDefault)
                        .toList()
                : metrics.headlines().stream()
                        .filter(name -> isCompared(metrics.require(name)))
                        .filter(name -> one.hasValue(name)
                                || MetricRegistry.common().find(name).isEmpty())
                        .toList();
        return one.withGate(gate.stream().anyMatch(one::hasValue) ? gate : null);
    }

    /** Returns the baseline with this choice as the gate of every case. */
    public Baseline applyTo(Baseline baseline) {
        return names.isEmpty() && !isAll
                ? baseline
                : baseline.withCases(baseline.cases().stream()
                        .map(one -> one.withGate(isAll ? null : names))
                        .toList());
    }

    /**
     * Like {@link #applyTo}, for a new baseline.
     *
     * @throws InvalidInputException if a selected metric or a case could never fail
     */
    public Baseline forSaving(String source, Baseline baseline) {
        unmeasured(baseline).or(() -> withoutValues(baseline)).ifPresent(missing -> {
            throw new InvalidInputException(source + " must name metrics with values, but the runs have " + missing);
        });
        return applyTo(baseline);
    }

    /** Describes why a comparison could never fail a case. It lists a metric that the baseline lacks, if another is left. */
    public Optional<String> withoutValues(Baseline baseline) {
        return baseline.cases().stream()
                .filter(one -> !names.isEmpty() && names.stream().noneMatch(one::hasValue))
                .findFirst()
                .map(one -> unmeasured(baseline).orElse("none of them for " + one.name()));
    }

    /** Describes a selected metric that no case has. A metric may belong to only one of several protocols. */
    private Optional<String> unmeasured(Baseline baseline) {
        return names.stream()
                .filter(metric -> baseline.cases().stream().noneMatch(one -> one.hasValue(metric)))
                .map(metric -> "no value of " + metric)
                .findFirst();
    }
}
