package dev.lockstep.bench;

import dev.lockstep.data.Default;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.metric.CommonMetrics;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.preset.Presets;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.RealArms;
import dev.lockstep.threshold.Thresholds;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A case of a benchmark suite.
 *
 * @param name the name, by convention in lower case with digits and dashes
 * @param category the topic, such as {@code latency}
 * @param description a one-line description, or null
 * @param scaling the name of a scaling group, whose cases differ only in their numbers of nodes and clients; null for
 *     none
 * @param alone true for a long-running case, which runs with the first seed only and with no other run in parallel, so
 *     that its heap can be measured; null means false
 * @param scenario the scenario in file syntax; omitted fields take their defaults
 * @param target the bounds that a healthy system meets in every run, in the syntax of {@link Thresholds#parse}
 * @param acceptable looser bounds that are still acceptable
 * @param critical the bounds that must be met. Each of the three lists may be omitted
 * @param real true to run in wall-clock time on real threads or processes, which measures resources; null means false
 */
public record BenchCase(
        String name,
        String category,
        @Nullable String description,
        @Nullable String scaling,
        @Nullable Boolean alone,
        JsonNode scenario,
        @Default("[]") List<String> target,
        @Default("[]") List<String> acceptable,
        @Default("[]") List<String> critical,
        @Nullable Boolean real) {

    @Internal
    public BenchCase {
        target = List.copyOf(target);
        acceptable = List.copyOf(acceptable);
        critical = List.copyOf(critical);
    }

    /** Returns whether the case runs on real threads or processes. */
    public boolean runsInRealTime() {
        return Boolean.TRUE.equals(real);
    }

    /** Returns whether the case runs only once, with no other run in parallel. */
    public boolean isAlone() {
        return Boolean.TRUE.equals(alone);
    }

    /** Returns the name of the protocol, or an empty string if the scenario does not specify one. */
    public String protocol() {
        return JsonNodes.text(scenario.path("protocol"));
    }

    /** Returns a copy with new bounds. A null argument leaves that grade unchanged. */
    BenchCase withBounds(
            @Nullable List<String> newTarget,
            @Nullable List<String> newAcceptable,
            @Nullable List<String> newCritical) {
        return new BenchCase(
                name,
                category,
                description,
                scaling,
                alone,
                scenario,
                newTarget == null ? target : newTarget,
                newAcceptable == null ? acceptable : newAcceptable,
                newCritical == null ? critical : newCritical,
                real);
    }

    /** Returns a copy with the assignments applied to its scenario. */
    BenchCase withScenario(List<String> assignments) {
        JsonNode changed = ScenarioTree.of(scenario).with(assignments).toJsonWithNotes();
        return new BenchCase(name, category, description, scaling, alone, changed, target, acceptable, critical, real);
    }

    /**
     * Binds the scenario and gives it the name of the case.
     *
     * @throws InvalidInputException if the scenario or a bound is invalid
     */
    Scenario bind() {
        try {
            Scenario bound =
                    ScenarioTree.of(scenario).bind().toBuilder().name(name).build();
            for (Grade grade : Grade.BOUNDED) {
                thresholds(grade, bound);
            }
            return bound;
        } catch (InvalidInputException e) {
            throw new InvalidInputException("case " + name + ": " + e.getMessage(), e);
        }
    }

    /** Returns the scenario as it was written, with the contents of the files that it names and without secrets. */
    JsonNode storable() {
        return Presets.redacted(
                ScenarioTree.of(scenario).toSelfContainedJson(), JsonNodes.text(scenario.path(Presets.PRESET)));
    }

    /** Returns the bounds of a grade, which are empty for {@link Grade#MISSED}. */
    public List<String> bounds(Grade grade) {
        return switch (grade) {
            case TARGET -> target;
            case ACCEPTABLE -> acceptable;
            case CRITICAL -> critical;
            case MISSED -> List.of();
        };
    }

    /** Returns whether a bound depends on the smallest case of the scaling group. */
    boolean boundsEfficiency() {
        if (scaling == null) {
            return false;
        }
        Scenario bound = bind();
        return Grade.BOUNDED.stream()
                .anyMatch(grade -> thresholds(grade, bound).metrics().contains(BenchGrades.EFFICIENCY));
    }

    /** Parses the bounds of a grade against the metrics of the case's scenario. */
    Thresholds thresholds(Grade grade, Scenario bound) {
        if (runsInRealTime()) {
            return realThresholds(grade, bound);
        }
        MetricRegistry metrics = MetricRegistry.of(bound)
                .with(isAlone() ? CommonMetrics.OF_HEAP : List.of())
                .with(scaling != null ? CommonMetrics.OF_SCALING : List.of());
        return Thresholds.parse(bounds(grade), metrics);
    }

    private Thresholds realThresholds(Grade grade, Scenario bound) {
        if (isAlone() || scaling != null) {
            throw new InvalidInputException("real=true must not be combined with alone or scaling");
        }
        Thresholds thresholds = Thresholds.parse(bounds(grade), MetricRegistry.ofReal(bound));
        if (thresholds.hasWindows()) {
            throw new InvalidInputException(
                    "with real=true, a threshold must not have 'over'; 'lockstep real' evaluates windows");
        }
        return thresholds.requireCovered(RealArms.coverage(bound, probesHeap(bound)));
    }

    /** Returns whether a real run of the case has a leak check. */
    boolean probesHeap(Scenario bound) {
        List<String> all =
                Grade.BOUNDED.stream().flatMap(grade -> bounds(grade).stream()).toList();
        return RealArms.probesHeap(
                bound, Thresholds.parse(all, MetricRegistry.ofReal(bound)).metrics());
    }
}
