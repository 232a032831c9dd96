package dev.lockstep.envelope;

import dev.lockstep.host.CostModel;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.ArrayList;
import java.util.List;

/**
 * A cluster whose operating envelope is tested.
 *
 * @param system a built-in protocol or a preset
 * @param slowdown the factor on all CPU costs. Slower replicas saturate at a load that is cheaper to simulate
 * @param settings further assignments, as for {@code --set}
 */
record Setup(String system, int nodes, boolean acrossRegions, int slowdown, List<String> settings) {

    static final List<String> SYSTEMS = List.of(
            "raft",
            "pbft",
            "etcd-3.4",
            "etcd-3.5",
            "etcd-3.6",
            "gossip",
            "anti-entropy",
            "rumor",
            "broadcast",
            "swim",
            "memberlist-lan",
            "memberlist-wan");

    /** By this second, a leader is elected and an overlay has formed. */
    static final int LOAD_START = 8;

    private static final int FAILOVER_SECONDS = 7;
    private static final int PROBE_SECONDS = 15;
    private static final double FIRST_RATE = 10;
    private static final double PRECISION = 1.05;
    private static final double SERVED = 0.99;
    private static final int MIN_CLIENTS = 48;
    private static final int MAX_OUTSTANDING = 1024;

    /** Four times as many operations in flight gain less than this factor in a saturated cluster. */
    private static final double GAIN = 1.2;

    /** Returns a slowdown with which a cell takes at most about a minute to simulate. */
    static int defaultSlowdown(String system, int nodes) {
        return switch (system) {
            case "pbft", "tendermint" -> 1;
            case "raft" -> nodes <= 16 ? 1 : 10;
            case "etcd-3.4", "etcd-3.5", "etcd-3.6" -> 10;
            case "broadcast" -> 100;
            default -> 10 * nodes; // their capacity grows with the cluster
        };
    }

    boolean hasLeader() {
        return system.matches("raft|pbft|tendermint|etcd.*");
    }

    /** Returns whether clients avoid a replica that does not respond. */
    boolean failsOver() {
        return hasLeader() || system.equals("gossip");
    }

    private String operations() {
        if (system.equals("rumor")) {
            return "{readShare: 0, valueSize: 1kB}";
        }
        return system.matches("broadcast|swim|memberlist.*") ? "{readShare: 0}" : "{readShare: 0.5}";
    }

    /** Returns the sum of the default timeouts that may elapse between a fault and the next response. */
    double timeoutSeconds() {
        return switch (system) {
            case "raft" -> 2 + 1; // election, retry
            case "pbft" -> 2 + 2; // retry, view change
            case "etcd-3.4", "etcd-3.5", "etcd-3.6" -> 2 + 7; // election, request
            case "tendermint" -> 0.5 + 0.5 + 1; // round, gossip, retry
            case "anti-entropy" -> 5; // response
            case "memberlist-wan" -> 5 + 5; // gossip period, retry
            default -> 1 + 1; // gossip period, retry or response
        };
    }

    /** Measures the capacity in operations per second. */
    double measureCapacity() {
        return hasLeader() ? peakThroughput(false) : highestServedRate();
    }

    /** Gossip acknowledges a write before it spreads, so a closed loop would outrun its cost. */
    private double highestServedRate() {
        double served = FIRST_RATE;
        while (serves(2 * served)) {
            served *= 2;
        }
        for (double step = Math.sqrt(2); step > PRECISION; step = Math.sqrt(step)) {
            served *= serves(step * served) ? step : 1;
        }
        return served;
    }

    private boolean serves(double rate) {
        Scenario scenario = scenario(openLoop(String.valueOf(rate)), "duration=" + (LOAD_START + PROBE_SECONDS) + "s");
        return Runner.run(scenario, 1).measures().get("availability").doubleValue() >= SERVED;
    }

    String openLoop(String rate) {
        return "workload={openLoop: {rate: " + rate + ", start: " + LOAD_START + "s, operations: " + operations()
                + "}}";
    }

    /** Measures the best throughput of closed loops. */
    double peakThroughput(boolean withoutFirstLeader) {
        int warmUp = (slowdown == 1 ? 1 : 4) + (withoutFirstLeader ? FAILOVER_SECONDS : 0);
        int seconds = slowdown == 1 ? 2 : 6;
        double best = 0;
        for (int outstanding = acrossRegions ? 64 : 16; outstanding <= MAX_OUTSTANDING; outstanding *= 4) {
            Scenario scenario = scenario(
                    "workload={closedLoop: {outstanding: " + outstanding + ", start: " + LOAD_START + "s, operations: "
                            + operations() + "}}",
                    withoutFirstLeader
                            ? "faults=[{crash: {node: leader, at: " + (LOAD_START + 1) + "s}}]"
                            : "faults=[]",
                    "duration=" + (LOAD_START + warmUp + seconds) + "s");
            double perSecond = Runner.run(scenario, 1).succeededPerSecond().stream()
                            .skip(LOAD_START + warmUp)
                            .mapToDouble(Long::doubleValue)
                            .sum()
                    / seconds;
            if (perSecond < GAIN * best) {
                return Math.max(best, perSecond);
            }
            best = perSecond;
        }
        return best;
    }

    Scenario scenario(String... assignments) {
        List<String> all = new ArrayList<>(List.of("nodes=" + nodes, "clients=" + Math.max(MIN_CLIENTS, nodes)));
        if (acrossRegions) {
            all.add("network.topology={regions: {names: [us-east-1, us-west-2, eu-west-1, ap-northeast-1]}}");
        }
        if (system.equals("swim")) {
            all.add("options.extensions.userEvents.enabled=true");
        }
        all.addAll(settings);
        all.addAll(List.of(assignments));
        String kind = system.matches("etcd.*|memberlist.*") ? "preset: " : "protocol: ";
        Scenario scenario = ScenarioTree.parse(kind + system).with(all).bind();
        return scenario.toBuilder().costs(slower(scenario.costs())).build();
    }

    private CostModel slower(CostModel costs) {
        return new CostModel(
                costs.receiveMessage().multipliedBy(slowdown),
                costs.receiveByteNanos() * slowdown,
                costs.sendMessage().multipliedBy(slowdown),
                costs.sendByteNanos() * slowdown,
                costs.timeout().multipliedBy(slowdown),
                costs.apply().multipliedBy(slowdown),
                costs.snapshotKib().multipliedBy(slowdown),
                costs.digest().multipliedBy(slowdown),
                costs.makeMac().multipliedBy(slowdown),
                costs.checkMac().multipliedBy(slowdown),
                costs.sign().multipliedBy(slowdown),
                costs.checkSignature().multipliedBy(slowdown));
    }

    @Override
    public String toString() {
        return system + "/" + nodes + (acrossRegions ? "/regions" : "/lan");
    }
}
