package dev.lockstep.property;

import dev.lockstep.explore.Pins;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.results.UnavailableAttacks;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects from the runs of a property what {@link UnavailableAttacks} needs to know. */
final class PropertyAttacks {

    /** The largest scenario of each protocol. */
    private final Map<String, Scenario> largest = new TreeMap<>();

    private final Set<String> attacked = new HashSet<>();
    private final Set<String> sent = new HashSet<>();

    void add(Scenario scenario, RunResult result) {
        largest.merge(scenario.protocol(), scenario, (one, other) -> other.nodes() > one.nodes() ? other : one);
        sent.addAll(result.messages().keySet());
        if (UnavailableAttacks.listsByzantineFault(scenario)) {
            attacked.add(scenario.protocol());
        }
    }

    /** Returns the notes for a property. One that writes its own faults is not expected to have Byzantine ones. */
    List<String> unavailable(Method property) {
        Optional<Simulated> generator = Stream.of(property.getParameters())
                .filter(parameter -> parameter.getType() == Scenario.class || parameter.getType() == FaultPlan.class)
                .map(parameter -> Objects.requireNonNullElseGet(
                        parameter.getAnnotation(Simulated.class), LockstepDomain.Unspecified::simulated))
                .findFirst();
        return largest.values().stream()
                .flatMap(scenario -> unavailable(scenario, generator).stream())
                .distinct()
                .toList();
    }

    private List<String> unavailable(Scenario scenario, Optional<Simulated> generator) {
        UnavailableAttacks attacks = new UnavailableAttacks(scenario);
        return attacked.contains(scenario.protocol())
                ? attacks.ofMessages(sent)
                : generator
                        .map(simulated -> attacks.withoutByzantineFaults(true, exclusion(simulated), sent))
                        .orElse(List.of());
    }

    private static @Nullable String exclusion(Simulated simulated) {
        if (simulated.faults() == 0 || new Pins(List.of(simulated.set())).has("faults")) {
            return "@Simulated generates no faults; leave faults above 0, and do not fix them with set";
        } else if (simulated.protocol().isEmpty() && simulated.scenario().isEmpty()) {
            return "no @Simulated parameter names the protocol; add protocol to it";
        }
        return List.of(simulated.kinds()).contains(FaultKind.OTHER)
                ? null
                : "the kinds of @Simulated exclude them; add FaultKind.OTHER";
    }
}
