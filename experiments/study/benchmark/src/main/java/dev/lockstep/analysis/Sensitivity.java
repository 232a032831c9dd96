package dev.lockstep.analysis;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The decomposition of a metric's variance over all cells and seeds. Each component is a fraction of the total.
 *
 * @param measure the name of the metric
 * @param seeds the number of seeds for which every cell has the metric
 * @param parameters the effects of the parameters that vary
 * @param interplay the fraction due to interactions between parameters; null unless the cells form a full grid
 * @param chance the fraction due to the seeds
 */
public record Sensitivity(
        String measure,
        int seeds,
        List<Effect> parameters,
        @Nullable Double interplay,
        double chance) {

    public Sensitivity {
        parameters = List.copyOf(parameters);
    }

    /**
     * The fraction of variance that one parameter explains.
     *
     * @param path the parameter
     * @param alone the main effect (first-order Sobol index)
     * @param withOthers the main effect plus interactions (total-order Sobol index); null unless the cells form a full
     *     grid
     */
    public record Effect(
            String path, double alone, @Nullable Double withOthers) {}
}
