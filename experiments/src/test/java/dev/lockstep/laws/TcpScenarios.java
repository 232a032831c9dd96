package dev.lockstep.laws;

import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/** Generates scenarios that vary what TCP is sensitive to: message size, round trip, loss, bandwidth and the shape of the load. */
final class TcpScenarios {
    private static final int START_SECONDS = 3;
    private static final List<String> SYSTEMS = List.of(
            "protocol: raft, nodes: 3, clients: 1",
            "protocol: raft, nodes: 5, clients: 5",
            "protocol: raft, nodes: 5, clients: 20, options: {replication: {batchDelay: 10ms}}",
            "protocol: raft, nodes: 11, clients: 2",
            "protocol: raft, nodes: 9, clients: 3, groups: 3",
            "protocol: pbft, nodes: 4, clients: 1",
            "protocol: pbft, nodes: 4, clients: 4",
            "protocol: gossip, nodes: 6, clients: 3",
            "protocol: rumor, nodes: 6, clients: 2",
            "protocol: broadcast, nodes: 6, clients: 2",
            "protocol: primary-backup, nodes: 3, clients: 2",
            "protocol: sequencer, nodes: 4, clients: 2");

    /** The CPU time of a run grows with its packets, so these limit the values that the clients send and receive. */
    private static final double MAX_BYTES_PER_SECOND = 10e6;

    private static final double BYTES_PER_RUN = 30e6;

    /** A scenario as YAML, and whether it has values of at most 1 kB and neither loss nor faults. */
    record Generated(String yaml, boolean isSmallAndClean) {}

    private final SplittableRandom random;

    private TcpScenarios(long seed) {
        this.random = new SplittableRandom(seed);
    }

    static Generated generate(long seed) {
        return new TcpScenarios(seed).scenario();
    }

    private Generated scenario() {
        String system = SYSTEMS.get(random.nextInt(SYSTEMS.size()));
        int valueBytes = random.nextInt(5) == 0 ? 100 : (int) logUniform(100, 1e6);
        double rate = logUniform(0.5, Math.min(3_000, MAX_BYTES_PER_SECOND / valueBytes));
        int seconds = (int) Math.max(4, Math.min(120, Math.min(1_000, BYTES_PER_RUN / valueBytes) / rate));
        int impairment = random.nextInt(8);
        String topology = topology();
        // elsewhere, clients that never pause would send gigabytes
        boolean saturates = topology.contains("regions") && system.matches(".*(raft|pbft).*") && random.nextInt(4) == 0;
        seconds = saturates ? 4 : seconds;
        String yaml = format(
                "{%s, network: {topology: %s%s%s}, workload: %s, faults: [%s], duration: %ds}",
                system,
                topology,
                impairment < 3 ? loss(impairment == 0) : "",
                oneOf("", "", ", bandwidth: {rate: 100Mbps}", ", bandwidth: {rate: 1Gbps}"),
                workload(system, rate, valueBytes, seconds, saturates),
                impairment == 3 || impairment == 4 ? degradation(seconds) : "",
                START_SECONDS + seconds + 2);
        return new Generated(yaml, valueBytes <= 1_000 && impairment > 4);
    }

    private String topology() {
        double millis = logUniform(2, 100);
        return oneOf(
                "{mesh: {delay: 250us}}",
                "{mesh: {delay: {logNormal: {median: 250us, p90: 500us}}}}",
                format("{mesh: {delay: %.0fms}}", millis),
                format("{mesh: {delay: %.0fms, clientDelay: 250us}}", millis),
                "{regions: {names: [us-east-1, us-west-2, eu-west-1]}}",
                "{regions: {names: [us-east-1, eu-west-1, ap-northeast-1, sa-east-1]}}");
    }

    private String loss(boolean isBursty) {
        return isBursty
                ? format(
                        ", burstLoss: {meanGood: %.0fs, meanBad: %.0fms, lossInBad: %s}",
                        logUniform(1, 20), logUniform(10, 200), oneOf("0.3", "1"))
                : format(", loss: %.5f", logUniform(0.0002, 0.05));
    }

    private String degradation(int seconds) {
        return format(
                "{degrade: {at: %ds, lasts: %.0fms, loss: %.4f%s}}",
                START_SECONDS + seconds / 2,
                seconds * logUniform(20, 500),
                logUniform(0.002, 0.05),
                oneOf("", "", ", from: [0]", ", delay: 20ms"));
    }

    private String workload(String system, double rate, int valueBytes, int seconds, boolean saturates) {
        boolean hasReads = !system.contains("rumor") && !system.contains("broadcast");
        String common = format(
                "start: %ds, stop: %ds, operations: {readShare: %s, valueSize: %d, keys: {count: 50}}",
                START_SECONDS, START_SECONDS + seconds, hasReads ? oneOf("0", "0", "0.5", "0.95") : "0", valueBytes);
        int clients = Integer.parseInt(system.replaceFirst(".*clients: (\\d+).*", "$1"));
        int outstanding = (int) logUniform(1, Math.max(2, Math.min(64, rate / clients)));
        if (saturates) {
            return format("{closedLoop: {outstanding: %d, %s}}", outstanding, common);
        }
        return oneOf(
                format("{openLoop: {rate: %.2f, %s}}", rate, common),
                format("{openLoop: {rate: %.2f, arrivals: CONSTANT, %s}}", rate, common),
                format(
                        "{openLoop: {rate: {spike: {base: %.2f, peak: %.2f, at: 5s, lasts: 300ms}}, %s}}",
                        rate / 2, 5 * rate, common),
                format(
                        "{closedLoop: {outstanding: %d, thinkTime: %.0fus, %s}}",
                        outstanding, 1e6 * clients * outstanding / rate, common));
    }

    private double logUniform(double low, double high) {
        return low * StrictMath.pow(high / low, random.nextDouble());
    }

    private String oneOf(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}
