package dev.lockstep.cli.shared;

import static dev.lockstep.manual.GeneratedFile.assertIsCurrent;
import static dev.lockstep.manual.GeneratedFile.assertPageIsCurrent;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.shared.Javadocs.Check;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.syntax.SchemaGenerator;
import dev.lockstep.store.CommandForm;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the resources of {@code help} and {@code schema}, and the manual's tables, with the Javadoc. */
class GeneratedTablesTest {

    private static final Javadocs JAVADOCS = new Javadocs();
    private static final List<Check> CHECKS = JAVADOCS.checks();

    /** The texts that the schema has used. */
    private static final SortedMap<String, String> USED = new TreeMap<>();

    private static final FieldTables TABLES =
            new FieldTables(SchemaGenerator.create(name -> USED.computeIfAbsent(name, JAVADOCS::describe)));

    @Test
    void everyFieldOptionAndConstantHasADescription() {
        Stream<String> builtIn = Protocols.all().stream()
                .filter(protocol -> CommandForm.isBuiltIn(protocol.getClass()))
                .map(protocol -> protocol.name());

        assertThat(Stream.concat(Stream.of(""), builtIn)
                        .flatMap(protocol -> TABLES.rowsOf(protocol).stream())
                        .filter(field -> field.description().isEmpty()
                                || field.description().stream().anyMatch(line -> line.endsWith("`: null")))
                        .map(field -> field.name() + " (" + field.kind() + ")"))
                .as("fields without a @param, or with an enum constant without Javadoc")
                .isEmpty();
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "pbft", "gossip", "rumor", "swim", "broadcast", "gossipsub"})
    void everyCheckOfARunHasADescription(String protocol) {
        Scenario scenario = Scenario.fromYaml(
                "{protocol: " + protocol + ", nodes: 4, duration: 1100ms, checks: {synchronousHop: 10ms}}");

        assertThat(Runner.run(scenario, 1).checks())
                .extracting(CheckResult::name)
                .isSubsetOf(CHECKS.stream().map(Check::name).toList());
    }

    @Test
    void theResourcesAreCurrent() {
        assertIsCurrent(
                "experiments/run/src/main/resources/dev/lockstep/scenario/syntax/javadoc.json",
                USED.entrySet().stream()
                        .map(entry -> json(entry.getKey()) + ": " + json(entry.getValue()))
                        .collect(joining(",\n", "{\n", "\n}\n")));
        assertIsCurrent(
                "experiments/tools/cli/src/main/resources/dev/lockstep/cli/shared/checks.json",
                CHECKS.stream().map(GeneratedTablesTest::json).collect(joining(",\n", "[\n", "\n]\n")));
    }

    private static String json(Object value) {
        return LockstepMapper.json().toTree(value).toString();
    }

    @Test
    void thePagesOfFieldsAreCurrent() {
        Set<String> own = Set.of("faults", "network", "workload");
        assertPageIsCurrent(
                "scenario-fields",
                "Scenario fields",
                "These are the fields of a [scenario](scenarios.md). Those of the [network](network-fields.md), the [workload](workload-fields.md) and the\n"
                        + "[faults](fault-fields.md) have their own pages. Most durations that can vary also take a [distribution](values.md#distributions).\n"
                        + "A field without a default is `null`, or only groups the fields below it.\n\n"
                        + TABLES.outermost() + TABLES.sections(name -> !own.contains(name)));
        assertPageIsCurrent(
                "network-fields",
                "Network fields",
                "[Network](network.md) explains the model. Delays also take a [distribution](values.md#distributions).\n"
                        + TABLES.sections("network"::equals));
        assertPageIsCurrent(
                "workload-fields",
                "Workload fields",
                "[Scenarios](scenarios.md#workloads) explains the kinds of workload.\n"
                        + TABLES.sections("workload"::equals));
        assertPageIsCurrent(
                "fault-fields",
                "Fault fields",
                "[Faults](faults.md) explains how to select nodes, and how faults combine. `lockstep list faults` shows which common fields each fault takes.\n"
                        + TABLES.faults());
    }

    @Test
    void thePagesOfOptionsAreCurrent() {
        assertPageIsCurrent(
                "raft-options",
                "Raft options",
                "Set these under `options` of [`protocol: raft`](raft.md). Section numbers refer to the paper or the dissertation. The source of\n"
                        + "`RaftOptions` gives the reason for each default.\n\n"
                        + TABLES.options("raft") + TABLES.actions("Administrative actions", "raft"));
        assertPageIsCurrent(
                "pbft-options",
                "PBFT options",
                "Set these under `options` of [`protocol: pbft`](pbft.md).\n\n" + TABLES.options("pbft"));
        assertPageIsCurrent(
                "gossip-options",
                "Gossip options",
                "Set these under `options` of a [gossip protocol](gossip.md). `gossip` has the options of `anti-entropy`.\n"
                        + Stream.of("rumor", "anti-entropy", "swim", "broadcast", "gossipsub")
                                .map(protocol -> "\n## `" + protocol + "`\n\n" + TABLES.options(protocol)
                                        + TABLES.actions("Actions of `" + protocol + "`", protocol))
                                .collect(joining()));
        assertPageIsCurrent(
                "server-options",
                "Server options",
                "Set these under `options` of [`protocol: server`](whole-servers.md). A path into `kinds` includes the name of a kind, as in\n"
                        + "`kinds.worker.nodes`.\n\n" + TABLES.options("server"));
    }

    @Test
    void thePageOfChecksIsCurrent() {
        List<Map.Entry<String, String>> sections = List.of(
                Map.entry("check", "Every protocol"),
                Map.entry("rule of .*", "Rules of the liveness checks"),
                Map.entry("check of raft", "Raft"),
                Map.entry("check of pbft", "PBFT"),
                Map.entry("check of gossip", "Several gossip protocols"),
                Map.entry("check of rumor", "Rumor mongering"),
                Map.entry("check of anti-entropy", "Anti-entropy"),
                Map.entry("check of swim", "SWIM"),
                Map.entry("check of broadcast", "Broadcast and Gossipsub"),
                Map.entry("check of replication", "Replicated logs"),
                Map.entry("check of bft", "BFT protocols"),
                Map.entry("check of server", "Whole servers"));
        StringBuilder page = new StringBuilder(
                "A verdict or a violation names one of these. [Checking](checking.md) says when each runs.\n");
        sections.forEach(section -> page.append(
                        "\n## " + section.getValue() + "\n\n| name | description |\n|---|---|\n")
                .append(CHECKS.stream()
                        .filter(check -> check.kind().matches(section.getKey()))
                        .map(check -> "| `" + check.name() + "` | " + check.description() + " |\n")
                        .collect(joining())));

        assertThat(CHECKS)
                .allMatch(check ->
                        sections.stream().anyMatch(section -> check.kind().matches(section.getKey())));
        assertPageIsCurrent("check-list", "List of checks", page.toString());
    }
}
