package dev.lockstep.history;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.recording.RunOrigin;
import dev.lockstep.scenario.Expectations;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.store.migration.MissingCollections;
import dev.lockstep.store.migration.StoredVerdicts;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Everything that the run database stores about one run.
 *
 * @param run the run and its metrics
 * @param scenario the full scenario
 * @param result the result, in the format of the version that wrote it
 * @param verdict that of its checks
 * @param origin what it takes to repeat the run, or null if an earlier release recorded it
 */
@Internal
public record StoredRunResult(
        RunRow run,
        JsonNode scenario,
        JsonNode result,
        Verdict verdict,
        RunThresholds thresholds,
        @Nullable RunOrigin origin) {

    /** Returns whether it ran in virtual time. */
    public boolean isSimulated() {
        return run.clock().equals("virtual");
    }

    /**
     * Binds the scenario. That omits the revision, with which it would note that it runs in the current one.
     *
     * @throws IllegalArgumentException if this JVM cannot, as when it lacks the protocol
     */
    public Scenario boundScenario() {
        return ScenarioTree.ofStored(scenario)
                .with(List.of(ScenarioTree.REVISION + "=null"))
                .bind();
    }

    /** Binds the result. Missing collections, which an older version lacked or the database omitted for size, become empty. */
    public <R extends Record> R boundResult(Class<R> type, Scenario bound) {
        ObjectNode whole = result.deepCopy().asObject();
        MissingCollections.addTo(whole, type);
        StoredVerdicts.typeResult(whole, Expectations.of(bound.checks()));
        Class<?> actions = Protocols.named(bound.protocol()).actions();
        return LockstepMapper.json().bind(whole, type, AdministrativeAction.class, actions);
    }
}
