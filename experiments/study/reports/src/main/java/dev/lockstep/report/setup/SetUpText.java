package dev.lockstep.report.setup;

import com.google.common.base.CaseFormat;
import com.google.common.base.Strings;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.network.CustomLinkModel;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.network.Topology;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.NodeKinds;
import dev.lockstep.scenario.GraphFiles;
import dev.lockstep.scenario.ReplicaNics;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.defaults.DefaultWorkload;
import dev.lockstep.scenario.syntax.LossText;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.EstimateText;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.Shard;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.OperationKinds;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Rate;
import dev.lockstep.workload.Renewals;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.Trace;
import dev.lockstep.workload.Workload;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The first line of a summary: protocol, nodes, network, loss, load, value size, faults, duration and seeds. What differs among the rows is left to the table. */
@Internal
public final class SetUpText {

    /** The fields whose values the line gives in its own words. */
    private static final List<String> STATED = List.of(
            "protocol",
            "nodes",
            "duration",
            "network.latency",
            "network.roundTrip",
            "network.loss",
            "network.bandwidth.rate",
            "workload.rate",
            "workload.openLoop.rate");

    private static final String DEFAULT = " (default)";
    private static final Topology USUAL = NetworkConfig.defaults().topology();

    private SetUpText() {}

    /** Describes the runs of a sweep, including the parameters that all its cells share. */
    public static String of(SweepPlan plan) {
        return of(plan, SetUpText::load);
    }

    /** Like {@link #of(SweepPlan)}, for a study that chooses the load itself. */
    public static String of(SweepPlan plan, Function<Scenario, String> load) {
        String fixed = CellNames.text(
                plan.cells().get(0),
                plan.fixed().stream()
                        .filter(axis -> !isStated(axis.path(), plan.cells().get(0)))
                        .toList());
        String shard = plan.shard().equals(Shard.WHOLE)
                ? ""
                : "; shard " + plan.shard().text() + " has "
                        + NumberFormats.countedOf(
                                plan.runs(), plan.part(Shard.WHOLE).runs(), "run");
        String design = plan.choice().isWholeGrid()
                ? ""
                : "; " + NumberFormats.counted(plan.cells().size(), "cell") + " of a "
                        + plan.choice().design().kind().words();
        return of(plan.name(), plan.cells().stream().map(Cell::scenario).toList(), load, plan.seeds())
                + design
                + shard
                + (fixed.isEmpty() ? "" : "; " + fixed);
    }

    /** The line has only the rate of a NIC, and not every parameter of a distribution of sizes. */
    private static boolean isStated(String path, Cell cell) {
        return STATED.contains(path)
                || (path.equals("network.bandwidth")
                        && cell.parameters().getOrDefault(path, "").matches("\\d.*"))
                || (path.matches("workload\\.(.*\\.)?valueSize")
                        && cell.parameters().getOrDefault(path, "").matches("\\d.*")
                        && !valueSizes(List.of(cell.scenario())).isEmpty());
    }

    /** Describes the runs of a suite or baseline, whose cells are called cases. */
    public static String ofCases(SweepPlan plan) {
        List<Scenario> scenarios = plan.cells().stream().map(Cell::scenario).toList();
        return of(
                        scenarios.size() == 1 ? scenarios.get(0).name() : scenarios.size() + " cases",
                        scenarios,
                        plan.seeds())
                + (plan.alone() == 0 ? "" : "; " + plan.alone() + " long-running, with only the first seed");
    }

    /** Describes the runs of some scenarios with the same seeds. */
    public static String of(String name, List<Scenario> scenarios, Seeds seeds) {
        return of(name, scenarios, SetUpText::load, seeds);
    }

