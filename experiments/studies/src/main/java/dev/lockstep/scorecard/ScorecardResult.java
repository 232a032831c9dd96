package dev.lockstep.scorecard;

import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.NoteCounts;
import dev.lockstep.scenario.Violation;
import dev.lockstep.store.Capsule;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A finished scorecard. Except for the rows measured on real threads, it does not depend on the number of workers.
 *
 * @param columns the results of each protocol, in plan order
 * @param checks the check outcomes of all runs whose faults the protocol claims to tolerate
 * @param failures the first failure of each scenario in which a check failed
 * @param notes the notes of the plan, and the limitations of the measurements
 * @param runNotes the notes of the runs, by protocol
 */
public record ScorecardResult(
        ScorecardPlan plan,
        List<ProtocolScores> columns,
        CheckSummary checks,
        List<Failure> failures,
        List<String> notes,
        NoteCounts runNotes,
        String fingerprint) {

    /** A failed check; {@code capsule} is null on real threads. */
    public record Failure(
            String protocol,
            String scenario,
            long seed,
            Violation violation,
            @Nullable Capsule capsule) {

        public String text() {
            return scenario + ", seed " + seed + ": " + violation.text();
        }
    }

    /** Returns whether no check failed. */
    public boolean held() {
        return failures.isEmpty();
    }

    /** Writes the capsule of each failure, and returns the files. */
    public List<Path> writeCapsules(Path directory) {
        return failures.stream()
                .flatMap(failure -> Stream.ofNullable(failure.capsule()))
                .map(capsule -> capsule.write(directory))
                .toList();
    }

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
                        .flatMap(criterion -> plan.sizes().stream().map(criterion::at))
                        .toList();
            case FAULTS ->
                concat(
                        Stream.of(Disruption.values())
                                .flatMap(disruption -> FaultExperiment.criteria(disruption).stream())
                                .toList(),
                        List.of(Criterion.LOADED_RECOVERY));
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
