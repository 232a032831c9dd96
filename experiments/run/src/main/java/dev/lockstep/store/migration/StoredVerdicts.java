package dev.lockstep.store.migration;

import dev.lockstep.data.Default;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.Expectations;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.FaultWindow.NoEffect;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.Verdict;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives types to the facts that earlier releases stored only as sentences. The sentences are copied here, because they are part of
 * those files, whatever later releases print.
 */
@Internal
public final class StoredVerdicts {

    private static final String EXPECTATIONS = "expectations";

    /** The fields of a result on which its verdict depends. */
    private static final List<String> FACTS = List.of(EXPECTATIONS, "checks", "faults", "stopped");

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
    public static void typeResult(JsonNode result, Expectations expected) {
        if (!(result instanceof ObjectNode fields) || fields.has(EXPECTATIONS)) {
            return;
        }
        fields.set(EXPECTATIONS, LockstepMapper.json().toTree(expected));
        typeChecks(fields.path("checks"));
        for (JsonNode fault : fields.path("faults")) {
            if (fault.get("noEffect") instanceof ObjectNode why) {
                why.put(KIND, kindOfFault(JsonNodes.text(why.path(REASON))).name());
            }
        }
    }

    /** Returns the expectations of a stored scenario, whose protocol may not be loaded. */
    public static Expectations expectations(JsonNode scenario) {
        return new Expectations(
                JsonNodes.text(scenario.at("/checks/undecided")).equalsIgnoreCase("REPORT"),
                JsonNodes.text(scenario.at("/checks/watchdog")).matches("\\d.*"));
    }

    /**
     * Returns the verdict of a stored result without binding its metrics and actions. It is empty if the release stored no
     * outcomes of checks.
     *
     * @param expected those of the scenario, for a result that lacks them
     */
    public static Optional<Verdict> verdict(JsonNode result, Expectations expected) {
        if (result.path("checks").isEmpty()) {
            return Optional.empty();
        }
        ObjectNode fields = JsonNodeFactory.instance.objectNode();
        FACTS.stream()
                .filter(result::hasNonNull)
                .forEach(name -> fields.set(name, result.get(name).deepCopy()));
        typeResult(fields, expected);
        Facts facts = LockstepMapper.json().bind(fields, Facts.class);
        return Optional.of(Judge.ofRun(facts.expectations(), facts.checks(), facts.faults(), facts.stopped()));
    }

    /** The part of a result on which its verdict depends. */
    record Facts(
            Expectations expectations,
            List<CheckResult> checks,
            @Default("[]") List<FaultWindow> faults,
            @Default("TIME_LIMIT") String stopped) {}

    /** Completes a list of the outcomes of checks, or of their totals. */
    static void typeChecks(JsonNode checks) {
        for (JsonNode check : checks) {
            if (check instanceof ObjectNode fields && !fields.has(KIND)) {
                fields.put(
                        KIND,
                        kindOf(JsonNodes.text(check.path("name")), JsonNodes.text(check.path(REASON)))
                                .name());
            }
        }
    }

    private static CheckResult.Kind kindOf(String check, String reason) {
        if (check.startsWith(KNOWN_FAILURE)) {
            return check.contains(" switched off ") ? CheckResult.Kind.SWITCHED_OFF : CheckResult.Kind.KNOWN_FAILURE;
        } else if (reason.startsWith(KNOWN_FAILURE)) {
            return CheckResult.Kind.AFTER_KNOWN_FAILURE;
        }
        return NOT_ENABLED.contains(reason) ? CheckResult.Kind.NOT_ENABLED : CheckResult.Kind.CHECK;
    }

    private static NoEffect.Kind kindOfFault(String reason) {
        if (reason.startsWith("it never began, because ")) {
            return NoEffect.Kind.ROLE_VACANT;
        } else if (reason.startsWith("it never fired: ") || reason.startsWith("it fired, but a heal or the end")) {
            return NoEffect.Kind.NOT_TRIGGERED;
        }
        return reason.startsWith("the run ended before it") ? NoEffect.Kind.NOT_REACHED : NoEffect.Kind.HARMLESS;
    }
}
