package dev.lockstep.shrink;

import dev.lockstep.scenario.NodeOverride;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Shrinks the overrides of a scenario, and adapts them to its other simplifications. */
final class OverrideSimplifier {
    private final List<NodeOverride> overrides;

    OverrideSimplifier(Scenario scenario) {
        overrides = Objects.requireNonNullElse(scenario.overrides(), List.of());
    }

    int count() {
        return overrides.size();
    }

    /** Returns no overrides, and then each list that lacks one. */
    Stream<List<NodeOverride>> fewer() {
        Stream<List<NodeOverride>> none = count() > 1 ? Stream.of(List.of()) : Stream.empty();
        return Stream.concat(none, IntStream.range(0, count()).mapToObj(this::without));
    }

    private List<NodeOverride> without(int index) {
        List<NodeOverride> rest = new ArrayList<>(overrides);
        rest.remove(index);
        return rest;
    }

    /** Returns the overrides for a cluster of only the first replicas. */
    List<NodeOverride> within(int replicas) {
        return overrides.stream()
                .flatMap(override ->
                        RecordEdit.with(
                                override,
                                "nodes",
                                override.nodes().stream()
                                        .filter(node -> node < replicas)
                                        .toList())
                                .stream())
                .toList();
    }

    List<NodeOverride> moved(UnaryOperator<Duration> move) {
        return overrides.stream()
                .map(override -> override.from() == null
                        ? override
                        : RecordEdit.with(override, "from", move.apply(override.from()))
                                .orElse(override))
                .toList();
    }

    Stream<Duration> times() {
        return overrides.stream().flatMap(override -> Stream.ofNullable(override.from()));
    }
}
