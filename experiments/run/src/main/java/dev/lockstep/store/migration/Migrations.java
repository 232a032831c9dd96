package dev.lockstep.store.migration;

import static dev.lockstep.store.migration.Migration.ofEveryVersion;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The steps of each format, in order. A version that only added optional fields needs none. */
@Internal
public final class Migrations {
    private static final String SCENARIO = "scenario";

    /** The steps of {@code lockstep-run}. */
    public static final List<Migration> RUN = List.of(
            ofEveryVersion(StoredRevision::stateInRun),
            ofEveryVersion(Migrations::fillInScenario),
            ofEveryVersion(file ->
                    StoredVerdicts.typeResult(file.path("result"), StoredVerdicts.expectations(file.path(SCENARIO)))));

    /** The steps of {@code lockstep-capsule}. The check that version 1 lacks takes a run: see {@link UnrecordedCheck}. */
    public static final List<Migration> CAPSULE = List.of(
            new Migration(2, Migrations::flattenDetails),
            ofEveryVersion(StoredRevision::stateInRun),
            ofEveryVersion(Migrations::fillInScenario));

    /** The steps of {@code lockstep-baseline}. */
    public static final List<Migration> BASELINE =
            List.of(ofEveryVersion(StoredRevision::stateInBaseline), ofEveryVersion(Migrations::fillInCases));

    /** The steps of {@code lockstep-hunt}. */
    public static final List<Migration> EXPLORATION = List.of(
            // a hash of the subject, which no other release can compute
            new Migration(3, file -> file.remove("hunted")),
            new Migration(4, Migrations::countNoKnownRuns),
            ofEveryVersion(file -> StoredVerdicts.typeChecks(file.at("/checks/checks"))),
            ofEveryVersion(StoredRevision::stateInExploration),
            ofEveryVersion(file -> fillInScenario(file.path("subject"))));

    private Migrations() {}

    /**
     * Returns the steps of {@code lockstep-sweep}.
     *
     * @param columns reads the header of the sweep's {@code runs.csv}, which is empty if there is none
     */
    public static List<Migration> ofSweep(Supplier<List<String>> columns) {
        return List.of(
                ofEveryVersion(file -> StoredRevision.stateInSweep(file, columns)),
                new Migration(2, StoredRevision::stateSelected),
                ofEveryVersion(file -> OmittedFields.fillInWritten(file.path(SCENARIO), revisionOf(file))));
    }

    /** The totals of the checks do not show which undecided runs had only a known failure, so all of them count as open. */
    private static void countNoKnownRuns(ObjectNode exploration) {
        if (exploration.get("checks") instanceof ObjectNode checks) {
            checks.put("knownOnly", 0);
        }
    }

    /** A capsule within the {@code ahead.jsonl} of a sweep had {@code check} and {@code rate} one level down. */
    private static void flattenDetails(ObjectNode capsule) {
        if (capsule.remove("details") instanceof ObjectNode details) {
            capsule.setAll(details);
        }
    }

    private static void fillInScenario(JsonNode parent) {
        OmittedFields.fillInResolved(parent.path(SCENARIO), revisionOf(parent.path(SCENARIO)));
    }

    /** The scenario as {@code written} is left alone, because a comparison runs it with the current defaults. */
    private static void fillInCases(ObjectNode baseline) {
        for (JsonNode one : baseline.path("cases")) {
            JsonNode scenario = one.path(SCENARIO);
            OmittedFields.fillInResolved(
                    scenario, scenario.path(ScenarioTree.REVISION).asInt(revisionOf(baseline)));
        }
    }

    private static int revisionOf(JsonNode fields) {
        return fields.path(ScenarioTree.REVISION).asInt(0);
    }
}
