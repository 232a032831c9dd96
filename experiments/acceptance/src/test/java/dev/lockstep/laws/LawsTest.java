package dev.lockstep.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.explore.hunt.StartingPoint;
import dev.lockstep.laws.LawScenarios.Bottleneck;
import dev.lockstep.laws.MetricLaws.Law;
import dev.lockstep.laws.ObservedRun.Event;
import dev.lockstep.laws.ObservedRun.Transit;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.ReplicaProgress;
import dev.lockstep.sampling.SampleSize;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.stored.EveryFieldScenarios;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the laws that every run obeys, whatever its verdict, on generated scenarios. */
@Tag("slow")
class LawsTest {

    private final List<String> violations = new ArrayList<>();
    private final Set<Law> applied = new HashSet<>();
    private final Set<Law> known = new LinkedHashSet<>();

    @AfterEach
    void noLawWasViolated() {
        assertThat(violations)
                .withFailMessage(() -> String.join("\n", violations))
                .isEmpty();
    }

    @Test
    void generatedScenariosObeyTheLaws(@TempDir Path directory) throws IOException {
        checkEveryField(directory);
        checkExplored();

        if (isFullSample()) {
            assertThat(applied).as("the laws whose operands some run had").containsAll(known);
        }
    }

    private void checkEveryField(Path directory) throws IOException {
        EveryFieldScenarios scenarios = new EveryFieldScenarios(directory);
        for (String template : EveryFieldScenarios.templates()) {
            check(template, scenarios.scenario(template, EveryFieldScenarios.UNVARIED), 1);
            for (long seed : seeds(0, 3)) {
                check("varied " + template, scenarios.scenario(template, seed), seed);
            }
        }
    }

    private void checkExplored() {
        for (String protocol : LawScenarios.EXPLORED) {
            Scenario base = StartingPoint.of(protocol);
            for (long seed : seeds(3, 150)) {
                check("short " + protocol, LawScenarios.shortRun(base, seed), seed);
            }
            for (long seed : seeds(0, 30)) {
                check("swarm " + protocol, LawScenarios.swarm(base, seed), seed);
            }
        }
        check(
                "drained broadcast",
                Scenario.fromYaml(
                        "{protocol: broadcast, nodes: 20, options: {dissemination: RUMOR, fanOut: 2}, workload: {openLoop: {rate: 5, start: 7s, stop: 9s}}, duration: 12s}"),
                1);
        check(
                "sparse load",
                Scenario.fromYaml(
                        "{protocol: raft, workload: {openLoop: {rate: 0.15, arrivals: CONSTANT}}, duration: 30s}"),
                1);
        Scenario groups = LawScenarios.yaml("protocol: raft, nodes: 9, groups: 3, clients: 3, machines: {count: 4}");
        for (long seed : seeds(2, 100)) {
            check("short groups", LawScenarios.shortRun(groups, seed), seed);
        }
    }

    /** The utilization law: the work that the successful operations needed was done within the time that resources were busy. */
    @Test
    void anExhaustedResourceLimitsThroughput() {
        for (Bottleneck bottleneck : Bottleneck.values()) {
            for (long seed : seeds(2, 10)) {
                Scenario scenario = LawScenarios.saturated(bottleneck, seed);
                ObservedRun run = check(bottleneck.name(), scenario, seed);
                Quantities values = new Quantities(run);
                // each machine has a replica of every group, and a write needs two of the three
                double demandNanos = switch (bottleneck) {
                    case NIC -> run.wireNanos(new Transit(0, 0, 0, 1, LawScenarios.VALUE_BYTES)) / 3;
                    case REGION_LINK ->
                        LawScenarios.VALUE_BYTES
                                * 8e9
                                / scenario.network()
                                        .topology()
                                        .limitedLinks()
                                        .get(0)
                                        .rate()
                                        .bitsPerSecond()
                                / 6;
                    case DISK -> LawScenarios.VALUE_BYTES * scenario.disk().writeByteNanos() * 2 / 3;
                    case CPU -> scenario.costs().apply().toNanos() / values.applyAsDouble("$cores") * 2 / 3;
                };
                double utilization = values.applyAsDouble(
                        switch (bottleneck) {
                            case NIC -> "networkCardMaxShare";
                            case REGION_LINK -> "regionLinkMaxShare";
                            case DISK -> "diskMaxShare";
                            case CPU -> "cpuMaxShare";
                        });

                assertThat(values.applyAsDouble("operationsPerSecond") * demandNanos / 1e9)
                        .as("%s, seed %d", bottleneck, seed)
                        .isPositive()
                        .isLessThanOrEqualTo(utilization);
                assertThat(utilization).as("%s, seed %d", bottleneck, seed).isGreaterThan(0.4);
            }
        }
    }

