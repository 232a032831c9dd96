package dev.lockstep.property;

import dev.lockstep.fault.FaultPlan;
import dev.lockstep.scenario.Scenario;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The file that {@link Simulated#scenario} names.
 *
 * @param scenario its scenario, without window, faults and administrative actions
 * @param fixedFields the fields that are neither generated nor shrunk, each as {@code path=value}
 */
record SimulatedFile(Scenario scenario, List<String> fixedFields, boolean setsDuration) {

    /**
     * Reads the file of an annotation.
     *
     * @throws IllegalArgumentException if the file is invalid, or conflicts with another attribute
     */
    static SimulatedFile of(Simulated simulated) {
        return of(simulated, List.of(simulated.set()));
    }

    /** Reads the file with other assignments than the annotation's. */
    static SimulatedFile of(Simulated simulated, List<String> assignments) {
        GivenSystem system = GivenSystem.of(Path.of(simulated.scenario()));
        Simulated unset = LockstepDomain.Unspecified.simulated();
        reject(simulated, "protocol", !simulated.protocol().isEmpty());
        reject(simulated, "nodes", simulated.nodes().length > 0);
        reject(simulated, "clients", simulated.clients() != unset.clients());
        reject(
                simulated,
                "duration",
                system.sets("duration") && !simulated.duration().equals(unset.duration()));
        reject(
                simulated,
                "orderings",
                system.sets("network") && !Arrays.equals(simulated.orderings(), unset.orderings()));

        Scenario scenario = system.scenario(assignments);
        List<String> fixed = new ArrayList<>(GivenSystem.size(scenario));
        fixed.addAll(system.pins(assignments).assignments());
        return new SimulatedFile(
                scenario.toBuilder()
                        .faults(FaultPlan.NONE)
                        .randomFaults(null)
                        .churn(null)
                        .window(null)
                        .administration(List.of())
                        .randomAdministration(null)
                        .build(),
                fixed,
                system.sets("duration"));
    }

    private static void reject(Simulated simulated, String attribute, boolean conflicts) {
        if (conflicts) {
            throw new IllegalArgumentException(attribute + " must not be combined with scenario=" + simulated.scenario()
                    + ", which determines it; change the file, or override its field with set");
        }
    }
}
