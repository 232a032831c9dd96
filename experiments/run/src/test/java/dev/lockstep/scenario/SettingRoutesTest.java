package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.network.Topology;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.OperationMix;
import dev.lockstep.workload.Workload;
import dev.lockstep.workload.Workloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The oracle of settings: two of them give one scenario, whether a file, {@code --set}, the builder or {@code vary} applies them. */
class SettingRoutesTest {
    private static final String ERROR = "error";

    private static final List<String> SETTINGS = List.of(
            "nodes=3",
            "nodes=5",
            "nodes=102",
            "nodes=2000",
            "clients=2",
            "clients=5",
            "groups=3",
            "preset=etcd-3.5",
            "preset=etcd-3.4",
            "rtt=20ms",
            "settings.heartbeat-interval=50",
            "protocol=pbft",
            "protocol=gossip",
            "protocol=broadcast",
            "protocol=swim",
            "protocol=rumor",
            "network.loss=0.01",
            "network.congestionControl=NONE",
            "network.congestionControl=CUBIC",
            "network.maxWindow=64KiB",
            "network.slowStartAfterIdle=false",
            "network.ordering=IN_ORDER",
            "network.ordering=DATAGRAM",
            "network.topology.mesh.delay=20ms",
            "network.topology.regions.names=[us-east-1, eu-west-1]",
            "workload.openLoop.rate=1000",
            "workload.openLoop.arrivals=POISSON",
            "workload.openLoop.operations=YCSB_A",
            "workload.openLoop.operations.readShare=0",
            "workload.openLoop.operations.keys.count=50",
            "workload.closedLoop.outstanding=4",
            "workload.renewals.load.openLoop.stop=20s",
            "workload.phases=[{closedLoop: {stop: 2s}}, {openLoop: {start: 2s}}]",
            "workload.phases.1.openLoop.operations.valueSize=1kB",
            "duration=10s",
            "deadline=2s",
            "disk.fsync=5ms",
            "disk.fsync.logNormal.p90=1ms",
            "disk.fsync.uniform={min: 1ms, max: 2ms}",
            "costs.receiveMessage=50us",
            "options.heartbeatInterval=50ms",
            "options.electionTimeoutMin=500ms",
            "options.retryTimeout=1s",
            "options.viewChangeTimeout=1s",
            "options.viewChangeTimeout=auto",
            "options.graftTimeout=500ms",
            "options.elections.preVote=true",
            "checks.linearizability=false",
            "network.latency=10ms",
            "network.roundTrip=30ms",
            "workload.rate=500",
            "workload.valueSize=1KiB",
            "workload.readShare=0.9",
            "faults=[{crash: {node: [0, 1], at: 5s, restartAfter: 1s}}, {pause: {node: 2, at: 8s, lasts: 1s}}]",
            "faults=[{crash: {node: 2, at: 3s, restartAfter: 500ms, every: 20s}}]",
            "faults=[{crash: {node: {count: 0}, at: 3s, restartAfter: 1s}}]",
            "faults=[{rollingRestart: {at: 2s, downtime: 100ms, gap: 400ms}}]",
            "faults.0.crash.restartAfter=2s",
            "faults.0.crash.every=7s",
            "faults.0.crash.node.count=2",
            "faults.1.pause.at=9s");

    /** Faults on a region need a topology, so they are a third setting. */
    private static final String REGIONS = "network.topology.regions.names=[us-east-1, eu-west-1, ap-northeast-1]";

    private record Pair(List<String> first, String second) {
        boolean matches(String firstPattern, String secondPattern) {
            return first.get(0).matches(firstPattern) && second.matches(secondPattern);
        }
    }

    @Test
    void aSampleOfPairsAgreesByEveryRoute() {
        List<Pair> pairs = pairs();
        Collections.shuffle(pairs, new Random(1));

        assertAgree(pairs.subList(0, 16), 6);
    }

    @Test
    void writtenFaultsFollowTheSizeAndDurationAndTheirOwnFieldsByEveryRoute() {
        assertAgree(
                pairs().stream()
                        .filter(pair -> pair.first.stream().anyMatch(setting -> setting.startsWith("faults=")))
                        .filter(pair -> pair.second.matches("nodes=3|duration=.*|faults\\..*"))
                        .toList(),
                22);
    }

