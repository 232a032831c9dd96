package dev.lockstep.scenario.liveness;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.data.Comparators;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.DurationText;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.measure.cluster.Quorum;
import dev.lockstep.measure.cluster.QuorumConnectivity;
import dev.lockstep.network.LinkRule;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.TypeNames;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.faults.FaultEnds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes when the faults of a plan are active, and when their effects on links end. */
public final class FaultTimes {

    /**
     * The assumed maximum of an unbounded delay, as a multiple of its mean. An exponential delay exceeds it once in 500
     * million messages.
     */
    private static final double LONG_TAIL = 20;

    private FaultTimes() {}

    /**
     * Returns the time from which no fault is active except Byzantine behaviour; zero for an empty plan. Empty if a
     * fault never ends, or if more replicas may be Byzantine than are tolerated.
     *
     * @param recoversByReboot whether a reboot makes a Byzantine replica correct again
     * @param needsNoQuorum whether the surviving nodes make progress regardless of how many have crashed permanently
     */
    public static Optional<Duration> healed(
            FaultPlan plan, Cluster cluster, int tolerated, boolean recoversByReboot, boolean needsNoQuorum) {
        if (byzantineReplicas(plan, cluster, recoversByReboot) > tolerated) {
            return Optional.empty();
        }
        Duration latest = Duration.ZERO;
        FaultEnds ends = new FaultEnds(plan);
        for (Fault fault : plan.faults()) {
            if (!fault.isHealed()) {
                continue;
            }
            Duration end = ends.of(fault);
            if (end == null && needsNoQuorum && FaultType.of(fault).nodeState() == FaultType.NodeState.DOWN) {
                end = fault.at();
            }
            if (end == null) {
                return Optional.empty();
            }
            latest = end.compareTo(latest) > 0 ? end : latest;
        }
        return Optional.of(latest);
    }

    /**
     * Returns the time from which link faults no longer delay any message; zero if there are none. A fault that begins
     * before the links have settled prolongs the outage, and delayed messages arrive after their fault has ended.
     * Faults that never end are ignored.
     *
     * @param settling maps the length of an outage to the time for which messages may still wait after it
     */
    static Duration settled(List<Fault> faults, FaultEnds ends, UnaryOperator<Duration> settling) {
        Duration since = Duration.ZERO;
        Duration until = Duration.ZERO;
        Duration settled = Duration.ZERO;
        List<Fault> ofLinks = faults.stream()
                .filter(FaultTimes::affectsLinks)
                .sorted(Comparator.comparing(Fault::at))
                .toList();
        for (Fault fault : ofLinks) {
            Duration end = ends.of(fault);
            if (end != null) {
                since = fault.at().compareTo(settled) > 0 ? fault.at() : since;
                until = end.compareTo(until) > 0 ? end : until;
                settled = until.plus(settling.apply(until.minus(since)));
            }
        }
        Duration last = lastArrivalOfAnyType(delays(ofLinks, ends));
        return last.compareTo(settled) > 0 ? last : settled;
    }

    /**
     * Returns the plan without its last fault that cuts the link between exactly two nodes, or empty if it has no such
     * fault.
     */
    static Optional<FaultPlan> withoutLastLinkCut(FaultPlan plan) {
        return plan.faults().stream()
                .filter(FaultTimes::cutsOneLink)
                .max(Comparator.comparing(Fault::at))
                .map(cut -> {
                    List<Fault> others = new ArrayList<>(plan.faults());
                    others.remove(cut);
                    return new FaultPlan(others);
                });
    }

    private static boolean cutsOneLink(Fault fault) {
        return fault instanceof LinkFault.OneWay oneWay
                ? oneWay.from().size() == 1 && oneWay.to().size() == 1
                : fault instanceof LinkFault.Partition partition
                        && partition.groups().size() == 2
                        && partition.targets().size() == 2;
    }

    /** Returns whether a fault, or one that it may inject, acts on links. */
    static boolean affectsLinks(Fault fault) {
        return withInjected(fault).anyMatch(each -> FaultType.of(each).scope() == FaultType.Scope.LINKS);
    }

    /**
     * The longest delay that a fault adds while it is active.
     *
     * @param type the only type of message that it delays, or null for all
     */
    private record Delay(@Nullable String type, Duration from, Duration until, Duration longest) {}

    private static List<Delay> delays(List<Fault> faults, FaultEnds ends) {
        List<Delay> delays = new ArrayList<>();
        for (Fault fault : faults) {
            Duration longest = withInjected(fault).map(FaultTimes::longestDelay).reduce(Duration.ZERO, Duration::plus);
            Duration end = longest.isZero() ? null : ends.of(fault);
            if (end != null) {
                String type = fault instanceof LinkFault.DelayMessages late ? TypeNames.matchedBy(late.type()) : null;
                delays.add(new Delay(type, fault.at(), end, longest));
            }
        }
        return delays;
    }

    /** A message has one type, so the delays of different types do not add up. */
    private static Duration lastArrivalOfAnyType(List<Delay> delays) {
        return delays.stream()
                .map(delay -> Optional.ofNullable(delay.type))
                .distinct()
                .map(type -> lastArrival(delays, type.orElse(null)))
                .reduce(Duration.ZERO, Comparators::max);
    }