    /** Like {@link #of(String, List, Seeds)}, for a study that chooses the load itself. */
    public static String of(String name, List<Scenario> scenarios, Function<Scenario, String> load, Seeds seeds) {
        List<String> protocols =
                scenarios.stream().map(Scenario::protocol).distinct().toList();
        String parts = Stream.of(
                        String.join(" | ", protocols),
                        shared(scenarios, SetUpText::nodes),
                        shared(scenarios, GraphFiles.describer(scenarios)),
                        networks(scenarios),
                        bandwidths(scenarios),
                        LossText.ofNetworks(scenarios),
                        shared(scenarios, load),
                        valueSizes(scenarios),
                        faultsWithLoss(scenarios),
                        shared(scenarios, scenario -> DurationText.format(scenario.duration())),
                        (seeds.count() == 1 ? "seed " : "seeds ") + seeds)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
        return name.equals("unnamed") || protocols.contains(name) ? parts : name + ": " + parts;
    }

    /** Returns the description that all scenarios have, or the few that they have, or else nothing. */
    private static String shared(List<Scenario> scenarios, Function<Scenario, String> description) {
        List<String> texts =
                scenarios.stream().map(description).distinct().limit(3).toList();
        if (texts.size() != 2) {
            return texts.size() == 1 ? texts.get(0) : "";
        }
        String value = texts.get(0).replace(DEFAULT, "");
        if (value.equals(texts.get(1).replace(DEFAULT, ""))) {
            return value;
        }
        // "3 or 5 nodes"
        String unit = Strings.commonSuffix(texts.get(0), texts.get(1)).replaceFirst("^\\S*", "");
        return texts.get(0).substring(0, texts.get(0).length() - unit.length()) + " or " + texts.get(1);
    }

    private static String nodes(Scenario scenario) {
        NodeKinds kinds = scenario.cluster().kinds();
        return (kinds.isEmpty()
                        ? NumberFormats.counted(scenario.nodes(), "node")
                        : kinds.all().stream()
                                .map(kind -> kind.nodes() * scenario.groups() + " × " + kind.name())
                                .collect(Collectors.joining(", ")))
                + (scenario.groups() > 1 ? " in " + NumberFormats.counted(scenario.groups(), "group") : "");
    }

    private static String faultsWithLoss(List<Scenario> scenarios) {
        String faults = shared(scenarios, SetUpText::faults);
        String loss = LossText.ofFaults(scenarios);
        return loss.isEmpty() ? faults : (faults.isEmpty() ? "faults" : faults) + " including " + loss;
    }

    private static String faults(Scenario scenario) {
        if (scenario.randomFaults() == null && scenario.faults().size() == 0) {
            return scenario.churn() == null ? "no faults" : "churn";
        }
        String faults = scenario.randomFaults() != null
                ? "random faults"
                : NumberFormats.counted(scenario.faults().size(), "fault");
        return scenario.churn() == null ? faults : faults + " and churn";
    }

    /** Gives the delays of meshes in both ways, because a latency is often taken for a round trip. */
    public static String networks(List<Scenario> scenarios) {
        if (scenarios.stream()
                        .map(Scenario::network)
                        .anyMatch(network -> network.model() != null || network.topology() instanceof Topology.Regions)
                || scenarios.stream()
                        .allMatch(scenario -> scenario.network().topology().equals(USUAL))) {
            return shared(scenarios, SetUpText::network);
        }
        return milliseconds(scenarios, 1) + " ms round trip (" + milliseconds(scenarios, 0.5) + " ms each way)";
    }

    /** Returns a phrase such as {@code 100Mbps NICs}; empty if no scenario limits the bandwidth. */
    public static String bandwidths(List<Scenario> scenarios) {
        return scenarios.stream().allMatch(scenario -> !ReplicaNics.haveLimit(scenario))
                ? ""
                : shared(scenarios, ReplicaNics::text);
    }

