package dev.lockstep.store.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.FaultWindow.NoEffect;
import java.util.List;

/**
 * Gives types to the facts that earlier releases stored only as sentences. The sentences are copied here, because they are part of
 * those files, whatever later releases print.
 */
@Internal
public final class StoredVerdicts {

    private static final String EXPECTATIONS = "expectations";
    private static final String KIND = "kind";
    private static final String REASON = "reason";
    private static final String KNOWN_FAILURE = "known failure ";

    private static final List<String> NOT_ENABLED = List.of(
            "checks.invariants is false",
            "checks.linearizability is false",
            "the protocol does not claim it",
            "there are no clients",
            "checks.watchdog is not set",
            "checks.recovery is not set",
            "checks.synchronousHop is not set",
            "an application declares none",
            "options.finalReads is 0s",
            "options.log.forbidden is empty");

    private StoredVerdicts() {}

    /** Completes the result of a simulated or real run, unless it is of a release that stored the types. */
    public static void typeResult(JsonNode result, JsonNode scenario) {
        if (!(result instanceof ObjectNode fields) || fields.has(EXPECTATIONS)) {
            return;
        }
        JsonNode watchdog = scenario.at("/checks/watchdog");
        fields.putObject(EXPECTATIONS)
                .put("waivesUndecided", waivesUndecided(scenario))
                .put("requiresProgress", watchdog.asText().matches("\\d.*"));
        typeChecks(fields.path("checks"));
        for (JsonNode fault : fields.path("faults")) {
            if (fault.get("noEffect") instanceof ObjectNode why) {
                why.put(KIND, kindOfFault(why.path(REASON).asText()).name());
            }
        }
    }

    /** Returns whether a stored scenario has {@code checks.undecided: REPORT}. */
    public static boolean waivesUndecided(JsonNode scenario) {
        return scenario.at("/checks/undecided").asText().equalsIgnoreCase("REPORT");
    }

    /** Completes a list of the outcomes of checks, or of their totals. */
    static void typeChecks(JsonNode checks) {
        for (JsonNode check : checks) {
            if (check instanceof ObjectNode fields && !fields.has(KIND)) {
                fields.put(
                        KIND,
                        kindOf(check.path("name").asText(), check.path(REASON).asText())
                                .name());
            }
        }
    }

    public static CheckResult.Kind kindOf(String check, String reason) {
        if (check.startsWith(KNOWN_FAILURE)) {
            return check.contains(" switched off ") ? CheckResult.Kind.SWITCHED_OFF : CheckResult.Kind.KNOWN_FAILURE;
        } else if (reason.startsWith(KNOWN_FAILURE)) {
            return CheckResult.Kind.AFTER_KNOWN_FAILURE;
        }
        return NOT_ENABLED.contains(reason) ? CheckResult.Kind.NOT_ENABLED : CheckResult.Kind.CHECK;
    }

    public static NoEffect.Kind kindOfFault(String reason) {
        if (reason.startsWith("it never began, because ")) {
            return NoEffect.Kind.ROLE_VACANT;
        } else if (reason.startsWith("it never fired: ") || reason.startsWith("it fired, but a heal or the end")) {
            return NoEffect.Kind.NOT_TRIGGERED;
        }
        return reason.startsWith("the run ended before it") ? NoEffect.Kind.NOT_REACHED : NoEffect.Kind.HARMLESS;
    }
}
