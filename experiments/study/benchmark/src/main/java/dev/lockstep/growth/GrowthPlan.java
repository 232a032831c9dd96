package dev.lockstep.growth;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.Faults;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.MeasurementWindow;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioEditor;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.OperationKinds;
import dev.lockstep.workload.Rate;
import dev.lockstep.workload.Workload;
import dev.lockstep.workload.Workloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The scenarios of one protocol.
 *
 * @param base the calm scenario with n nodes and duration t
 */
record GrowthPlan(Scenario base) {

    /** Faults last until this fraction of a run, when their backlog is largest. */
    static final double FAULT_END = 0.7;

    static final Duration DURATION = Duration.ofSeconds(20);

    private static final double FAULT_START = 0.2;
    private static final Duration DOWNTIME = Duration.ofSeconds(5);
    private static final int CLIENTS = 4;
    /** Small enough that the short run writes most keys. */
    private static final int KEYS = 16;
    /** The offered load multiplied by n. An operation may reach every replica, so larger clusters get a lower rate. */
    private static final double REPLICA_OPERATIONS_PER_SECOND = 40;

    /** A mass fault recurs, so that the cost of its start and end outweighs that of the calm periods. */
    private static final int MASS_FAULTS = 4;

    private static final double MASS_FAULT_PERIOD = 0.2;
    private static final double MASS_FAULT_LENGTH = 0.15;

    private static final double OVERLOAD_UTILIZATION = 2;
    private static final double OVERLOAD_RATE_FACTOR = 5;

    /**
     * Creates a plan with the given node count and a multiple of the default load, unless the assignments override
     * them.
     */
    static GrowthPlan of(Protocol<?> protocol, int nodes, double loadFactor, List<String> assignments) {
        OpenLoop load = Workloads.openLoop(loadFactor * REPLICA_OPERATIONS_PER_SECOND / nodes)
                .withOperations(Workloads.uniformKeys(KEYS));
        return of(protocol, nodes, load, DURATION, assignments);
    }

    /** Creates a plan with the given node count, load and duration, unless the assignments override them. */
    static GrowthPlan of(Protocol<?> protocol, int nodes, OpenLoop load, Duration duration, List<String> assignments) {
        for (String assignment : assignments) {
            if (assignment.matches("(protocol|faults|randomFaults|network\\.ordering)\\b.*")) {
                throw new InvalidInputException("--set " + assignment
                        + " must not change the protocol, faults or link type: --growth varies them");
            }
        }
        Record options = ScenarioTree.options(
                protocol.defaultOptions(),
                assignments.stream()
                        .filter(text -> text.matches("(?s)options[.=].*"))
                        .toList());
        Scenario defaults = new ScenarioEditor(protocol.name())
                .name(protocol.name() + "-growth")
                .nodes(nodes)
                .clients(CLIENTS)
                .workload(OperationKinds.restrict(load, OperationKinds.supported(protocol, options, load)))
                .duration(duration)
                .toScenario();
        return new GrowthPlan(ScenarioTree.of(defaults)
                .with(MeasurementWindow.omittedFrom(assignments))
                .bind());
    }

    /**
     * Returns the scenario of one run.
     *
     * @param calmUtilization the utilization of the busiest CPU in the calm run of this size; used only for the
     *     overload
     * @throws IllegalArgumentException if the protocol rejects the scenario
     */
    Scenario scenario(Condition condition, LinkOrdering links, Size size, double calmUtilization) {
        int nodes = base.nodes() * size.nodeFactor;
        Duration duration = base.duration().multipliedBy(size.timeFactor);
        Duration start = fraction(duration, FAULT_START);
        Duration lasts = fraction(duration, FAULT_END).minus(start);
        ScenarioEditor calm = base.edit()
                .nodes(nodes)
                .duration(duration)
                .network(base.network().withOrdering(links));
        ScenarioEditor scenario = switch (condition) {
            case CALM -> calm;
            case PARTITIONED -> calm.fault(split(nodes / 2, nodes, start, lasts));
            case CHURN -> calm.faults(churn(nodes, duration));
            case OVERLOADED ->
                calm.fault(overload(nodes, start, lasts, calmUtilization)).workload(spike(start, lasts));
            case LOADED -> size == Size.BUSY ? calm.workload(tenfoldLoad()) : calm;
            case MASS_PARTITION, MASS_CRASH -> calm.faults(massFaults(condition, size));
        };
        return scenario.build();
    }