    /**
     * Returns the latest arrival of a message that is sent just before a delay fault ends, and is delayed by all faults
     * active at that time.
     *
     * @param type the type of the message, or null for one that no fault names
     */
    private static Duration lastArrival(List<Delay> delays, @Nullable String type) {
        TreeMap<Duration, Duration> beginning = new TreeMap<>();
        TreeMap<Duration, Duration> ending = new TreeMap<>();
        for (Delay delay : delays) {
            if (delay.type == null || delay.type.equals(type)) {
                beginning.merge(delay.from, delay.longest, Duration::plus);
                ending.merge(delay.until, delay.longest, Duration::plus);
            }
        }
        Duration latest = Duration.ZERO;
        Duration delay = Duration.ZERO;
        for (Map.Entry<Duration, Duration> end : ending.entrySet()) {
            while (!beginning.isEmpty() && beginning.firstKey().compareTo(end.getKey()) <= 0) {
                delay = delay.plus(beginning.pollFirstEntry().getValue());
            }
            Duration arrival = end.getKey().plus(delay);
            latest = arrival.compareTo(latest) > 0 ? arrival : latest;
            delay = delay.minus(end.getValue());
        }
        return latest;
    }

    /** Returns a fault and all faults that it may inject. */
    static Stream<Fault> withInjected(Fault fault) {
        return Stream.concat(Stream.of(fault), FaultType.handler(fault).mayInject(fault).stream());
    }

    private static Duration longestDelay(Fault fault) {
        Duration delay = longest(FaultType.handler(fault).delay(fault));
        return FaultType.limitsBandwidth(fault) ? delay.plus(LinkRule.Limit.RELEASE_DELAY) : delay;
    }

    /** Returns the maximum of a delay, or an extreme quantile if it is unbounded. */
    private static Duration longest(DurationDistribution delay) {
        if (delay instanceof DurationDistribution.Uniform uniform) {
            return uniform.max();
        }
        double mean = delay.nanos().mean();
        return Duration.ofNanos((long) (delay instanceof DurationDistribution.Constant ? mean : LONG_TAIL * mean));
    }

    /**
     * Returns the reason why {@link #healed} is empty. It names a permanent loss of the quorum if that can be proven.
     *
     * @param quorum null if the membership is unknown
     */
    static String whyNotHealed(FaultPlan plan, Cluster cluster, @Nullable Quorum quorum) {
        FaultEnds ends = new FaultEnds(plan);
        List<Fault> endless = plan.faults().stream()
                .filter(fault -> fault.isHealed() && ends.of(fault) == null)
                .sorted(Comparator.comparing(Fault::at))
                .toList();
        if (endless.isEmpty()) {
            return "more replicas may be Byzantine than the protocol tolerates";
        }
        if (quorum != null && whyNoQuorum(endless, cluster, quorum) != null) {
            // a fault never increases connectivity, so binary search finds the one that breaks the quorum
            int enough = 0;
            int tooMany = endless.size();
            while (tooMany - enough > 1) {
                int middle = (enough + tooMany) / 2;
                if (whyNoQuorum(endless.subList(0, middle), cluster, quorum) != null) {
                    tooMany = middle;
                } else {
                    enough = middle;
                }
            }
            return "no quorum since "
                    + DurationText.format(endless.get(tooMany - 1).at()) + " ("
                    + whyNoQuorum(endless.subList(0, tooMany), cluster, quorum) + ")";
        }
        return "a fault never heals: " + endless.get(0).text(cluster);
    }

    /** Returns why there is no quorum while all of these faults are active, or null. */
    private static @Nullable String whyNoQuorum(List<Fault> faults, Cluster cluster, Quorum quorum) {
        QuorumConnectivity connectivity = new QuorumConnectivity(cluster);
        faults.stream().filter(fault -> !FaultType.sparesATransport(fault)).forEach(connectivity::begin);
        return connectivity.whyNoQuorum(quorum);
    }

    /**
     * Returns the maximum number of replicas that are Byzantine at the same time. Each fault that targets a role may
     * hit a different replica.
     */
    public static long byzantineReplicas(FaultPlan plan, Cluster cluster, boolean recoversByReboot) {
        List<NodeFault> changes = plan.faults().stream()
                .filter(fault -> FaultType.of(fault).category() == FaultType.Category.ATTACKS
                        || FaultType.of(fault) == FaultType.REBOOT)
                .map(NodeFault.class::cast)
                .sorted(Comparator.comparing(Fault::at))
                .toList();
        long byRole = 0;
        BitSet byzantine = new BitSet();
        long most = 0;
        for (NodeFault change : changes) {
            boolean isByzantine = FaultType.of(change).category() == FaultType.Category.ATTACKS;
            if (change.node().isRole()) {
                byRole += isByzantine ? 1 : 0;
            } else if (cluster.isReplica(change.node().id()) && (isByzantine || recoversByReboot)) {
                byzantine.set(change.node().id(), isByzantine);
            }
            most = Math.max(most, byRole + byzantine.cardinality());
        }
        return most;
    }

    /** Returns when each fault of a plan was in effect, in a run that ended at the given time. */
    public static List<FaultWindow> windows(FaultPlan plan, Cluster cluster, long endNanos) {
        List<FaultWindow> windows = new ArrayList<>();
        FaultEnds ends = new FaultEnds(plan);
        for (Fault fault : plan.faults()) {
            Duration end = ends.of(fault);
            long until = end == null ? endNanos : Math.min(endNanos, end.toNanos());
            long from = Math.min(endNanos, fault.at().toNanos());
            windows.add(new FaultWindow(fault.text(cluster), from / NANOS_PER_SECOND, until / NANOS_PER_SECOND));
        }
        return List.copyOf(windows);
    }
}
