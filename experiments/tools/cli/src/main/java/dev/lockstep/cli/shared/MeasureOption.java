package dev.lockstep.cli.shared;

import dev.lockstep.metric.MetricConstants;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** The {@code --measure} mixin of a command without {@link ExperimentOptions}. */
@Internal
public final class MeasureOption {

    @Option(
            names = "--measure",
            paramLabel = "NAME",
            description = "Also measure a metric of your own, given as a constant such as com.acme.Slo.FAST."
                    + " Thresholds can then use its name. Repeatable.")
    private List<String> measures = new ArrayList<>();

    /** Returns the scenario with the selected metrics, for a command that shows them. */
    public Scenario applyTo(Scenario scenario, Function<Scenario, MetricRegistry> registry) {
        return measuring(MetricConstants.select(measures, () -> registry.apply(scenario)), scenario, registry);
    }

    static Scenario measuring(
            MetricSelection selection, Scenario scenario, Function<Scenario, MetricRegistry> registry) {
        Scenario measured = MetricRegistry.measuring(scenario, selection);
        selection.names().forEach(name -> registry.apply(measured).require("--measure", name));
        return measured;
    }
}
