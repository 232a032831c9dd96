package dev.lockstep.scenario.syntax;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.fault.LinkFault.Degrade;
import dev.lockstep.groups.GroupedProtocol;
import dev.lockstep.network.BurstLoss;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.network.LinkTransport;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.network.TransportUse;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.SpreadMeasure;
import dev.lockstep.scenario.faults.ClusterSetup;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes the message loss of some scenarios and its transport, which decides whether a loss is only a delay. */
@Internal
public final class LossText {

    private LossText() {}

    /** Returns a phrase such as {@code 0 to 5 % loss over UDP}; empty if no network loses messages. */
    public static String ofNetworks(List<? extends ClusterSetup> scenarios) {
        List<NetworkConfig> networks =
                scenarios.stream().map(ClusterSetup::network).toList();
        return phrase(
                Stream.of(
                        range(networks, NetworkConfig::loss, "loss"),
                        range(networks, LossText::meanBurstLoss, "burst loss"),
                        range(networks, network -> network.worstOfModel().loss(), "peak loss"),
                        range(networks, NetworkConfig::corruption, "corruption")),
                scenarios.stream().map(scenario -> transport(scenario, null)));
    }

    /** Like {@link #ofNetworks}, for the links that the listed faults degrade. */
    public static String ofFaults(List<? extends ClusterSetup> scenarios) {
        List<Degrade> faults =
                scenarios.stream().flatMap(LossText::degradations).toList();
        return phrase(
                Stream.of(range(faults, Degrade::loss, "loss"), range(faults, Degrade::corrupt, "corruption")),
                scenarios.stream()
                        .flatMap(scenario -> degradations(scenario)
                                .filter(fault -> fault.loss() + fault.corrupt() > 0)
                                .map(fault -> transport(scenario, fault.transport()))));
    }

    /** Returns a note if links retransmit the lost messages of a protocol that is designed for datagrams. */
    public static Optional<String> note(ClusterSetup scenario) {
        boolean isHidden = scenario.network().retransmission().attempts() != 0
                && !(ofNetworks(List.of(scenario)).isEmpty()
                        && ofFaults(List.of(scenario)).isEmpty())
                && scenario.deployment().measures().stream()
                        .flatMap(measure -> GroupedProtocol.spreadsOf(measure).stream())
                        .anyMatch(SpreadMeasure::assumesDatagrams)
                // last, because it reads the protocol's class files
                && FaultTransports.of(scenario).only() == LinkTransport.STREAM;
        return isHidden
                ? Optional.of(
                        "the links retransmit, so loss only delays messages; for gossip over UDP, set network.ordering=DATAGRAM")
                : Optional.empty();
    }

    private static Stream<Degrade> degradations(ClusterSetup scenario) {
        return scenario.faults().flattened().filter(Degrade.class::isInstance).map(Degrade.class::cast);
    }

    private static double meanBurstLoss(NetworkConfig network) {
        BurstLoss bursts = network.burstLoss();
        return bursts == null ? 0 : bursts.meanLoss();
    }

    private static String phrase(Stream<String> ranges, Stream<String> transports) {
        String losses = ranges.filter(range -> !range.isEmpty()).collect(Collectors.joining(" and "));
        return losses.isEmpty() ? "" : losses + " over " + transports.distinct().collect(Collectors.joining(" or "));
    }

    private static <T> String range(List<T> items, ToDoubleFunction<T> probability, String name) {
        DoubleSummaryStatistics all = items.stream().mapToDouble(probability).summaryStatistics();
        return all.getMax() <= 0
                ? ""
                : Stream.of(all.getMin(), all.getMax())
                        .map(value -> NumberFormats.significant(100 * value, 3))
                        .distinct()
                        .collect(Collectors.joining(" to ", "", " % " + name));
    }

    /** A protocol that models its own connections runs on its links, and may never open one. */
    private static @Nullable LinkTransport ofLinks(TransportUse use) {
        return use.mixed() != null && use.ordering() == LinkOrdering.DATAGRAM ? LinkTransport.DATAGRAM : use.only();
    }

    private static String transport(ClusterSetup scenario, @Nullable LinkTransport selected) {
        LinkTransport only = selected == null ? ofLinks(FaultTransports.of(scenario)) : selected;
        String stream = scenario.network().retransmission().attempts() == 0 ? "TCP without retransmission" : "TCP";
        if (only == null) {
            return "UDP and " + stream;
        }
        return only == LinkTransport.STREAM ? stream : "UDP";
    }
}
