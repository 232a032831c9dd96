package dev.lockstep.explore.generate;

import static dev.lockstep.explore.generate.FaultCatalog.COMMON;
import static dev.lockstep.explore.generate.FaultCatalog.FREQUENT;
import static dev.lockstep.explore.generate.FaultCatalog.concat;
import static dev.lockstep.explore.generate.FaultCatalog.when;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.explore.generate.FaultCatalog.Row;
import dev.lockstep.explore.generate.FaultVariant.Slot;
import dev.lockstep.explore.generate.FaultVariant.Target;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.network.LinkTransport;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** The variants of the faults that cut or degrade links, for {@link FaultCatalog}. */
final class LinkVariants {
    private static final double HALF = 0.5;
    private static final double SOMETIMES = 0.2;

    private LinkVariants() {}

    static List<FaultVariant> partitions(Row row, Cluster cluster, List<Target> byRole, List<Target> links) {
        Function<Slot, Fault> oneLink =
                slot -> new LinkFault.Partition(slot.at(), slot.lasts(), List.of(slot.self(), slot.peers()));
        return List.of(
                row.one(
                        "one link",
                        COMMON,
                        links.stream().filter(link -> !link.peers().isEmpty()).toList(),
                        oneLink),
                row.one("with clients", FREQUENT, byRole, slot -> SlotFaults.split(slot, cluster, 0)),
                row.many(
                        "with late messages",
                        FREQUENT,
                        byRole,
                        slot -> SlotFaults.splitWithLateMessages(slot, cluster)),
                row.one(
                        "with replicas and clients",
                        COMMON,
                        byRole,
                        slot -> SlotFaults.split(slot, cluster, cluster.replicas() / 2)));
    }

    /** Limits some cuts and degradations to one transport. A message type already implies its transport. */
    static FaultVariant sometimesOnOneTransport(FaultVariant variant) {
        FaultType.Category category = variant.type().category();
        if (category != FaultType.Category.CUTS && category != FaultType.Category.DEGRADATION) {
            return variant;
        }
        Function<Slot, List<Fault>> generator = slot -> {
            LinkTransport only = slot.draw().happens("one transport", SOMETIMES)
                    ? slot.draw().oneOf("transport", List.of(LinkTransport.values()))
                    : null;
            return variant.generator().apply(slot).stream()
                    .map(fault -> (Fault) RecordCopy.with((Record) fault, "transport", only))
                    .toList();
        };
        return new FaultVariant(
                variant.name(), variant.type(), variant.budget(), variant.weight(), variant.targets(), generator);
    }

    static List<FaultVariant> oneWay(Row row, List<Target> links) {
        return List.of(
                row.one(
                        "outgoing",
                        COMMON,
                        links,
                        slot -> new LinkFault.OneWay(slot.at(), slot.lasts(), slot.self(), slot.peers())),
                row.one(
                        "incoming",
                        COMMON,
                        links,
                        slot -> new LinkFault.OneWay(slot.at(), slot.lasts(), slot.peers(), slot.self())));
    }

    static List<FaultVariant> degradations(Row row, List<Target> targets, boolean hasDatagrams) {

        return concat(
                List.of(
                        row.one(
                                "delay",
                                FREQUENT,
                                targets,
                                slot -> slot.draw().happens("by bandwidth", SOMETIMES)
                                        ? SlotFaults.bandwidthLimit(slot)
                                        : SlotFaults.degrade(slot, SlotFaults.delay(slot), 0, 0)),
                        row.one(
                                "loss",
                                COMMON,
                                targets,
                                slot -> SlotFaults.degrade(
                                        slot,
                                        DurationDistribution.constant(Duration.ZERO),
                                        slot.draw().oneOf("loss", List.of(0.2, HALF, 0.9)),
                                        0))),
                when(
                        hasDatagrams,
                        row.one(
                                "duplication",
                                COMMON,
                                targets,
                                slot -> SlotFaults.degrade(slot, SlotFaults.delay(slot), 0, 1))));
    }
}
