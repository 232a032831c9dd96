package dev.lockstep.scenario.results;

import dev.lockstep.kernel.Simulation;
import dev.lockstep.kernel.SimulationHooks;
import dev.lockstep.machine.Traffic;
import dev.lockstep.measure.window.ObservedPeriod;
import dev.lockstep.measure.window.WindowBounds;
import dev.lockstep.measure.window.WindowMeasure;
import dev.lockstep.network.ModeledNetwork;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.NodeUse;
import dev.lockstep.scenario.checks.CheckedRun;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Sums the counters of a simulation over the measurement window. The driver pauses at {@link #nextSampleNanos} and calls {@link
 * #sample}. That is no event, so it does not change the fingerprint.
 */
public final class WindowCosts {
    private static final double NANOS_PER_MICRO = 1e3;

    private final WindowBounds bounds;
    private final WindowMeasure requests;
    private final Simulation simulation;
    private final ModeledNetwork network;
    private final IntToLongFunction cpuNanos;
    private final Cluster cluster;
    private final int replicas;
    private final FinalSaturation saturation;
    private final @Nullable SpreadCosts spreadCosts;
    private final NavigableSet<Long> faultsNanos = new TreeSet<>();

    /** The counters at each closing minus those at each opening; null until the window opens. */
    private @Nullable Totals totals;

    private boolean isOpen;
    private long nextSampleNanos;

    WindowCosts(
            CheckedRun run,
            WindowBounds bounds,
            WindowMeasure requests,
            Simulation simulation,
            IntToLongFunction cpuNanos,
            @Nullable SpreadCosts spreadCosts) {
        this.spreadCosts = spreadCosts;
        this.bounds = bounds;
        this.requests = requests;
        this.simulation = simulation;
        this.network = run.network();
        this.cpuNanos = cpuNanos;
        this.cluster = run.cluster();
        this.replicas = run.cluster().replicas();
        saturation = new FinalSaturation(
                simulation,
                network,
                replicas,
                bounds.load().startNanos(),
                bounds.load().endNanos());
        run.plan().faults().faults().forEach(fault -> faultsNanos.add(fault.at().toNanos()));
        nextSampleNanos = run.cluster().clients() == 0
                ? ObservedPeriod.NEVER
                : bounds.load().startNanos();
    }

    public long nextSampleNanos() {
        return nextSampleNanos;
    }

    /** Reads the counters if the window has opened or closed. All observers must have caught up. */
    public void sample() {
        long nowNanos = simulation.nowNanos();
        if (nowNanos < nextSampleNanos) {
            // the run has ended early
            nextSampleNanos = ObservedPeriod.NEVER;
            return;
        }
        setOpen(bounds.contains(nowNanos));
        Long faultNanos = totals == null ? faultsNanos.higher(nowNanos) : null;
        nextSampleNanos = Math.min(
                bounds.nextChangeNanos(nowNanos), Objects.requireNonNullElse(faultNanos, ObservedPeriod.NEVER));
        nextSampleNanos = Math.min(nextSampleNanos, saturation.sample());
        if (spreadCosts != null) {
            spreadCosts.add(nowNanos, counters());
            nextSampleNanos = Math.min(nextSampleNanos, spreadCosts.nextSampleNanos(nowNanos));
        }
    }

    Optional<String> saturatedAtEnd() {
        return saturation.resource();
    }

    private SpreadCosts.Counters counters() {
        Traffic traffic = simulation.traffic();
        return new SpreadCosts.Counters(
                requests.completions(),
                traffic.messages(),
                traffic.bytes(),
                IntStream.range(0, replicas).mapToLong(cpuNanos).sum());
    }

    private void setOpen(boolean open) {
        if (open != isOpen) {
            totals = totals == null ? new Totals() : totals;
            totals.add(open ? -1 : 1);
            isOpen = open;
        }
    }

    /** Returns the totals of a run that has ended, or null if no part of the window was sampled. */
    @Nullable
    Totals close() {
        setOpen(false);
        return totals == null || totals.nanos == 0 ? null : totals;
    }

    final class Totals {
        private final ThreadTimes cpu = new ThreadTimes(simulation.hooks(), replicas);
        private final double[] inbox = new double[replicas];
        private final double[] sent = new double[replicas];
        private final double[] received = new double[replicas];
        private final double[] disk = new double[replicas];
        private final long[] regionLinks = new long[network.statistics().regionLinkNanos().length];
        private long nanos;
        private long successes;
        private long messages;
        private long bytes;
        private long syncs;

        private void add(long sign) {
            long nowNanos = simulation.nowNanos();
            SimulationHooks hooks = simulation.hooks();
            Traffic traffic = simulation.traffic();
            nanos += sign * nowNanos;
            successes += sign * requests.completions();
            messages += sign * traffic.messages();
            bytes += sign * traffic.bytes();
            long[] linkNanos = network.statistics().regionLinkNanos();
            Arrays.setAll(regionLinks, link -> regionLinks[link] + sign * linkNanos[link]);
            cpu.add(sign, node -> cpuNanos.applyAsLong(node) - hooks.unfinishedCpuNanos(node, nowNanos));
            for (int node = 0; node < replicas; node++) {
                inbox[node] += (double) sign * simulation.inboxNanos(node);
                sent[node] += sign * network.statistics().sentNanos(node);
                received[node] += sign * network.statistics().receivedNanos(node);
                disk[node] += (double) sign * (simulation.diskNanos(node) - hooks.unfinishedDiskNanos(node, nowNanos));
                syncs += sign * hooks.syncs(node);
            }
        }

        SortedMap<String, Double> costs(Collection<String> lowerBounds) {
            SortedMap<String, Double> costs = new TreeMap<>();
            if (successes > 0) {
                costs.put("messagesPerOperation", (double) messages / successes);
                costs.put("bytesPerOperation", (double) bytes / successes);
                costs.put("cpuMicrosPerOperation", cpu.totalNanos() / NANOS_PER_MICRO / successes);
                costs.put("fsyncsPerOperation", (double) syncs / successes);
            }
            if (spreadCosts != null) {
                spreadCosts.add(simulation.nowNanos(), counters());
                costs.putAll(spreadCosts.costs(lowerBounds));
            }
            Arrays.stream(regionLinks)
                    .max()
                    .ifPresent(busiest -> costs.put("regionLinkMaxShare", fraction((double) busiest)));
            return costs;
        }

        double cores(int replica) {
            return cpu.cores(replica, (double) nanos);
        }

        List<NodeUse> nodes() {
            double[] nic = SimulatedUsage.inBusierDirection(cluster, sent, received);
            return IntStream.range(0, replicas)
                    .mapToObj(node -> new NodeUse(
                            node,
                            cpu.busiest(node, (double) nanos),
                            inbox[node] / nanos,
                            simulation.longestInbox(node),
                            fraction(nic[node]),
                            fraction(disk[node])))
                    .toList();
        }

        /** Work is charged in full when it begins, so an interval can get more than its length. */
        private double fraction(double busyNanos) {
            return Math.clamp(busyNanos / nanos, 0, 1);
        }
    }
}
