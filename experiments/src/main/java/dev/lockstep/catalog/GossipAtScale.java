package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.gossip.rumor.RumorOptions;
import dev.lockstep.gossip.rumor.RumorOptions.Exchange;
import dev.lockstep.gossip.rumor.RumorOptions.Removal;
import dev.lockstep.gossip.rumor.RumorOptions.Response;
import dev.lockstep.gossip.rumor.RumorOptions.Timing;
import dev.lockstep.host.CostModel;
import dev.lockstep.network.Networks;
import dev.lockstep.realtime.HeapUse;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.ExperimentSession;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.Locale;

/**
 * One rumor among 100,000 nodes in five regions, spread by push-pull once per second, with the time and memory that the
 * simulation takes. For {@code --set nodes=1000000}, give the JVM of {@code exec:exec} 4 GB.
 *
 * <p>What to expect: the rumor reaches all nodes after 11 or 12 seconds, or one second later with ten times the nodes.
 * Each node causes two events and one message per second, and an idle node takes about 290 bytes.
 */
public final class GossipAtScale implements CatalogEntry {

    private static final double MILLIS_PER_SECOND = 1e3;
    private static final double MEBIBYTE = 1 << 20;

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "gossip-at-scale";
    }

    @Override
    public String description() {
        return "one rumor among 100,000 nodes in five regions: time and memory";
    }

    @Override
    public Scenario scenario() {
        return CatalogEntries.builder(this, "rumor")
                .nodes(100_000)
                .clients(0)
                .options(RumorOptions.DEFAULTS
                        .withVariation(Exchange.PUSH_PULL, Response.BLIND, Removal.NEVER, 1)
                        .withTiming(Timing.PERIODIC, Duration.ofSeconds(1), 0.1))
                .network(Networks.regions("us-east-1", "us-west-2", "eu-west-1", "ap-northeast-1", "sa-east-1")
                        .withDatagrams())
                .costs(CostModel.FREE)
                .duration(Duration.ofSeconds(20))
                .build();
    }

    @Override
    public void run(ExperimentSession session) {
        RumorTrials trials = RumorTrials.run(session, session.scenario(), session.trials());
        RunResult last = trials.results().getLast();
        double uptimeSeconds = ManagementFactory.getRuntimeMXBean().getUptime() / MILLIS_PER_SECOND;
        double peakMebibytes = peakHeapBytes() / MEBIBYTE;
        double idleBytes = idleBytesPerNode(session.scenario(), session.seed());
        if (session.isJson()) {
            session.printJson(new Report(
                    session.scenario().name(),
                    session.scenario().nodes(),
                    last.seed(),
                    uptimeSeconds,
                    peakMebibytes,
                    idleBytes,
                    last));
            return;
        }
        session.print(last);
        session.out()
                .println(String.format(
                        Locale.ROOT,
                        "%,d nodes: %.2f s since JVM start; peak heap %,.0f MB;"
                                + " an idle node takes %.0f bytes and each sends %.0f bytes per second",
                        session.scenario().nodes(),
                        uptimeSeconds,
                        peakMebibytes,
                        idleBytes,
                        RumorTrials.bytesPerNodeAndSecond(last, session.scenario())));
    }

    /** Measures the heap usage per node after all nodes have started, including the kernel's overhead. */
    private static double idleBytesPerNode(Scenario scenario, long seed) {
        usedHeapBytes(); // objects with finalizers need two collections
        long before = usedHeapBytes();
        Run run = Runner.prepare(scenario, seed);
        run.simulation().runUntil(0);
        long after = usedHeapBytes();
        return (after - before) / (double) run.simulation().nodeCount();
    }

    private static long usedHeapBytes() {
        return HeapUse.countsPages() ? HeapUse.live() : HeapUse.collected();
    }

    /** Returns the sum of the peak sizes of all heap pools, including garbage. */
    private static long peakHeapBytes() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .map(MemoryPoolMXBean::getPeakUsage)
                .mapToLong(usage -> usage.getUsed())
                .sum();
    }

    /**
     * The JSON output.
     *
     * @param scenario the scenario name
     * @param nodes the number of nodes
     * @param seed the seed of the last run
     * @param uptimeSeconds the JVM's uptime at the end of that run
     * @param peakHeapMebibytes the peak heap usage, including garbage
     * @param idleBytesPerNode the heap usage of a node that has not received a rumor
     * @param run the result of the last run
     */
    public record Report(
            String scenario,
            int nodes,
            long seed,
            double uptimeSeconds,
            double peakHeapMebibytes,
            double idleBytesPerNode,
            RunResult run) {}
}
