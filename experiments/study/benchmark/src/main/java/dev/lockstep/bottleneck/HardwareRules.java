package dev.lockstep.bottleneck;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.data.BitRate;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.host.CostModel;
import dev.lockstep.memory.MemoryMetrics;
import dev.lockstep.network.Bandwidth;
import dev.lockstep.network.NicRates;
import dev.lockstep.network.RegionLink;
import dev.lockstep.protocol.Tunable.Limit;
import dev.lockstep.scenario.MachineUse;
import dev.lockstep.scenario.Machines;
import dev.lockstep.scenario.NodeOverride;
import dev.lockstep.scenario.NodeUse;
import dev.lockstep.scenario.ReplicaNics;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Rules for hardware bottlenecks: CPU, network and disk. */
final class HardwareRules {

    private static final String QUEUE_FULL = "QUEUE_FULL";

    private HardwareRules() {}

    /** Detects a machine or replica with a saturated CPU, where messages queue in its inbox. */
    static Optional<Finding> cpu(ObservedRuns observed) {
        if (observed.scenario().costs().equals(CostModel.FREE)) {
            return Optional.empty();
        }
        Utilization use = Utilization.of(observed, NodeUse::cpu, MachineUse::cpu);
        // a thread runs on one core at a time, so it can be saturated on a machine with idle cores
        Utilization replicas = Utilization.ofReplicas(observed, NodeUse::cpu);
        boolean isHigh = use.isHigh() || replicas.isHigh();
        Machines machines = observed.scenario().machines();
        double inbox = observed.mean(run -> Utilization.nodes(run).stream()
                .mapToDouble(NodeUse::meanInbox)
                .max()
                .orElse(0));
        String evidence = use.text("CPU", "was busy")
                + (machines == null ? "" : "; " + replicas.text("replica", "used a core"))
                + String.format(Locale.ROOT, "; its inbox held %,.1f messages on average", inbox);
        JsonNode faster = DurationScaling.times(observed.part("costs"), 0.5);
        List<Proposal> proposals = new ArrayList<>(List.of(Proposal.whatIf("CPUs twice as fast", "costs=" + faster)));
        if (machines != null && use.isHigh() && 2 * machines.cores() <= Machines.MAX_CORES) {
            proposals.add(Proposal.whatIf("twice as many cores", "machines.cores=" + 2 * machines.cores()));
        }
        if (isHigh) {
            proposals.addAll(TunableChanges.up(observed, Limit.COLLECTING));
            // A smaller window produces larger batches, which cost less per operation.
            proposals.addAll(TunableChanges.down(observed, Limit.WINDOW));
        }
        return Optional.of(new Finding("CPU", isHigh, evidence, proposals));
    }

    /**
     * Detects a state machine that limits a protocol with optional worker threads. Without them, a leader may apply a batch
     * before its followers learn of the commit, and they apply it before they acknowledge the next. The two then alternate, so
     * the cluster can saturate when each applies for half of the time. A simulated leader avoids that by announcing the commit
     * first, unless a serial loop holds back the announcement.
     */
    static Optional<Finding> applying(ObservedRuns observed) {
        Scenario scenario = observed.scenario();
        JsonNode option = observed.part("options", "replication", "workerThreads");
        if (!option.isBoolean()) {
            return Optional.empty();
        }
        boolean mayHaveWorkers = scenario.process() == null;
        boolean announcesFirst = mayHaveWorkers
                && !JsonNodes.text(observed.part("options", "persistence")).equals("SERIAL");
        boolean alternates = !announcesFirst
                && !(mayHaveWorkers && option.booleanValue(false))
                && scenario.nodes() > scenario.groups();
        // a read outside the log is applied by only one replica
        double fraction = observed.mean(run -> Math.min(
                run.wholeRunOperationsPerSecond()
                        / scenario.groups()
                        * scenario.costs().apply().toNanos()
                        / NANOS_PER_SECOND,
                Utilization.nodes(run).stream()
                        .mapToDouble(NodeUse::cpu)
                        .average()
                        .orElse(0)));
        if ((alternates ? 2 : 1) * fraction < Utilization.HIGH) {
            return Optional.empty();
        }
        String evidence =
                String.format(Locale.ROOT, "replicas applied operations for about %.0f %% of the time", 100 * fraction)
                        + (alternates
                                ? "; acknowledgments and heartbeats wait meanwhile, so the leader and its followers take turns"
                                : "");
        Proposal remedy = alternates && mayHaveWorkers
                ? Proposal.change("options.replication.workerThreads=true")
                : Proposal.whatIf(
                        "applying twice as fast",
                        "costs.apply=" + DurationScaling.times(observed.part("costs", "apply"), 0.5));
        return Optional.of(new Finding("applying", true, evidence, List.of(remedy)));
    }

