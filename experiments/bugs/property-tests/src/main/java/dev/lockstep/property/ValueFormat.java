package dev.lockstep.property;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.shrink.ScenarioText;
import dev.lockstep.workload.Workload;
import java.util.Arrays;
import net.jqwik.api.SampleReportingFormat;
import net.jqwik.api.state.ActionChain;
import org.jspecify.annotations.Nullable;

/** Formats generated values for jqwik's reports, concisely and in reusable syntax. */
final class ValueFormat implements SampleReportingFormat {

    @Override
    public boolean appliesTo(Object value) {
        return value instanceof Scenario
                || value instanceof FaultPlan
                || value instanceof NetworkConfig
                || value instanceof Workload;
    }

    @Override
    public Object report(Object value) {
        return SampleReportingFormat.plainLabel(text(value));
    }

    /** Formats any parameter of a property. */
    static String text(@Nullable Object value) {
        if (value instanceof Scenario scenario) {
            return ScenarioText.of(scenario);
        } else if (value instanceof FaultPlan plan) {
            return plan.faults().isEmpty() ? "no faults" : plan.toString();
        } else if (value instanceof NetworkConfig || value instanceof Workload) {
            return LockstepMapper.yaml().write(value).strip();
        } else if (value instanceof ActionChain<?> chain) {
            return String.join("\n", chain.transformations());
        }
        String bracketed = Arrays.deepToString(new Object[] {value}); // also prints the elements of an array
        return bracketed.substring(1, bracketed.length() - 1);
    }
}
