package dev.lockstep.explore.generate;

import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.explore.generate.FaultVariant.Budget;
import dev.lockstep.explore.generate.FaultVariant.Slot;
import dev.lockstep.explore.generate.FaultVariant.Target;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultIntensity;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Deployment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Schedules the less common process and disk faults of a long run, most kinds in a tenth of the runs. */
final class MachineFaultGenerator {

    private static final double HALF = 0.5;
    private static final int MAX_PER_KIND = 12;

    private static final List<FaultType> RARE_KINDS = List.of(
            FaultType.STOP,
            FaultType.STALL,
            FaultType.MEMORY_PRESSURE,
            FaultType.REBOOT,
            FaultType.RESTART,
            FaultType.CORRUPT_DISK,
            FaultType.DISK_ERRORS,
            FaultType.DISK_FULL,
            FaultType.DISK_HANG);

    private final KeyedDraw run;
    private final Deployment<?> deployment;
    private final FaultCatalog catalog;
    private final FaultTiming times;
    private final Duration from;
    private final List<Fault> faults = new ArrayList<>();

    MachineFaultGenerator(KeyedDraw run, FaultCatalog catalog, FaultTiming times, Duration from) {
        this.run = run;
        this.catalog = catalog;
        this.deployment = catalog.deployment();
        this.times = times;
        this.from = from;
    }

    /** Returns faults that stay within the fault model when combined with the run's listed and random faults. */
    List<Fault> inAdditionTo(List<Fault> listed, FaultIntensity random) {
        RARE_KINDS.stream()
                .filter(type -> run.rarely(type.name()) || (type == FaultType.REBOOT && deployment.recoversByReboot()))
                .forEach(this::add);
        Stream.of(FaultType.KILL, FaultType.RESET_CONNECTION)
                .filter(type -> run.happens(type.name(), HALF))
                .forEach(this::add);
        if (random.slows() == 0 && run.rarely("overload")) {
            addOverload(listed);
        }
        boolean hasNoByzantineFaults = random.byzantine().faults() == 0
                && listed.stream().noneMatch(fault -> FaultType.of(fault).category() == FaultType.Category.ATTACKS);
        if (hasNoByzantineFaults && deployment.survivesDataLoss() && run.happens("data loss", 0.25)) {
            addDataLoss();
        }
        return faults;
    }

    private void add(FaultType type) {
        for (FaultVariant variant : variants(Budget.NONE, type)) {
            for (KeyedDraw draw : draws(variant.name())) {
                Target target = draw.oneOf("target", variant.targets());
                boolean keepsTarget = !target.peers().isEmpty() || draw.happens("own target", HALF);
                add(
                        variant,
                        slot(draw, keepsTarget ? target.nodes().get(0) : replica(draw.bits("node")), target.peers()));
            }
        }
    }

    /** Adds an overload, unless it would overlap a listed slowdown. */
    private void addOverload(List<Fault> listed) {
        Slot slot = slot(draws("overload").get(0), NodeTarget.role("any"), List.of());
        if (!new DiskStalls(times, new FaultPlan(listed)).overlaps(slot.node(), slot.at(), slot.window())) {
            add(catalog.variants(FaultType.OVERLOAD).get(0), slot);
        }
    }

    /** Adds faults that lose synced data, on no more replicas than the protocol tolerates as faulty. */
    private void addDataLoss() {
        List<FaultVariant> variants =
                variants(Budget.FAULTY_REPLICA, FaultType.CRASH, FaultType.CORRUPT_DISK, FaultType.RESTORE_BACKUP);
        long first = run.below("first to lose data", deployment.cluster().replicas());
        for (KeyedDraw draw : draws("data loss")) {
            add(
                    draw.oneOf("how", variants),
                    slot(draw, replica(first + draw.below("loser", deployment.survivedByzantine())), List.of()));
        }
    }

    private void add(FaultVariant variant, Slot slot) {
        faults.addAll(variant.generator().apply(slot));
    }

    private Slot slot(KeyedDraw draw, NodeTarget node, List<NodeTarget> peers) {
        Duration at = times.anyTimeFrom(draw, from);
        Duration lasts = times.capped(at, times.scale().sample(draw, "lasts", 0.05, 5));
        return new Slot(draw, times, node, peers, at, lasts, ImmutableSortedMap.of(), faults);
    }

    private List<FaultVariant> variants(Budget budget, FaultType... types) {
        return Stream.of(types)
                .flatMap(type -> catalog.variants(type).stream())
                .filter(variant -> variant.budget() == budget)
                .toList();
    }

    private List<KeyedDraw> draws(String kind) {
        return IntStream.rangeClosed(0, (int) run.below("number of " + kind, MAX_PER_KIND))
                .mapToObj(i -> new KeyedDraw(run.bits("machine faults"), "explore", kind, i))
                .toList();
    }

    private NodeTarget replica(long number) {
        return NodeTarget.node(Math.floorMod(number, deployment.cluster().replicas()));
    }
}