    @Test
    @Tag("ci")
    void theWindowTheOrderingAndDerivedTimeoutsAgreeByEveryRoute() {
        String derived = "network.(maxWindow|slowStartAfterIdle|ordering)=.*|options.\\w+Timeout=.*";
        String source = "protocol=.*|preset=etcd-3.5|network.roundTrip=.*|options.electionTimeoutMin=.*";

        assertAgree(
                pairs().stream()
                        .filter(pair -> pair.matches(derived, source) || pair.matches(source, derived))
                        .toList(),
                70);
    }

    @Test
    void aStatedDelayInheritsNothingFromTheDefaultByAnyRoute() {
        String path = "network.topology.mesh.delay.logNormal";
        List<String> settings = List.of(path + ".median=50us", path + ".p90=80us");

        assertThat(List.of(
                        Scenario.fromYaml("protocol: raft\n" + ScenarioTree.changes(settings)),
                        set(Scenario.builder("raft"), settings).build(),
                        ScenarioTree.asWritten(Scenario.builder("raft").build())
                                .with(settings)
                                .bind()))
                .extracting(scenario -> scenario.network().topology())
                .containsOnly(Topology.mesh(
                        DurationDistribution.logNormal(Duration.ofNanos(50_000), Duration.ofNanos(80_000))));
    }

    @ParameterizedTest
    @CsvSource({"rumor, raft", "raft, rumor"})
    void aWorkloadThatJavaBuiltWithoutAMixFollowsTheProtocolLikeThatOfAFile(String from, String to) {
        Map<String, Workload> workloads = new TreeMap<>(Map.of(
                "{openLoop: {rate: 50}}", Workloads.openLoop(50),
                "{closedLoop: {outstanding: 2}}", Workloads.closedLoop(2),
                "{openLoop: {rate: 50, operations: {readShare: 0}}}",
                        Workloads.openLoop(50)
                                .withOperations(OperationMix.defaults().writesOnly()),
                "{phases: [{openLoop: {rate: 50, stop: 2s}}, {openLoop: {rate: 9, start: 2s, operations: {readShare: 0.5}}}]}",
                        Workloads.phases(
                                Workloads.openLoop(50).until(Duration.ofSeconds(2)),
                                Workloads.openLoop(9)
                                        .startingAt(Duration.ofSeconds(2))
                                        .withOperations(OperationMix.defaults()))));
        workloads.forEach((yaml, workload) -> {
            Scenario built = Scenario.builder(from).workload(workload).build();
            Workload expected = Scenario.fromYaml("{protocol: " + to + ", workload: " + yaml + "}")
                    .workload();

            assertThat(built.toBuilder().set("protocol", to).build().workload()).isEqualTo(expected);
            assertThat(ScenarioTree.asWritten(built)
                            .with(List.of("protocol=" + to))
                            .bind()
                            .workload())
                    .isEqualTo(expected);
        });
    }

    @ParameterizedTest
    @CsvSource({"workload.valueSize, 9B, 0.5", "workload.readShare, 0, 0"})
    void theReadShareFollowsTheProtocolUntilItIsSet(String path, String value, double expected) {
        Scenario built = Scenario.builder("rumor")
                .workload(Workloads.openLoop(50))
                .set(path, value)
                .build();

        OpenLoop load =
                (OpenLoop) built.toBuilder().set("protocol", "raft").build().workload();

        assertThat(load.operations().readShare()).isEqualTo(expected);
    }

    @Test
    void theOptionsOfAFullyWrittenScenarioOverrideAPresetByEveryRoute() {
        String yaml = Scenario.builder("raft").build().toYaml();

        assertThat(Scenario.fromYaml(yaml).toBuilder()
                        .set("preset", "etcd-3.5")
                        .build()
                        .options())
                .isEqualTo(Scenario.fromYaml(yaml + "preset: etcd-3.5").options());
    }

