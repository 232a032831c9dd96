package dev.lockstep.scenario;

import dev.lockstep.host.CostModel;
import dev.lockstep.network.Topology;
import dev.lockstep.node.Internal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a cost file that was fitted to the benchmark results of a real cluster. It is written after
 * {@link dev.lockstep.scenario.syntax.FormatHeader#COSTS}.
 *
 * @param fittedFor the preset or protocol that was simulated, such as {@code etcd-3.5}
 * @param costs the CPU costs of the best fit
 * @param disk the disk of the best fit
 * @param topology the network delays of the best fit
 * @param alternatives the other fits that match the measurements equally well
 * @param leaveOneOutError the median factor, at least 1, by which a fit to the other points misses the throughput of a
 *     point; null if it is unknown
 * @param nextMeasurement the measurement that would narrow the range most, as a noun phrase; null if there is none
 */
@Internal
public record FittedCosts(
        String fittedFor,
        CostModel costs,
        Disk disk,
        Topology topology,
        List<Alternative> alternatives,
        @Nullable Double leaveOneOutError,
        @Nullable String nextMeasurement) {

    public FittedCosts {
        alternatives = List.copyOf(alternatives);
        if (alternatives.stream().map(Alternative::label).distinct().count() < alternatives.size()) {
            throw new IllegalArgumentException("alternatives="
                    + alternatives.stream().map(Alternative::label).toList() + " must have different labels");
        }
        if (leaveOneOutError != null && !(leaveOneOutError >= 1)) {
            throw new IllegalArgumentException("leaveOneOutError=" + leaveOneOutError + " must be at least 1");
        }
    }

    /**
     * A fit that matches the measurements as well as the best one.
     *
     * @param label a few words on what it assumes, such as {@code mostly apply}
     */
    public record Alternative(String label, CostModel costs, Disk disk, Topology topology) {}
}
