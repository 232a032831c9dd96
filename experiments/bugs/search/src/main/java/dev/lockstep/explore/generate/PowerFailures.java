package dev.lockstep.explore.generate;

import dev.lockstep.data.RecordCopy;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultIntensity;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.Trigger;
import dev.lockstep.host.DiskFate;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.faults.AllowedFaults;
import java.time.Duration;
import java.util.List;

/**
 * When the crashes of a generated run may lose unsynced writes. Many servers cannot restart after some power failure,
 * most often one that follows their installation. If every run had such crashes, that one failure would end nearly all
 * runs and hide every other. The nodes of an application are never restricted.
 */
public enum PowerFailures {
    /** Every crash keeps the page cache. */
    NEVER,
    /** Faults begin once the files of the first start have been written back. */
    AFTER_WRITEBACK,
    /** Any crash may lose unsynced writes. */
    ANY_TIME;

    /** The 30 seconds of background writeback, and time for a server to start. */
    private static final Duration WARM_UP = Duration.ofSeconds(35);

    /** Returns the choice for one run. Only systems that rely on writeback are restricted. */
    public static PowerFailures of(Scenario scenario, long seed) {
        AllowedFaults allowed = new AllowedFaults(scenario);
        if (allowed.sparesServicePowerFailures() || allowed.isOfApplication(NodeTarget.node(0), List.of())) {
            return NEVER;
        }
        // the warm-up is wasted on a run that cannot have a power failure
        boolean mayCrash = allowed.allows(FaultType.CRASH, List.of(NodeTarget.node(0)));
        return scenario.deployment().capabilities().reliesOnWriteback()
                ? new KeyedDraw(seed, "explore", "power failures", 0)
                        .oneOf("when", List.of(NEVER, NEVER, mayCrash ? AFTER_WRITEBACK : NEVER, ANY_TIME))
                : ANY_TIME;
    }

    /** Returns the time by which the fault-injection phase is postponed. */
    public Duration warmUp() {
        return this == AFTER_WRITEBACK ? WARM_UP : Duration.ZERO;
    }

    /** Returns a scenario whose crashes keep the page cache wherever they may not lose it. */
    public Scenario restrict(Scenario scenario) {
        if (this == ANY_TIME) {
            return scenario;
        }
        FaultIntensity random = scenario.randomFaults();
        AllowedFaults allowed = new AllowedFaults(scenario);
        return scenario.toBuilder()
                .faults(new FaultPlan(scenario.faults().faults().stream()
                        .map(fault -> restrict(fault, allowed))
                        .toList()))
                .randomFaults(
                        random == null || allows(random.from())
                                ? random
                                : RecordCopy.with(random, "disks", List.of(DiskFate.KEEP)))
                .build();
    }

    private Fault restrict(Fault fault, AllowedFaults allowed) {
        if (allows(fault.at())) {
            return fault;
        }
        if (fault instanceof Trigger trigger && trigger.lasts() != null) {
            Duration remaining = trigger.at().plus(trigger.lasts()).minus(WARM_UP);
            if (this == AFTER_WRITEBACK && remaining.compareTo(Duration.ZERO) > 0) {
                return RecordCopy.with(trigger, "at", WARM_UP).lasting(remaining);
            }
        }
        return keepingWrites(fault, List.of(), allowed);
    }

    private boolean allows(Duration at) {
        return this == AFTER_WRITEBACK && at.compareTo(WARM_UP) >= 0;
    }

    private static Fault keepingWrites(Fault fault, List<NodeTarget> watched, AllowedFaults allowed) {
        if (fault instanceof Trigger trigger) {
            return RecordCopy.with(
                    trigger,
                    "inject",
                    trigger.inject().stream()
                            .map(injected -> keepingWrites(injected, trigger.nodes(), allowed))
                            .toList());
        }
        return fault instanceof NodeFault.Crash crash && !allowed.isOfApplication(crash.node(), watched)
                ? RecordCopy.with(crash, "disk", DiskFate.KEEP)
                : fault;
    }
}
