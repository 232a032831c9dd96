package dev.lockstep.scenario;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.data.Suggestions;
import dev.lockstep.host.CostModel;
import dev.lockstep.network.Bandwidth;
import dev.lockstep.network.Topology;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeRevision;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The contents of a cost file that was fitted to the benchmark results of a real cluster. It is written after
 * {@link dev.lockstep.scenario.syntax.FormatHeader#COSTS}.
 *
 * @param fittedFor the preset or protocol that was simulated, such as {@code etcd-3.5}
 * @param runtimeRevision the revision in which it was simulated; null if it is unknown
 * @param costs the CPU costs of the best fit
 * @param disk the disk of the best fit
 * @param topology the network delays of the best fit
 * @param bandwidth the bandwidth that all fits assumed; null for unlimited
 * @param alternatives the other fits that match the measurements equally well
 * @param leaveOneOutError the median factor, at least 1, by which a fit to the other points misses the throughput of a
 *     point; null if it is unknown
 * @param worstLeaveOneOutError the largest such factor; null if it is unknown
 * @param nextMeasurement the measurement that would narrow the range most, as a noun phrase; null if there is none
 * @param warnings the reasons to doubt the model, which become notes of each scenario that uses it; null if there are none
 * @param measuredSizes the value sizes for which the fits give a range; null if they are unknown
 */
@Internal
public record FittedCosts(
        String fittedFor,
        @Nullable Integer runtimeRevision,
        CostModel costs,
        Disk disk,
        Topology topology,
        @Nullable Bandwidth bandwidth,
        List<Alternative> alternatives,
        @Nullable Double leaveOneOutError,
        @Nullable Double worstLeaveOneOutError,
        @Nullable String nextMeasurement,
        @Nullable List<String> warnings,
        @Nullable MeasuredSizes measuredSizes) {

    /** The label of the best fit in results. */
    public static final String BEST = "best";

    public FittedCosts {
        alternatives = List.copyOf(alternatives);
        warnings = warnings == null || warnings.isEmpty() ? null : List.copyOf(warnings);
        if (alternatives.stream()
                        .map(Alternative::label)
                        .filter(label -> !label.equals(BEST))
                        .distinct()
                        .count()
                < alternatives.size()) {
            throw new IllegalArgumentException("alternatives="
                    + alternatives.stream().map(Alternative::label).toList()
                    + " must have different labels, other than " + BEST);
        }
        requireFactor("leaveOneOutError", leaveOneOutError);
        requireFactor("worstLeaveOneOutError", worstLeaveOneOutError);
    }

    private static void requireFactor(String name, @Nullable Double error) {
        if (error != null && !(error >= 1)) {
            throw new IllegalArgumentException(name + "=" + error + " must be at least 1");
        }
    }

    /** Returns whether the contents of a cost file are of this kind. */
    public static boolean isIn(JsonNode file) {
        return file.has("fittedFor");
    }

    /** Returns the fit from which a scenario has its costs. */
    public static Optional<FittedCosts> of(Scenario scenario) {
        return Optional.ofNullable(Written.of(scenario).fit());
    }

    /** Returns the warnings of a scenario's fit, and how these protocols, with its models, depart from what was fitted. */
    public static List<String> notesFor(Scenario scenario, List<String> protocols) {
        FittedCosts fit = Written.of(scenario).fit();
        if (fit == null) {
            return List.of();
        }
        List<String> notes = new ArrayList<>(Objects.requireNonNullElse(fit.warnings(), List.of()));
        String fittedFor = fit.fittedFor();
        String others = protocols.stream()
                .map(protocol ->
                        protocol.equals(scenario.protocol()) ? scenario.preset().orElse(protocol) : protocol)
                .filter(system -> !Suggestions.isSameName(system, fittedFor))
                .collect(Collectors.joining(", "));
        if (!others.isEmpty()) {
            notes.add("the costs were fitted for " + fittedFor + ", and may not apply to " + others);
        }
        fit.sizeCaveat(scenario)
                .ifPresent(caveat -> notes.add(caveat + ", so the cost of this workload's values is a guess"));
        Integer revision = fit.runtimeRevision();
        if (revision != null && revision != RuntimeRevision.LATEST) {
            notes.add("the costs were fitted in runtime revision " + revision + ", and may not apply to revision "
                    + RuntimeRevision.LATEST + "; calibrate with this scenario");
        }
        List<String> own = FitExpansion.ownPaths(scenario);
        if (!own.isEmpty()) {
            notes.add("the scenario overrides every fit in " + String.join(", ", own));
        }
        if (own.contains(FitExpansion.MESH_DELAY)) {
            notes.add(
                    "rtt or network.topology replaces the fitted delays of members and clients, which include their overhead; omit it to predict the measured network");
        }
        if (!Objects.equals(fit.bandwidth(), scenario.network().bandwidth())) {
            notes.add(bandwidthNote(fit.bandwidth()));
        }
        return notes;
    }

    private static String bandwidthNote(@Nullable Bandwidth fitted) {
        return fitted == null
                ? "the costs were fitted without network.bandwidth and already include transmission, which now counts twice"
                : "the costs were fitted with another bandwidth; to predict the measured network, set network.bandwidth to "
                        + LockstepMapper.json().toTree(fitted);
    }

    /** Returns the reason why the fit does not apply to the value sizes of a scenario, if there is one. */
    public Optional<String> sizeCaveat(Scenario scenario) {
        return Optional.ofNullable(measuredSizes)
                .filter(sizes -> !sizes.covers(scenario.workload()))
                .map(MeasuredSizes::caveat);
    }

    /** Describes the leave-one-out error. */
    public String errorText() {
        if (leaveOneOutError == null) {
            return "unknown: the file has no leave-one-out error";
        }
        return "a factor of " + NumberFormats.fixed(leaveOneOutError, 2) + " in throughput (leave-one-out median)"
                + (worstLeaveOneOutError == null ? "" : ", at worst " + NumberFormats.fixed(worstLeaveOneOutError, 2));
    }

    /** Returns the scenario under each alternative of its fit, by label, without those that its own fields make redundant. */
    public static Map<String, Scenario> alternativesOf(Scenario scenario) {
        Map<String, Scenario> distinct = new LinkedHashMap<>();
        for (Alternative alternative :
                of(scenario).map(FittedCosts::alternatives).orElse(List.of())) {
            Scenario other = FitExpansion.under(alternative, scenario);
            if (!other.equals(scenario) && !distinct.containsValue(other)) {
                distinct.put(alternative.label(), other);
            }
        }
        return distinct;
    }

    /**
     * A fit that matches the measurements as well as the best one.
     *
     * @param label a few words on what it assumes, such as {@code mostly apply}
     */
    public record Alternative(String label, CostModel costs, Disk disk, Topology topology) {}
}