    /** Returns why a condition does not apply to this plan, or empty if it does. */
    Optional<String> obstacle(Condition condition) {
        if (condition == Condition.LOADED) {
            if (base.clients() == 0 || OperationKinds.usedBy(base.workload()).isEmpty()) {
                return Optional.of("there are no client operations with these settings");
            } else if (steadyRate() == 0) {
                return Optional.of("the workload is not an open loop with a constant rate");
            }
        } else if (condition.isPair() && minority() == 0) {
            return Optional.of("a fault of less than a third of the replicas needs at least 4 nodes");
        }
        return Optional.empty();
    }

    /** Returns the quantity that a {@linkplain Condition#isPair pair} multiplies by ten, with its unit. */
    String varied(Condition condition) {
        return condition == Condition.LOADED
                ? NumberFormats.fixed(steadyRate(), 1) + " op/s"
                : minority() + " of " + base.nodes() + " nodes";
    }

    /** Returns the operations per second of a constant open loop, or 0 for any other workload. */
    private double steadyRate() {
        return base.workload() instanceof OpenLoop load && load.rate() instanceof Rate.Steady steady
                ? steady.perSecond()
                : 0;
    }

    private Workload tenfoldLoad() {
        OpenLoop load = (OpenLoop) base.workload();
        return load.withRate(Rate.steady(Size.FACTOR * steadyRate()));
    }

    /** Returns the most replicas of the base run that can fail while a Byzantine quorum remains. */
    private int minority() {
        return (base.nodes() - 1) / 3;
    }

    /**
     * Returns faults that affect the same fraction of the replicas at each size. In a cluster of fixed size, a scan of all
     * links for each faulty replica would appear linear.
     */
    private FaultPlan massFaults(Condition condition, Size size) {
        int nodes = base.nodes() * size.nodeFactor;
        int healthy = nodes - minority() * size.nodeFactor;
        Duration lasts = fraction(base.duration(), MASS_FAULT_LENGTH);
        List<Fault> faults = new ArrayList<>();
        for (int round = 1; round <= MASS_FAULTS; round++) {
            Duration start = fraction(base.duration(), round * MASS_FAULT_PERIOD);
            if (condition == Condition.MASS_PARTITION) {
                faults.add(split(healthy, nodes, start, lasts));
            } else {
                IntStream.range(healthy, nodes)
                        .forEach(node ->
                                faults.add(Faults.at(start).node(node).crash().lasting(lasts)));
            }
        }
        return new FaultPlan(faults);
    }

    private static Fault split(int boundary, int nodes, Duration start, Duration lasts) {
        return Faults.at(start)
                .nodes(IntStream.range(0, boundary).toArray())
                .partitionFrom(IntStream.range(boundary, nodes).toArray())
                .lasting(lasts);
    }

    /** Returns a plan in which every replica crashes once per 10t. */
    private FaultPlan churn(int nodes, Duration duration) {
        Duration interval = base.duration().multipliedBy(Size.FACTOR).dividedBy(nodes);
        List<Fault> crashes = new ArrayList<>();
        for (Duration at = interval.dividedBy(2);
                crashes.size() < nodes && at.compareTo(duration) < 0;
                at = at.plus(interval)) {
            crashes.add(Faults.at(at).node(crashes.size()).crash().lasting(DOWNTIME));
        }
        return new FaultPlan(crashes);
    }

    private static Fault overload(int nodes, Duration start, Duration lasts, double calmUtilization) {
        if (calmUtilization <= 0) {
            throw new IllegalArgumentException("the calm run used no CPU time, so there is nothing to overload");
        }
        return Faults.at(start)
                .overload(nodes, lasts)
                .withCpuFactor(Math.max(1, OVERLOAD_UTILIZATION / calmUtilization));
    }

    private Workload spike(Duration start, Duration lasts) {
        if (base.workload() instanceof OpenLoop load
                && !load.equals(OperationKinds.IDLE)
                && load.rate() instanceof Rate.Steady steady
                && load.start().compareTo(start) <= 0) {
            double rate = steady.perSecond();
            Rate spike = new Rate.Spike(rate, OVERLOAD_RATE_FACTOR * rate, start.minus(load.start()), lasts);
            return load.withRate(spike);
        }
        return base.workload();
    }

    private static Duration fraction(Duration duration, double fraction) {
        return Duration.ofNanos(Math.round(duration.toNanos() * fraction));
    }
}
