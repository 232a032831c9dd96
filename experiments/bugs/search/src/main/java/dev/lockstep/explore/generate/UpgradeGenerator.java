package dev.lockstep.explore.generate;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.NodeOverride;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * Fits the upgrade of an external system into the fault-injection phase of a generated run. Overrides with the same
 * {@code from} form a stage. The stages keep their order, and each gets a rolling restart of its replicas.
 */
public final class UpgradeGenerator {
    private static final long GRID_NANOS = 100_000;

    private UpgradeGenerator() {}

    /** Returns whether a scenario changes the options of an upgradable system during the run. */
    public static boolean hasUpgrade(Scenario scenario) {
        return !stages(scenario).isEmpty()
                && scenario.deployment().capabilities().isUpgradable();
    }

    /** Returns the scenario with its upgrade, if it has one, completed before {@code healAt}. */
    static Scenario addTo(Scenario scenario, long seed, Duration healAt) {
        if (!hasUpgrade(scenario)) {
            return scenario;
        }
        KeyedDraw draw = new KeyedDraw(seed, "explore", "upgrade", 0);
        List<Duration> stages = stages(scenario);
        Duration warmUp = PowerFailures.of(scenario, seed).warmUp();
        Duration earliest = warmUp.compareTo(healAt) < 0 ? warmUp : Duration.ZERO;
        // the old version must first write some data
        Duration begin = earliest.plus(part(healAt.minus(earliest), 0.2 + 0.3 * draw.unit("begin")));
        Duration length = part(healAt.minus(begin), 1.0 / stages.size());
        List<Fault> faults = new ArrayList<>(scenario.faults().faults());
        for (int i = 0; i < stages.size(); i++) {
            KeyedDraw ofStage = new KeyedDraw(seed, "explore", "upgrade stage", i);
            faults.addAll(rollingRestart(
                    ofStage, replicas(scenario, stages.get(i), ofStage), begin.plus(length.multipliedBy(i)), length));
        }
        if (!faults.contains(new Fault.Heal(healAt))) {
            faults.add(new Fault.Heal(healAt));
        }
        List<NodeOverride> moved = new ArrayList<>();
        for (NodeOverride override : overrides(scenario)) {
            int stage = stages.indexOf(from(override));
            moved.add(stage < 0 ? override : override.afterRestartFrom(begin.plus(length.multipliedBy(stage))));
        }
        return scenario.edit().overrides(moved).faults(new FaultPlan(faults)).toScenario();
    }

    private static List<Fault> rollingRestart(KeyedDraw draw, List<Integer> replicas, Duration begin, Duration length) {
        Duration turn = part(length, 1.0 / replicas.size());
        List<Fault> stops = new ArrayList<>();
        for (int i = 0; i < replicas.size(); i++) {
            Duration at = begin.plus(turn.multipliedBy(i)).plus(part(turn, 0.2));
            Duration downtime = part(turn, 0.1 + 0.5 * draw.unit("downtime " + i));
            stops.add(new NodeFault.Stop(NodeTarget.node(replicas.get(i)), at, downtime, downtime));
        }
        return stops;
    }

    /** Returns the replicas of a stage in random order. */
    private static List<Integer> replicas(Scenario scenario, Duration stage, KeyedDraw draw) {
        return overrides(scenario).stream()
                .filter(override -> from(override).equals(stage))
                .flatMap(override -> override.nodes().stream())
                .distinct()
                .sorted(Comparator.comparingLong(node -> draw.bits("order " + node)))
                .toList();
    }

    private static List<Duration> stages(Scenario scenario) {
        return overrides(scenario).stream()
                .map(UpgradeGenerator::from)
                .filter(from -> !from.isZero())
                .distinct()
                .sorted()
                .toList();
    }

    private static List<NodeOverride> overrides(Scenario scenario) {
        return Objects.requireNonNullElse(scenario.overrides(), List.of());
    }

    private static Duration from(NodeOverride override) {
        return Objects.requireNonNullElse(override.from(), Duration.ZERO);
    }

    /** Rounds down for readability. */
    private static Duration part(Duration whole, double fraction) {
        long nanos = (long) (whole.toNanos() * fraction);
        return Duration.ofNanos(nanos < GRID_NANOS ? Math.max(1, nanos) : nanos - nanos % GRID_NANOS);
    }
}