    /** Detects a saturated NIC, usually the leader's. */
    static Optional<Finding> networkCard(ObservedRuns observed) {
        if (!ReplicaNics.haveLimit(observed.scenario())) {
            return Optional.empty();
        }
        Utilization use = Utilization.of(observed, NodeUse::networkCard, MachineUse::networkCard);
        double dropped = observed.mean(run -> run.drops().getOrDefault(QUEUE_FULL, 0L));
        String evidence = use.text("NIC", "was sending or receiving")
                + (dropped == 0
                        ? ""
                        : String.format(Locale.ROOT, "; %,.0f messages were dropped by full NIC queues", dropped));
        return Optional.of(new Finding(
                "network card",
                use.isHigh() || dropped > 0,
                evidence,
                List.of(Proposal.whatIf("network cards twice as fast", doubledRates(observed.scenario())))));
    }

    /** Returns an assignment for each rate that the scenario states. */
    private static String[] doubledRates(Scenario scenario) {
        Map<String, @Nullable BitRate> rates = new LinkedHashMap<>();
        Bandwidth common = scenario.network().bandwidth();
        if (common != null) {
            putRates("network.bandwidth", new NicRates(common.rate(), common.upload(), common.download()), rates);
        }
        List<NodeOverride> overrides = Objects.requireNonNullElse(scenario.overrides(), List.of());
        for (int i = 0; i < overrides.size(); i++) {
            putRates(
                    "overrides." + i + ".bandwidth",
                    Objects.requireNonNullElse(overrides.get(i).bandwidth(), NicRates.UNLIMITED),
                    rates);
        }
        List<String> assignments = new ArrayList<>();
        rates.forEach((path, rate) -> {
            if (rate != null) {
                assignments.add(path + "=" + new BitRate(2 * rate.bitsPerSecond()));
            }
        });
        return assignments.toArray(String[]::new);
    }

    private static void putRates(String path, NicRates nic, Map<String, @Nullable BitRate> rates) {
        rates.put(path + ".rate", nic.rate());
        rates.put(path + ".upload", nic.upload());
        rates.put(path + ".download", nic.download());
    }

    /** Detects a saturated link between two regions. */
    static Optional<Finding> regionLink(ObservedRuns observed) {
        OptionalDouble use = observed.measure("regionLinkMaxShare");
        if (use.isEmpty()) {
            return Optional.empty();
        }
        List<RegionLink> faster = observed.scenario().network().topology().limitedLinks().stream()
                .map(link -> new RegionLink(
                        link.between(), new BitRate(2 * link.rate().bitsPerSecond()), link.queue()))
                .toList();
        return Optional.of(new Finding(
                "link between regions",
                use.getAsDouble() >= Utilization.HIGH,
                String.format(
                        Locale.ROOT, "the busiest link was sending for %.0f %% of the time", 100 * use.getAsDouble()),
                List.of(Proposal.whatIf(
                        "links between regions twice as fast",
                        "network.topology.regions.links="
                                + LockstepMapper.json().toTree(faster)))));
    }

    /** Detects a saturated disk. */
    static Optional<Finding> disk(ObservedRuns observed) {
        Utilization use = Utilization.of(observed, NodeUse::disk, MachineUse::disk);
        if (use.busiest() == 0) {
            return Optional.empty();
        }
        JsonNode faster = DurationScaling.times(observed.part("disk"), 0.5);
        List<Proposal> proposals = new ArrayList<>(List.of(Proposal.whatIf("disks twice as fast", "disk=" + faster)));
        if (use.isHigh()) {
            proposals.addAll(TunableChanges.up(observed, Limit.COLLECTING));
            proposals.addAll(TunableChanges.up(observed, Limit.DISK));
        }
        return Optional.of(new Finding("disk", use.isHigh(), use.text("disk", "wrote"), proposals));
    }

    /** Detects replicas that were killed because they exceeded their memory limit. */
    static Optional<Finding> memory(ObservedRuns observed) {
        OptionalDouble use = observed.measure(MemoryMetrics.LIMIT_SHARE);
        if (use.isEmpty()) {
            return Optional.empty();
        }
        double kills = observed.measure(MemoryMetrics.KILLS).orElse(0);
        String evidence = String.format(
                Locale.ROOT,
                "the largest state reached %.0f %% of its limit, and replicas were killed %.1f times per run",
                100 * use.getAsDouble(),
                kills);
        JsonNode overrides = observed.part("overrides");
        List<String> unlimited = new ArrayList<>(List.of("memory=null"));
        if (!overrides.findValues("memory").isEmpty()) {
            overrides.forEach(override -> ((ObjectNode) override).putObject("memory"));
            unlimited.add("overrides=" + overrides);
        }
        return Optional.of(
                new Finding("memory", kills > 0, evidence, List.of(new Proposal("no memory limit", unlimited, true))));
    }
}
