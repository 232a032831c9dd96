package dev.lockstep.envelope;

import dev.lockstep.host.CostModel;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A cluster whose operating envelope is tested.
 *
 * @param system a built-in protocol or a preset
 * @param slowdown the factor on all CPU costs. Slower replicas saturate at a load that is cheaper to simulate
 * @param settings further assignments, as for {@code --set}
 */
record Setup(String system, int nodes, boolean acrossRegions, int slowdown, Variant variant, List<String> settings) {

    /** What differs from small values, unlimited bandwidth and clients that never give up. */
    enum Variant {
        PLAIN(null, null, false),
        NARROW("1kB", "10Mbps", false),
        LARGE("100kB", "100Mbps", false),
        HUGE("1MB", "1Gbps", false),
        IMPATIENT("1kB", "10Mbps", true),
        LARGE_IMPATIENT("100kB", "100Mbps", true),
        // One resource is so slow that an overload of minutes is cheap to simulate.
        SLOW_CPU(null, null, false),
        SLOW_APPLY(null, null, false, "costs.apply=20ms"),
        SLOW_DISK("1kB", null, false, "disk.writeByteNanos=10000"),
        SLOW_LINKS("200B", "250kbps", false),
        SLOW_LINKS_LARGE("10kB", "10Mbps", false);

        private final String valueSize;
        private final String bandwidth;
        private final boolean givesUp;
        private final List<String> settings;

        Variant(String valueSize, String bandwidth, boolean givesUp, String... settings) {
            this.settings = List.of(settings);
            this.valueSize = valueSize;
            this.bandwidth = bandwidth;
            this.givesUp = givesUp;
        }

        /**
         * User events are small. Only the clients of Raft and PBFT have a setting to give up, and only their responses
         * wait for the disk. Only stores apply operations.
         */
        boolean appliesTo(String system) {
            return switch (this) {
                case PLAIN, SLOW_CPU, SLOW_LINKS -> true;
                case NARROW, LARGE, HUGE, SLOW_LINKS_LARGE -> !system.matches("swim|memberlist.*");
                case IMPATIENT, LARGE_IMPATIENT, SLOW_DISK -> system.matches("raft|pbft|etcd.*");
                case SLOW_APPLY -> system.matches("raft|pbft|etcd.*|gossip|anti-entropy");
            };
        }

        /** Returns whether the cells of this variant are {@link Overload}s instead of {@link Incident}s. */
        boolean isSlow() {
            return compareTo(SLOW_CPU) >= 0;
        }
    }

    Setup(String system, int nodes, boolean acrossRegions, int slowdown, List<String> settings) {
        this(system, nodes, acrossRegions, slowdown, Variant.PLAIN, settings);
    }

    /** Returns a cluster of four nodes on a LAN, with one slow resource. */
    static Setup slow(String system, Variant variant, List<String> settings) {
        return new Setup(system, 4, false, variant == Variant.SLOW_CPU ? SLOW_CPU_FACTOR : 1, variant, settings);
    }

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
            "gossipsub",
            "swim",
            "memberlist-lan",
            "memberlist-wan");

    /** By this second, a leader is elected and an overlay has formed. */
    static final int LOAD_START = 8;

    /** The values of 10 kB that a link of 10 Mbit/s carries per second. */
    private static final double LARGE_VALUES_PER_LINK = 125;

    private static final int SLOW_CPU_FACTOR = 500;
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
            case "broadcast", "gossipsub" -> 100;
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
        String size = variant == Variant.PLAIN && system.equals("rumor") ? "1kB" : variant.valueSize;
        return "{readShare: " + (system.matches("rumor|broadcast|gossipsub|swim|memberlist.*") ? 0 : 0.5)
                + (size == null ? "" : ", valueSize: " + size)
                // with few keys, reads return values from the start
                + (variant.valueSize == null ? "" : ", keys: {count: 100}") + "}";
    }

    /** Returns the sum of the default timeouts that may elapse between a fault and the next response. */
    double timeoutSeconds() {
        return switch (system) {
            case "raft" -> 2 + 1; // election, retry
            case "pbft" -> 1 + 1; // retry, view change
            case "etcd-3.4", "etcd-3.5", "etcd-3.6" -> 2 + 7; // election, request
            case "tendermint" -> 0.5 + 0.5 + 1; // round, gossip, retry
            case "anti-entropy" -> 5; // response
            case "memberlist-wan" -> 5 + 5; // gossip period, retry
            default -> 1 + 1; // gossip period, retry or response
        };
    }

    /** Measures the capacity in operations per second. */
    double measureCapacity() {
        if (variant == Variant.SLOW_LINKS_LARGE && system.matches("rumor|broadcast|gossipsub")) {
            // The nodes acknowledge more than they can pass on, because each must receive every value.
            return Math.min(LARGE_VALUES_PER_LINK, highestServedRate());
        }
        return hasClosedLoopCapacity() ? peakThroughput(false) : highestServedRate();
    }

    /** On a limited link, the requests of a deep closed loop would themselves time out. */
    boolean hasClosedLoopCapacity() {
        return hasLeader() && variant == Variant.PLAIN;
    }

    /** Gossip acknowledges a write before it spreads, so a closed loop would outrun its cost. */
    private double highestServedRate() {
        double served = FIRST_RATE;
        while (served > 1 && !serves(served)) {
            served /= 2;
        }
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
        if (variant == Variant.SLOW_LINKS && system.matches("swim|memberlist.*")) {
            // A state sync with the default of 512 occupies such a link for 4 s, and fails probes at any load.
            all.add("options.extensions.userEvents.buffer=16");
        }
        if (variant.bandwidth != null) {
            all.add("network.bandwidth.rate=" + variant.bandwidth);
        }
        if (variant.givesUp) {
            all.add("options." + (system.equals("pbft") ? "clients." : "") + "giveUpAfter=800ms");
        }
        all.addAll(variant.settings);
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
                costs.checkSignature().multipliedBy(slowdown),
                null);
    }

    @Override
    public String toString() {
        return system + "/" + nodes + (acrossRegions ? "/regions" : "/lan") + "/"
                + variant.name().toLowerCase(Locale.ROOT);
    }
}