    @Test
    void noSenderExceedsTheBandwidthOfAFault() {
        for (String network : List.of(
                "loss: 0.02",
                "ordering: DATAGRAM",
                "congestionControl: CUBIC, loss: 0.02",
                "bandwidth: {rate: 1Mbps}")) {
            for (long seed : seeds(2, 10)) {
                Scenario scenario = LawScenarios.lightlyLoaded(
                        "crash: {node: 1, at: 7s, lasts: 1s}, degrade: {at: 5s, lasts: 5s, bandwidth: 40kbps", seed);
                check(
                        network,
                        ScenarioTree.of(scenario)
                                .with(List.of("network={" + network + "}"))
                                .bind(),
                        seed);
            }
        }
    }

    @Test
    void aFaultStopsSlowingWorkWhenItEnds() {
        for (long seed : seeds(2, 12)) {
            for (String fault : LawScenarios.slowdowns(seed)) {
                ObservedRun run = checkSlowedForTwoSeconds(fault + ", at: 5s, lasts: 2s", seed);

                assertThat(run.events(ReplicaProgress.class)
                                .filter(event -> event.nanos() > 20e9)
                                .map(Event::node)
                                .distinct())
                        .as("the replicas that work after %s, seed %d", fault, seed)
                        .hasSize(run.scenario.nodes());
                assertThat(run.result.slowestOperations())
                        .as("%s, seed %d", fault, seed)
                        .allMatch(slow ->
                                slow.latencyMillis() < 500 || slow.atSeconds() + slow.latencyMillis() / 1e3 < 15);
            }
        }
    }

    @Test
    void workAfterTheEndOfTheRunIsNotUtilization() {
        for (long seed : seeds(2, 12)) {
            for (String fault : LawScenarios.slowdowns(seed)) {
                checkSlowedForTwoSeconds(fault + ", at: 23s, lasts: 1h", seed);
            }
        }
    }

    private ObservedRun checkSlowedForTwoSeconds(String fault, long seed) {
        ObservedRun run = check(fault, LawScenarios.lightlyLoaded(fault, seed), seed);
        // the fault accounts for 8 % of the run
        assertThat(run.result.nodes())
                .as("%s, seed %d", fault, seed)
                .allMatch(node -> Math.max(node.cpu(), node.disk()) < 0.15);
        return run;
    }

    private ObservedRun check(String name, Scenario scenario, long seed) {
        ObservedRun run = new ObservedRun(scenario, seed);
        Quantities values = new Quantities(run);
        List<String> found = new ArrayList<>(RunLaws.violations(run));
        List<Law> laws = new MetricLaws(scenario.protocol()).all();
        known.addAll(laws);
        Stream.concat(laws.stream(), MetricRegistry.of(scenario).all().stream().flatMap(MetricLaws::ofUnit))
                .filter(law -> law.appliesTo(values))
                .forEach(law -> {
                    applied.add(law);
                    law.violation(values).ifPresent(found::add);
                });
        found.forEach(violation -> violations.add(name + ", seed " + seed + " | " + violation));
        return run;
    }

    static boolean isFullSample() {
        return SampleSize.either(0, 1) == 1;
    }

    static long[] seeds(int reduced, int full) {
        return LongStream.range(0, SampleSize.either(reduced, full))
                .map(i -> SampleSize.firstSeed() + i)
                .toArray();
    }
}
