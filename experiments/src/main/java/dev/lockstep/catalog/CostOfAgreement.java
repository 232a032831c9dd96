package dev.lockstep.catalog;

import static java.time.Duration.ofSeconds;

import dev.lockstep.experiment.CapacityResult;
import dev.lockstep.experiment.CellSelection;
import dev.lockstep.experiment.Experiment;
import dev.lockstep.experiment.ExperimentResult;
import dev.lockstep.experiment.RealThreadsResult;
import dev.lockstep.experiment.Study;
import dev.lockstep.fault.Faults;
import dev.lockstep.metric.Metrics;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.network.Networks;
import dev.lockstep.protocol.Metric;
import dev.lockstep.raft.InitialState;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioBuilder;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.Workloads;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * What does agreement cost? Raft, PBFT and gossip get the same writes, with 4 to 64 nodes, on a LAN and across three regions.
 * Each method asks one question, and takes the numbers of its conclusion from the result.
 */
public final class CostOfAgreement {

    private static final List<String> PROTOCOLS = List.of("raft", "pbft", "gossip");
    private static final NetworkConfig REGIONS = Networks.regions("us-east-1", "us-west-2", "eu-west-1");

    private CostOfAgreement() {}

    /** Prints the conclusions and writes {@code cost-of-agreement.html}. */
    public static void main(String[] args) {
        Study study = Study.titled("Raft, PBFT and gossip");
        study = capacity(study);
        study = latency(study);
        study = failover(study);
        study = convergence(study);
        jvmCost(study).printSummary().report("cost-of-agreement.html").assertPassed();
    }

    /** A batch costs Raft O(n) messages, and PBFT O(n²). Gossip answers before it replicates, and so reaches the search limit. */
    public static Study capacity(Study study) {
        CapacityResult result = grid(protocols(scenario -> scenario.workload(writes(1_000))))

                // with 64 PBFT replicas, a second passes until throughput has reached the offered load
                .vary("window.from", "1.5s")
                .threshold("latency.p99<2s")
                .capacity(0.1, 4_000);
        Function<CapacityResult.Selection, String> rate = cell -> cell.findEstimate()
                .map(CostOfAgreement::mean)
                .orElseGet(() -> "at least " + Math.round(cell.atLeast().orElse(0)));
        CapacityResult.Selection lan = result.where("links", "lan");
        return study.section(
                "Capacity",
                "Writes per second on the LAN, with 4 and 64 nodes and 200 us of CPU per message: "
                        + each(name -> rate.apply(lan.arm(name).where("nodes", 4)) + " and "
                                + rate.apply(lan.arm(name).where("nodes", 64))),
                result);
    }

    /** Until queues form, latency is a number of message delays: two for gossip, four for Raft and five for PBFT. */
    public static Study latency(Study study) {
        ExperimentResult result = slowNodesOnBothNetworks(protocols(scenario -> scenario.nodes(16))
                        .vary("rate", List.of(50, 200, 800), (scenario, rate) -> scenario.workload(writes(rate))))
                .measure(Metrics.LATENCY_P50, Metrics.LATENCY_P99)
                .run();
        return study.section(
                "Latency against load",
                "Median milliseconds for 16 nodes on the LAN, at 50, 200 and 800 writes per second: "
                        + each(name -> means(result.arm(name).where("links", "lan"), Metrics.LATENCY_P50)),
                result);
    }

    /** Node 0 is Raft's leader and PBFT's primary. Clients mostly wait for a timeout, so that setting matters more than the protocol. */
    public static Study failover(Study study) {
        ExperimentResult result = grid(protocols(scenario -> scenario.workload(writes(20))
                        .duration(ofSeconds(15))
                        .fault(Faults.at(ofSeconds(2)).node(0).crash())))
                .measure(Metrics.LONGEST_UNSERVED)
                .run();
        return study.section(
                "Failover",
                "Seconds for which a crash leaves a client unserved, with 4, 16 and 64 nodes on the LAN: "
                        + each(name -> means(result.arm(name).where("links", "lan"), Metrics.LONGEST_UNSERVED)),
                result);
    }

    /** Gossip pays later: until a write has spread, reads elsewhere miss it. The load stops early, so that every write can spread. */
    public static Study convergence(Study study) {
        Metric spread = Metrics.of("gossip", "writeSpreadMaxSeconds");
        Scenario gossip = scenario("gossip")
                .workload(writes(50).until(ofSeconds(4)))
                .duration(ofSeconds(30))
                .build();
        ExperimentResult result = grid(Experiment.of(gossip)).measure(spread).run();
        return study.section(
                "Convergence of gossip",
                "Seconds until the slowest write has reached all of 4, 16 and 64 nodes on the LAN: "
                        + means(result.where("links", "lan"), spread) + ".",
                result);
    }

    /** The other sections model CPU time. This one measures it, and so needs an idle machine. */
    public static Study jvmCost(Study study) {
        RealThreadsResult result = protocols(
                        scenario -> scenario.workload(writes(1_000)).duration(ofSeconds(8)))
                .runOnThreads();
        return study.section(
                "JVM cost",
                !result.isValid()
                        ? ""
                        : "Measured CPU microseconds per write and replica, without cryptography: "
                                + each(name -> mean(result.arm(name).estimate(Metrics.REPLICA_CPU_PER_OPERATION))),
                result);
    }

    private static Experiment protocols(UnaryOperator<ScenarioBuilder> change) {
        RaftOptions ledByNodeZero = RaftOptions.DEFAULTS.withInitialState(new InitialState(1, 0, List.of()));
        return Experiment.of(
                        change.apply(scenario("raft").options(ledByNodeZero)).build())
                .compareWith(change.apply(scenario("pbft")).build())
                .compareWith(change.apply(scenario("gossip")).build());
    }

    private static Experiment grid(Experiment experiment) {
        return slowNodesOnBothNetworks(experiment.vary("nodes", 4, 16, 64));
    }

    /** Slow nodes saturate at loads that are quick to simulate. */
    private static Experiment slowNodesOnBothNetworks(Experiment experiment) {
        return experiment
                .vary(
                        "links",
                        List.of("lan", "regions"),
                        (scenario, links) -> scenario.network(links.equals("lan") ? Networks.lan() : REGIONS))
                .vary("costs.sendMessage", "200us")
                .vary("costs.receiveMessage", "200us")
                .seeds(1, 3);
    }

    private static ScenarioBuilder scenario(String protocol) {
        return Scenario.builder(protocol)
                .name(protocol)
                .nodes(4)
                .clients(6)
                .workload(writes(50))
                .duration(ofSeconds(5));
    }

    private static OpenLoop writes(int perSecond) {
        return Workloads.openLoop(perSecond)
                .startingAt(ofSeconds(0))
                .withOperations(Workloads.uniformKeys(10_000).writesOnly());
    }

    private static String each(UnaryOperator<String> values) {
        return PROTOCOLS.stream()
                .map(name -> name + " " + values.apply(name))
                .collect(Collectors.joining("; ", "", "."));
    }

    private static String means(CellSelection cells, Metric metric) {
        return cells.cells().stream().map(cell -> mean(cell.estimate(metric))).collect(Collectors.joining(", "));
    }

    private static String mean(Estimate estimate) {
        return String.format(Locale.ROOT, estimate.mean() < 100 ? "%.1f" : "%.0f", estimate.mean());
    }
}
