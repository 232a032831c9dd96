package dev.lockstep.cost;

import java.util.List;

/**
 * The costs of simulating benchmark cases in one JVM.
 *
 * @param calibrationNanos the CPU time of a reference workload step, which indicates the speed of the machine
 * @param cases the cost of each case
 */
public record ProcessCosts(double calibrationNanos, List<CaseCost> cases) {

    public ProcessCosts {
        cases = List.copyOf(cases);
    }
}
