package dev.lockstep.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.fault.NodeTarget;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KindsTest {
    private static final String SCENARIO = """
            protocol: server
            options:
              kinds:
                worker:
                  nodes: 2
                  mainClass: org.example.versioned.EchoingWorker
                  arguments: ['${id} of ${servers}', '${store.address}']
                  log: {leader: 1 of 2}
                store:
                  nodes: 3
                  mainClass: org.example.toyserver.ToyServer
                  arguments: [toy.cfg, '${id}']
                  files: {toy.cfg: 'server=${each.host}'}
                  address: $[${each.host}:7000]
                  log: {leader: leading}
            duration: 1s
            """;

    private static final List<String> CLIENT = List.of(
            "clients=1",
            "options.client={className: org.example.toyserver.ToyClient, settings: {port: 7000}, timeout: 300ms}",
            "options.finalReads=1s",
            "workload={closedLoop: {start: 200ms, thinkTime: 100ms}}");

    private static Scenario scenario(String... assignments) {
        return ScenarioTree.parse(SCENARIO).with(List.of(assignments)).bind();
    }

    private static List<String> linesOfWorkers(Scenario scenario) {
        return LoggedRun.of(scenario).lines().stream()
                .filter(line -> line.startsWith("worker"))
                .toList();
    }

    @Test
    void eachKindHasItsOwnMainClassHostNamesAndPlaceholders() {
        assertThat(linesOfWorkers(scenario()))
                .containsExactly(
                        "worker-0 0 of 2 store-0:7000,store-1:7000,store-2:7000",
                        "worker-1 1 of 2 store-0:7000,store-1:7000,store-2:7000");
    }

    @Test
    void theKindsDetermineTheSizeAndTheServiceHasTheFirstIds() {
        Scenario scenario = scenario();

        assertThat(scenario.clients()).isZero();
        assertThat(scenario.cluster().kinds().nodeNames())
                .containsExactly("store-0", "store-1", "store-2", "worker-0", "worker-1");
        assertThat(scenario("options.service=worker").cluster().nameOf(0)).isEqualTo("worker-0");
        assertThat(scenario("groups=2").cluster().nameOf(9)).isEqualTo("worker-1 of group 1");
        assertThat(ScenarioTree.of(scenario)
                        .with(List.of("options.kinds.worker.nodes=4"))
                        .bind()
                        .nodes())
                .isEqualTo(7);
    }

    @Test
    void theOrderOfTheKindsSurvivesStorage() {
        Scenario scenario = scenario("options.kinds.audit={mainClass: Audit}");

        assertThat(Scenario.fromYaml(scenario.toYaml()).cluster().kinds().names())
                .containsExactly("store", "worker", "audit");
    }

    @Test
    void onlyTheServiceVotesAndIsRead() {
        Scenario scenario = ScenarioTree.parse(SCENARIO).with(CLIENT).bind();

        assertThat(scenario.deployment().quorum()).isEqualTo(2);
        assertThat(scenario.deployment().newQuorum().toleratedCrashes()).isEqualTo(1);
        assertThat(Runner.run(scenario, 1).checks())
                .filteredOn(check -> check.name().equals("final-reads"))
                .singleElement()
                .matches(check -> check.status() == CheckStatus.PASSED);
    }

    @Test
    void aRunWithoutClientsOrInvariantsHasCheckedNothing() {
        assertThat(Runner.run(scenario(), 1).status()).isEqualTo(CheckStatus.NOT_RUN);
    }

    @ParameterizedTest
    @CsvSource({"worker, 3 4", "worker-1, 4", "store leader, leader", "any worker, any worker"})
    void faultsNameKindsAndTheirNodes(String target, String expected) {
        Scenario scenario = scenario("faults=[{pause: {node: " + target + ", at: 100ms}}]");

        assertThat(scenario.faults().faults().stream()
                        .flatMap(fault -> fault.targets().stream())
                        .map(NodeTarget::toString))
                .satisfies(targets -> assertThat(String.join(" ", targets)).isEqualTo(expected));
    }

    @ParameterizedTest
    @CsvSource({"any worker, worker-[01]", "worker leader, worker-1"})
    void aRoleSelectsOneNodeOfItsKind(String role, String restarted) {
        List<String> lines = linesOfWorkers(scenario("faults=[{kill: {node: " + role + ", at: 500ms, lasts: 100ms}}]"));

        assertThat(lines).hasSize(3);
        assertThat(lines.get(2)).matches(restarted + " .*");
    }

    @Test
    void anOverrideChangesTheOptionsOfAKind() {
        Scenario scenario = scenario("overrides=[{nodes: [worker-1], options: {arguments: ['${store.nodes}']}}]");

        assertThat(linesOfWorkers(scenario).get(1)).isEqualTo("worker-1 3");
    }

    @Test
    void aForbiddenLineOfOneKindIsAllowedInAnother() {
        assertThat(Runner.run(scenario("options.kinds.store.log.forbidden=[of 2]"), 1)
                        .status())
                .isEqualTo(CheckStatus.PASSED);
        assertThat(Runner.run(scenario("options.kinds.worker.log.forbidden=[of 2]"), 1)
                        .status())
                .isEqualTo(CheckStatus.FAILED);
    }

    @Test
    void anIncludedFileSuppliesWhatTheKindDoesNotSet(@TempDir Path directory) throws IOException {
        Path services =
                Files.createDirectories(directory.resolve("services/lib")).getParent();
        Files.writeString(
                services.resolve("db.yaml"), "{nodes: 5, jars: [lib], mainClass: Db, variables: {a: 1, b: 2}}");

        Scenario scenario = ScenarioTree.parse(SCENARIO)
                .readFrom(directory.resolve("s.yaml"))
                .with(List.of("options.kinds.db={include: services/db.yaml, nodes: 1, variables: {b: 3}}"))
                .bind();

        ServerOptions db = new Kinds((ServerOptions) scenario.options()).optionsOf(5);
        assertThat(scenario.nodes()).isEqualTo(6);
        assertThat(db.jars()).containsExactly(services.resolve("lib").toString());
        assertThat(db.variables()).hasToString("{a=1, b=3}");
    }

    @ParameterizedTest
    @CsvSource({"zookeeper, service-0:2181", "kafka, service-0:9092"})
    void aShippedServiceHasAnAddress(String name, String address) {
        Scenario scenario = scenario("options.kinds.service={include: " + name + ", nodes: 1}");

        assertThat(Placeholders.of((ServerOptions) scenario.options(), 3, 6).expand("test", "${service.address}"))
                .isEqualTo(address);
        assertThat(scenario.notes()).isEmpty();
    }

    @Test
    void aCommonVariableThatAKindHidesGetsANote() {
        assertThat(scenario("options.kinds.zk={include: zookeeper}", "options.variables.version=3.8.6")
                        .notes())
                .anyMatch(note -> note.endsWith("set options.kinds.zk.variables.version"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            faults=[{pause: {node: wroker, at: 0s}}]                       | did you mean worker?
            faults=[{pause: {node: worker-2, at: 0s}}]                     | node=worker-2 must be
            overrides=[{nodes: [wroker], options: {mainClass: A}}]         | did you mean worker?
            options.kinds.wroker.nodes=3                                   | did you mean worker?
            options.service=stor                                           | did you mean store?
            options.kinds.zk.include=zookeper                              | did you mean zookeeper?
            options.kinds.zk.include=missing.yaml                          | options.kinds.zk.include=missing.yaml
            options.kinds.worker.arguments=["${stor.address}"]             | did you mean ${store.address}?
            options.kinds.worker.mainclas=A                                | did you mean mainClass?
            options.kinds.worker.nodes=0                                   | nodes=0 must be at least 1
            options.kinds.worker.nodes=2147483647                          | kinds.worker.nodes=2147483647 must be smaller
            groups=2000000000                                              | groups=2000000000 must be between
            options.kinds.leader={mainClass: A}                            | kinds.leader must be a name
            options.kinds.worker-1={mainClass: A}                          | kinds.worker-1 must be a name
            nodes=3                                                        | omit the field nodes
            options.quorum=4                                               | quorum=4 must be at most
            """)
    void badInputNamesItsCause(String assignment, String message) {
        assertThatThrownBy(() -> scenario(assignment)).hasMessageContaining(message);
    }

    @Test
    void aKindThatCannotFitTheHeapIsRejectedBeforeItsNodesStart() {
        assertThatThrownBy(() -> Runner.prepare(scenario("options.kinds.worker.nodes=49000"), 1))
                .hasMessageContaining("options.kinds.worker.nodes=49000 needs at least");
    }
}
