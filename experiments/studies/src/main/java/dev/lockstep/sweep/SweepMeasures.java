package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.measure.Availability;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.ScenarioTree;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Selects the metrics that a sweep or comparison shows. */
@Internal
public final class SweepMeasures {

    private static final List<String> USUAL =
            List.of(RunFigures.OPERATIONS_PER_SECOND, RunFigures.LATENCY_P50, RunFigures.LATENCY_P99);

    private static final List<String> COMPARED = List.of(
            RunFigures.OPERATIONS_PER_SECOND,
            Availability.FRACTION,
            RunFigures.SUCCEEDED_SHARE,
            RunFigures.LATENCY_P50,
            RunFigures.LATENCY_P99,
            RunFigures.MESSAGES_PER_OPERATION,
            RunFigures.BYTES_PER_OPERATION,
            RunFigures.CPU_MAX);
    /** The same where nobody asks for operations. */
    private static final List<String> COMPARED_WITHOUT_OPERATIONS = List.of("messages", "bytes", RunFigures.CPU_MAX);

    private SweepMeasures() {}

    /**
     * Those that a comparison looks at: the ones that were asked for, or else those of throughput, availability, latency and cost.
     *
     * @param found the figures that some run has
     */
    public static List<String> compared(List<String> asked, Set<String> found) {
        if (!asked.isEmpty()) {
            return asked.stream().distinct().toList();
        }
        if (!found.contains(RunFigures.OPERATIONS_PER_SECOND)) {
            return COMPARED_WITHOUT_OPERATIONS;
        }
        // the oldest stored sweeps have no availability
        return COMPARED.stream()
                .filter(name -> found.contains(name) || !name.equals(Availability.FRACTION))
                .toList();
    }

    /**
     * Checks that figures can be compared: the first arm and another one must have them. Protocols have measures of their own.
     *
     * @throws InvalidInputException if one cannot
     */
    public static void requireShared(List<String> asked, List<Cell> cells) {
        Map<String, MetricRegistry> own = new LinkedHashMap<>();
        cells.forEach(cell ->
                own.computeIfAbsent(cell.parameters().get(ArmGrid.ARM), arm -> MetricRegistry.of(cell.scenario())));
        String first = own.keySet().iterator().next();
        for (String name : asked) {
            List<String> having = own.entrySet().stream()
                    .filter(arm -> arm.getValue().find(name).isPresent())
                    .map(Map.Entry::getKey)
                    .toList();
            if (!having.contains(first) || having.size() < 2) {
                throw new InvalidInputException("--measure " + name + " must be a metric of " + first
                        + " and of at least one other arm, but only " + String.join(" and ", having)
                        + (having.size() == 1 ? " has it" : " have it") + "; every protocol has "
                        + String.join(", ", RunFigures.COMMON));
            }
        }
    }

    /** An error message for each name that the registry does not have. */
    public static List<String> unknown(List<String> asked, MetricRegistry metrics) {
        return asked.stream()
                .filter(name -> metrics.find(name).isEmpty())
                .distinct()
                .map(name -> "--measure " + metrics.unknown(name))
                .toList();
    }

    /** The same for a sweep. What an experiment measures itself shows in its first run, which is carried out if need be. */
    public static List<String> unknown(List<String> asked, SweepExecution execution) {
        List<String> unknown = unknown(asked, execution.plan().metrics());
        if (unknown.isEmpty() || execution.plan().choice().experiment() == null) {
            return unknown;
        }
        return unknown(
                asked,
                execution
                        .plan()
                        .metrics()
                        .withReported(RunFigures.of(execution.early(0).result()).keySet()));
    }

    /** The same for a grid that cannot be used, as far as its scenario tells. */
    public static List<String> unknown(List<String> asked, ScenarioTree base, List<String> axes) {
        if (axes.stream().anyMatch(axis -> axis.startsWith("protocol="))) {
            return List.of();
        }
        try {
            return unknown(asked, MetricRegistry.of(base.bind()));
        } catch (InvalidInputException notKnown) {
            return List.of();
        }
    }

    /** Those that were asked for, or else those of throughput and latency, whether there will be any or not. */
    public static List<String> wanted(List<String> asked) {
        return asked.isEmpty() ? USUAL : asked.stream().distinct().toList();
    }

    /** Those that were asked for, or else those of throughput, latency and availability that any cell has. */
    public static List<String> shown(List<String> asked, SweepResult result) {
        if (!asked.isEmpty()) {
            return asked.stream().distinct().toList();
        }
        Set<String> found = new LinkedHashSet<>();
        result.cells().forEach(cell -> found.addAll(cell.measures().keySet()));
        if (result.plan().choice().experiment() != null) {
            // it is there for what it measures itself
            found.removeAll(result.plan().metrics().names());
            return List.copyOf(found);
        }
        return Stream.concat(USUAL.stream(), Stream.of(Availability.FRACTION))
                .filter(found::contains)
                .toList();
    }
}