    @Test
    @Tag("full")
    void allPairsAgreeByEveryRoute() {
        assertAgree(pairs(), 900);
    }

    @Test
    void oneParameterOfADefaultDistributionKeepsTheOthers() {
        Scenario scenario = Scenario.fromYaml("{protocol: raft, disk: {fsync: {logNormal: {p90: 1ms}}}}");

        assertThat(scenario.disk().fsync())
                .isEqualTo(new DurationDistribution.LogNormal(Duration.ofNanos(500_000), Duration.ofMillis(1)));
    }

    private static List<Pair> pairs() {
        List<Pair> pairs = new ArrayList<>();
        for (String first : SETTINGS) {
            SETTINGS.stream()
                    .filter(second -> !path(second).equals(path(first)))
                    .forEach(second -> pairs.add(new Pair(List.of(first), second)));
        }
        for (String fault : List.of(
                "crash: {region: eu-west-1, at: 5s, restartAfter: 1s}",
                "partition: {groups: [us-east-1, [eu-west-1, ap-northeast-1]], at: 5s, lasts: 1s}")) {
            List<String> first = List.of(REGIONS, "faults=[{" + fault + "}]");
            SETTINGS.forEach(second -> pairs.add(new Pair(first, second)));
        }
        return pairs;
    }

    private static void assertAgree(List<Pair> pairs, int fewestValid) {
        List<String> disagreements = new ArrayList<>();
        int valid = 0;
        for (Pair pair : pairs) {
            String yaml = (pair.first.get(0).startsWith("protocol") ? "" : "protocol: raft\n")
                    + ScenarioTree.changes(pair.first);
            Map<String, String> expected = fields(
                    () -> ScenarioTree.parse(yaml).with(List.of(pair.second)).bind());
            if (expected.containsKey(ERROR)
                    || fields(() -> Scenario.fromYaml(yaml)).containsKey(ERROR)) {
                continue;
            }
            valid++;
            routes(Scenario.fromYaml(yaml), pair).forEach((route, scenario) -> {
                Map<String, String> actual = fields(scenario);
                if (!actual.equals(expected)) {
                    actual.entrySet().removeAll(expected.entrySet());
                    disagreements.add(route + " of " + pair + " has " + actual);
                }
            });
        }
        assertThat(disagreements).as(() -> String.join("\n", disagreements)).isEmpty();
        assertThat(valid).isGreaterThanOrEqualTo(fewestValid);
    }

    private static Map<String, Supplier<Scenario>> routes(Scenario loaded, Pair pair) {
        Supplier<ScenarioBuilder> first = () -> set(Scenario.builder("raft"), pair.first);
        return new TreeMap<>(Map.of(
                "builder", () -> set(first.get(), List.of(pair.second)).build(),
                "toBuilder", () -> set(loaded.toBuilder(), List.of(pair.second)).build(),
                "vary",
                        () -> ScenarioTree.asWritten(loaded)
                                .with(List.of(pair.second))
                                .bind(),
                "build and vary",
                        () -> ScenarioTree.asWritten(first.get().build())
                                .with(List.of(pair.second))
                                .bind()));
    }

    private static ScenarioBuilder set(ScenarioBuilder builder, List<String> settings) {
        settings.forEach(setting -> builder.set(path(setting), setting.substring(setting.indexOf('=') + 1)));
        return builder;
    }

    private static String path(String setting) {
        return setting.substring(0, setting.indexOf('='));
    }

    private static Map<String, String> fields(Supplier<Scenario> scenario) {
        Map<String, String> fields = new TreeMap<>();
        try {
            flatten("", ScenarioTree.of(scenario.get()).toJson(), fields);
            fields.remove(".presetNotes");
        } catch (IllegalArgumentException e) {
            fields.put(ERROR, String.valueOf(e.getMessage()));
        }
        return fields;
    }

    private static void flatten(String path, JsonNode value, Map<String, String> fields) {
        if (value.isObject() && !value.isEmpty()) {
            value.properties().forEach(field -> flatten(path + "." + field.getKey(), field.getValue(), fields));
        } else {
            fields.put(path, value.toString());
        }
    }
}
