package dev.lockstep.scenario.defaults;

import dev.lockstep.data.UnsetFields;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.SizedProtocol;
import dev.lockstep.protocol.Sizing;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.workload.Arrivals;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.Rate;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The rate and arrivals of the {@link DefaultWorkload} of one cluster. Runs that are compared share the lowest, so that
 * their differences do not come from the load.
 *
 * <p>With n replicas per group, the rate is 1,000 per second, or less: 50,000 / n for Raft, rumors and the gossip
 * stores, 50,000 / n² for PBFT, 10,000 / n for broadcasts and user events, and 7,000 / n for Gossipsub. From 500
 * replicas, that of Raft and PBFT falls by another factor of n / 500.
 *
 * @param protocol the name of the protocol
 * @param nodes the replicas of all groups
 * @param groups at least 1
 */
@Internal
public record DefaultRate(String protocol, int nodes, int groups) {
    private static final double USUAL = ((Rate.Steady) OpenLoop.defaults().rate()).perSecond();

    /** Three operations per group in the default minute. */
    private static final double MIN = 0.05;

    /** At a lower rate arrivals are evenly spaced, so that a short run has operations with every seed. */
    private static final double MIN_POISSON = 10;

    private static final Comparator<DefaultRate> LOWEST_FIRST = Comparator.comparingDouble(DefaultRate::perSecond)
            .thenComparing(rate -> rate.arrivals() != Arrivals.CONSTANT);

    /** Returns the default rate of a scenario: its own, or the one that it shares. */
    public static DefaultRate of(LoadSetup scenario) {
        return new DefaultRate(scenario.protocol(), scenario.nodes(), scenario.groups()).orShared(scenario.unset());
    }

    /** Returns the rate that these scenarios must share, or empty if their defaults do not differ. */
    public static Optional<DefaultRate> sharedBy(List<? extends LoadSetup> scenarios) {
        return lowestIfDifferent(scenarios.stream()
                .filter(DefaultRate::canShare)
                .map(DefaultRate::of)
                .toList());
    }

    /** Returns the lowest rate, or empty if all are the same. */
    public static Optional<DefaultRate> lowestIfDifferent(List<DefaultRate> rates) {
        return rates.stream()
                .min(LOWEST_FIRST)
                .filter(lowest -> rates.stream().anyMatch(rate -> LOWEST_FIRST.compare(lowest, rate) < 0));
    }

    /** Returns whether a scenario has operations at a default rate. */
    public static boolean canShare(LoadSetup scenario) {
        return DefaultWorkload.hasDefaultRate(scenario);
    }

    /** Returns the rate that a scenario shares with others, if it does. */
    public static Optional<DefaultRate> sharedIn(LoadSetup scenario) {
        return canShare(scenario)
                ? Optional.of(of(scenario))
                        .filter(rate ->
                                scenario.unset().attached(DefaultRate.class).equals(Optional.of(rate)))
                : Optional.empty();
    }

    DefaultRate orShared(UnsetFields unset) {
        return unset.attached(DefaultRate.class)
                .filter(shared -> LOWEST_FIRST.compare(shared, this) <= 0)
                .orElse(this);
    }

    /** Returns the operations per second of all clients and groups together. */
    public double perSecond() {
        if (!(Protocols.named(protocol) instanceof SizedProtocol sized)) {
            return USUAL;
        }
        Sizing sizing = sized.sizing(nodes / groups);
        double rate = Math.max(MIN * groups, sizing.affordableRate());
        return BigDecimal.valueOf(Math.min(USUAL, rate))
                .round(new MathContext(2, RoundingMode.DOWN))
                .doubleValue();
    }

    public Arrivals arrivals() {
        return isLowered() && perSecond() / groups < MIN_POISSON
                ? Arrivals.CONSTANT
                : OpenLoop.defaults().arrivals();
    }

    /** Returns whether this is less than the rate of a small cluster. */
    public boolean isLowered() {
        return perSecond() < USUAL;
    }

    /** Returns the assignments that give a scenario without a workload this load at any size. */
    public List<String> assignments() {
        return assignments(DefaultWorkload.OPEN_LOOP, true);
    }

    private List<String> assignments(String loop, boolean withArrivals) {
        String rate = loop + OmittedLoad.RATE + "=" + text(perSecond());
        return withArrivals ? List.of(rate, loop + OmittedLoad.ARRIVALS + "=" + arrivals()) : List.of(rate);
    }

    /** Returns the assignments that keep a scenario's shared load outside its study. */
    public static List<String> sharedAssignments(LoadSetup scenario) {
        return sharedIn(scenario).stream()
                .flatMap(rate -> DefaultWorkload.loopsAtDefaultRate(scenario).stream()
                        .flatMap(loop ->
                                rate.assignments(loop, DefaultWorkload.hasDefaultArrivals(scenario, loop)).stream()))
                .toList();
    }

    /** Returns the note for runs that share this rate. */
    public String sharedNote() {
        return sharedNote(DefaultWorkload.OPEN_LOOP);
    }

    String sharedNote(String loop) {
        return "the compared runs share the lowest default load, that of " + cluster() + ": " + amount(loop);
    }

    String note(String loop) {
        return "the default load of " + cluster() + " is " + amount(loop);
    }

    /** Names the cluster, as in {@code pbft with nodes=100}. */
    public String cluster() {
        return protocol + " with nodes=" + nodes + (groups > 1 ? " and groups=" + groups : "");
    }

    private String amount(String loop) {
        return text(perSecond()) + " operations/s in total instead of " + text(USUAL) + "; set " + loop
                + OmittedLoad.RATE + " for another";
    }

    public static String text(double rate) {
        return BigDecimal.valueOf(rate).stripTrailingZeros().toPlainString();
    }
}
