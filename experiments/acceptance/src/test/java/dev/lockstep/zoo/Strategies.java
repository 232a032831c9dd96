package dev.lockstep.zoo;

import dev.lockstep.explore.guided.RunFamily;
import dev.lockstep.explore.hunt.StrategyName;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All ways of searching that are compared. */
final class Strategies {

    private static final List<Strategy> ALL = Stream.of(
                    Stream.of(new Seeds()),
                    // all orders of one seed are no way through many seeds
                    Stream.of(StrategyName.values())
                            .filter(name -> name != StrategyName.EXHAUSTIVE)
                            .map(Exploring::new),
                    Stream.of(RunFamily.values()).map(family -> new Exploring(StrategyName.GUIDED, family)))
            .<Strategy>flatMap(some -> some)
            .toList();

    private Strategies() {}

    static Strategy named(String name) {
        return ALL.stream()
                .filter(strategy -> strategy.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("strategy=" + name + " must be one of: "
                        + ALL.stream().map(Strategy::name).collect(Collectors.joining(", "))));
    }
}