    /** Returns a phrase such as {@code 4KiB values}; empty if no scenario sets their size. */
    public static String valueSizes(List<Scenario> scenarios) {
        List<Scenario> withValues = scenarios.stream()
                .filter(scenario -> scenario.clients() > 0
                        && !ValueSizes.of(scenario.workload()).isEmpty())
                .toList();
        return withValues.stream().allMatch(scenario -> ValueSizes.areDefault(scenario.workload()))
                ? ""
                : shared(withValues, scenario -> ValueSizes.text(scenario.workload()));
    }

    private static String milliseconds(List<Scenario> scenarios, double roundTrips) {
        List<String> all = scenarios.stream()
                .map(scenario -> scenario.network().topology().longestRoundTrip(scenario.cluster()))
                .sorted()
                .map(trip -> NumberFormats.significant(roundTrips * trip.toNanos() / 1e6, 2))
                .distinct()
                .toList();
        return all.size() <= 2 ? String.join(" or ", all) : all.get(0) + " to " + all.getLast();
    }

    private static String network(Scenario scenario) {
        CustomLinkModel model = scenario.network().model();
        return topology(scenario) + (model == null ? "" : " plus " + model.simpleName());
    }

    private static String topology(Scenario scenario) {
        Topology topology = scenario.network().topology();
        if (topology instanceof Topology.Regions regions) {
            return NumberFormats.counted(
                    Arrays.stream(regions.regionNumbers(scenario.cluster()))
                            .distinct()
                            .count(),
                    "region");
        }
        return NumberFormats.significant(
                        topology.longestRoundTrip(scenario.cluster()).toNanos() / 1e6, 2) + " ms round trip";
    }

    /** Describes the offered load of a scenario. */
    public static String load(Scenario scenario) {
        if (scenario.clients() == 0 || scenario.workload().equals(OperationKinds.IDLE)) {
            return "no load";
        }
        return load(scenario.workload(), scenario.clients()) + (DefaultWorkload.isUsedBy(scenario) ? DEFAULT : "");
    }

    private static String load(Workload workload, int clients) {
        switch (workload) {
            case OpenLoop open -> {
                return rate(open.rate())
                        + (open.gaps() == null
                                ? ""
                                : " with "
                                        + CaseFormat.UPPER_CAMEL.to(
                                                CaseFormat.LOWER_CAMEL,
                                                open.gaps().getClass().getSimpleName())
                                        + " gaps");
            }
            case ClosedLoop closed -> {
                return "closed loop of " + NumberFormats.counted(clients, "client")
                        + (closed.outstanding() == 1
                                ? ""
                                : " x " + NumberFormats.counted(closed.outstanding(), "request"));
            }
            case Phases phases -> {
                return phases.phases().size() > 3
                        ? NumberFormats.counted(phases.phases().size(), "phase") + " of load"
                        : phases.phases().stream()
                                .map(phase -> load(phase, clients))
                                .collect(Collectors.joining(" then "));
            }
            case Renewals renewals -> {
                return NumberFormats.counted(clients, "lease") + " renewed every "
                        + DurationText.format(renewals.period())
                        + (renewals.load() == null ? "" : " and " + load(renewals.load(), clients));
            }
            case Trace trace -> {
                Double speed = trace.speed();
                return "a recorded trace" + (speed == null ? "" : " at speed " + NumberFormats.significant(speed, 6));
            }
            case Script _ -> {}
        }
        return "scripted operations";
    }

    private static String rate(Rate rate) {
        return switch (rate) {
            case Rate.Ramp ramp -> range(ramp.from(), ramp.to());
            case Rate.Stairs stairs -> range(stairs.from(), stairs.from() + stairs.steps() * stairs.step());
            case Rate.Spike spike -> range(spike.base(), spike.peak());
            case Rate.Burst burst -> range(burst.base(), burst.peak());
            case Rate.Steady steady -> EstimateText.of(steady.perSecond()) + " op/s";
        };
    }

    private static String range(double from, double to) {
        return EstimateText.of(from) + " to " + EstimateText.of(to) + " op/s";
    }
}
