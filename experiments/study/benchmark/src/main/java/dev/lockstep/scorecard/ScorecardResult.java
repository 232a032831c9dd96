package dev.lockstep.scorecard;

import java.util.List;
import java.util.stream.Stream;

/**
 * A finished scorecard. Except for the rows measured on real threads, it does not depend on the number of workers.
 *
 * @param columns the results of each protocol, in plan order
 * @param failures the first failure of each scenario in which a check failed
 * @param notes the notes of the plan, and the limitations of the measurements
 */
public record ScorecardResult(
        ScorecardPlan plan,
        List<ProtocolScores> columns,
        List<String> failures,
        List<String> notes,
        String fingerprint) {

    /** The groups of rows. */
    public enum Section {
        PERFORMANCE("Performance and cost"),
        REAL_THREADS("Real threads"),
        SCALING("Scaling"),
        FAULTS("Faults"),
        CONSISTENCY("Consistency");

        private final String heading;

        Section(String heading) {
            this.heading = heading;
        }

        public String heading() {
            return heading;
        }
    }

    /** Returns the rows of a section, or none if the section was not requested. */
    public List<Criterion> criteria(Section section) {
        return switch (section) {
            case PERFORMANCE -> concat(List.of(Criterion.THROUGHPUT), SteadyExperiment.COSTS);
            case REAL_THREADS -> plan.isReal() ? RealExperiment.CRITERIA : List.of();
            case SCALING ->
                CapacityExperiment.SCALING.stream()
                        .flatMap(criterion -> plan.measuredSizes().stream().map(criterion::at))
                        .toList();
            case FAULTS ->
                concat(
                        Stream.of(Disruption.values())
                                .flatMap(disruption -> FaultExperiment.criteria(disruption).stream())
                                .toList(),
                        plan.hasAllRows() ? List.of(Criterion.LOADED_RECOVERY) : List.of());
            case CONSISTENCY -> concat(SteadyExperiment.STALENESS, FaultExperiment.CONSISTENCY);
        };
    }

    /** Returns all rows. */
    public List<Criterion> criteria() {
        return Stream.of(Section.values())
                .flatMap(section -> criteria(section).stream())
                .toList();
    }

    private static List<Criterion> concat(List<Criterion> first, List<Criterion> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
