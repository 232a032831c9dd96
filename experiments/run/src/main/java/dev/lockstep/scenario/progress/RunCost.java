package dev.lockstep.scenario.progress;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.SizedProtocol;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.defaults.DefaultRate;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.OperationMix;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Rate;
import dev.lockstep.workload.Renewals;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.Trace;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A rough model of the work of simulating a scenario, in round trips. It ignores faults and options, so it only weighs
 * runs against each other: the time per unit is always measured.
 */
@Internal
public final class RunCost {
    /** The round trips per second at a protocol's {@link dev.lockstep.protocol.Sizing#affordableRate}. */
    private static final double AFFORDABLE = 5e4;

    /** The work of an operation in its client, the checks and the metrics. */
    private static final double PER_OPERATION = 5;

    /** Heartbeats and other background traffic. */
    private static final double PER_NODE_SECOND = 10;

    private static final double CLOSED_LOOP_LATENCY_SECONDS = 0.002;

    private static final int USUAL_NODES = 5;
    private static final int USUAL_RUNS = 10;
    private static final double USUAL_SECONDS = 60;

    /** A setting is named if it multiplies the usual work by this. */
    private static final double NOTABLE = 3;

    private static final int MAX_NAMED = 2;

    private record Factor(String setting, double times) {}

    private RunCost() {}

    /** Returns the work of one run. */
    public static double of(Scenario scenario) {
        return of(scenario, rate(scenario), scenario.duration());
    }

    /** Returns the work of a scenario's cluster under another load. */
    public static double of(Scenario cluster, double perSecond, Duration length) {
        return seconds(length) * perSecond(cluster, cluster.nodes(), cluster.groups(), perSecond);
    }

    /**
     * Names the settings to reduce: those that multiply the work most, compared with ten runs of a default scenario.
     *
     * @param scenarios at least one; the most expensive is examined
     * @param runs their total number, or 0 if it is not known
     */
    static Optional<String> drivers(List<Scenario> scenarios, long runs) {
        Scenario scenario = Collections.max(scenarios, Comparator.comparingDouble(RunCost::of));
        double rate = rate(scenario);
        double times = rate / defaultRate(scenario);
        // a closed loop runs as fast as it can, and fewer clients would change the question, so it can only be
        // shortened
        boolean isClosed = scenario.workload() instanceof ClosedLoop;
        Factor duration = new Factor(
                "duration (now " + DurationText.format(scenario.duration()) + ")",
                seconds(scenario.duration()) / USUAL_SECONDS * (isClosed && runs > 0 ? Math.max(1, times) : 1));
        List<Factor> factors = new ArrayList<>(List.of(
                duration,
                new Factor(
                        "nodes (now " + scenario.nodes() + ")",
                        perSecond(scenario, scenario.nodes(), scenario.groups(), rate)
                                / perSecond(scenario, USUAL_NODES, 1, rate)),
                new Factor(
                        "the number of runs (now " + NumberFormats.integer(runs) + ")", (double) runs / USUAL_RUNS)));
        if (scenario.workload() instanceof OpenLoop open) {
            String value = open.rate() instanceof Rate.Steady ? "now " + DefaultRate.text(rate) + "; " : "";
            String usual = DefaultRate.text(defaultRate(scenario));
            factors.add(new Factor("workload.openLoop.rate (" + value + "default at this size: " + usual + ")", times));
        } else if (!isClosed) {
            factors.add(new Factor("the rates in workload", times));
        }
        String named = factors.stream()
                .filter(factor -> factor.times >= NOTABLE)
                .sorted(Comparator.comparingDouble(Factor::times).reversed())
                .limit(MAX_NAMED)
                .map(Factor::setting)
                .collect(Collectors.joining(" or "));
        if (named.isEmpty()) {
            // a search or a scorecard chooses the length of its runs itself, and a short duration explains nothing
            return runs == 0 || duration.times < 1 ? Optional.empty() : Optional.of(duration.setting);
        }
        return Optional.of(named);
    }

    private static double perSecond(Scenario scenario, int nodes, int groups, double rate) {
        return PER_NODE_SECOND * nodes + ofBatches(scenario, nodes / groups, rate, batches(scenario, rate));
    }

    /**
     * Returns the batches per second. The waiting requests of a closed loop share one, and a store without agreement exchanges only
     * the latest write of each key, about once a second.
     */
    private static double batches(Scenario scenario, double rate) {
        if (scenario.workload() instanceof ClosedLoop closed) {
            double sharing = Math.min(rate, scenario.groups() / CLOSED_LOOP_LATENCY_SECONDS);
            return afterMerging(scenario, closed.operations(), sharing);
        }
        return scenario.workload() instanceof OpenLoop open ? afterMerging(scenario, open.operations(), rate) : rate;
    }

    private static double afterMerging(Scenario scenario, OperationMix mix, double rate) {
        int keys = mix.keys().count();
        return keys < rate && !scenario.deployment().isLinearizable() ? keys : rate;
    }

    /** Returns the work of operations that a scenario's protocol replicates in batches, in a group of this size. */
    public static double ofBatches(Scenario scenario, int replicas, double operations, double batches) {
        double perBatch = Protocols.named(scenario.protocol()) instanceof SizedProtocol sized
                ? AFFORDABLE / sized.sizing(replicas).affordableRate()
                : replicas;
        return operations * PER_OPERATION + batches * perBatch;
    }

    private static double rate(Scenario scenario) {
        return scenario.clients() == 0 ? 0 : rate(scenario, scenario.workload());
    }

    private static double rate(Scenario scenario, Workload workload) {
        switch (workload) {
            case OpenLoop open -> {
                return open.rate().pieces().stream()
                        .mapToDouble(piece -> (piece.from() + piece.to()) / 2)
                        .average()
                        .orElse(0);
            }
            case ClosedLoop closed -> {
                double thinkSeconds = closed.thinkTime().nanos().mean() / 1e9;
                return (double) scenario.clients()
                        * closed.outstanding()
                        / (CLOSED_LOOP_LATENCY_SECONDS + thinkSeconds);
            }
            case Phases phases -> {
                return phases.phases().stream()
                        .mapToDouble(phase -> rate(scenario, phase))
                        .average()
                        .orElse(0);
            }
            case Trace _, Script _, Renewals _ -> {}
        }
        return defaultRate(scenario);
    }

    private static double defaultRate(Scenario scenario) {
        return new DefaultRate(scenario.protocol(), scenario.nodes(), scenario.groups()).perSecond();
    }

    private static double seconds(Duration duration) {
        return duration.toNanos() / 1e9;
    }
}
