package dev.lockstep.scenario;

import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeFeature;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.SizedProtocol;
import dev.lockstep.protocol.Sizing;
import dev.lockstep.workload.Arrivals;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.OperationKinds;
import dev.lockstep.workload.Rate;
import dev.lockstep.workload.Workload;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;

/**
 * The workload of a scenario that sets none: {@link OpenLoop#defaults} with only the operations that the protocol
 * supports, and at a lower rate in a very large cluster.
 */
@Internal
public final class DefaultWorkload {
    static final String FIELD = "workload";

    private static final OpenLoop USUAL = OpenLoop.defaults();
    private static final double USUAL_RATE = ((Rate.Steady) USUAL.rate()).perSecond();

    /** Six operations in the default minute. */
    private static final double MIN_RATE = 0.1;

    /** At a lower rate arrivals are evenly spaced, so that a short run has operations with every seed. */
    private static final double MIN_POISSON_RATE = 10;

    private DefaultWorkload() {}

    /** Returns the default workload. The arguments need not be valid, because the scenario is validated later. */
    static Workload of(String protocolName, Record options, int nodes, int clients, int groups, int revision) {
        Protocol<?> protocol = Protocols.named(protocolName);
        if (!RuntimeFeature.ADAPTED_DEFAULT_LOAD.isIn(revision)
                || clients < 1
                || groups < 1
                || !protocol.defaultOptions().getClass().isInstance(options)) {
            return USUAL;
        }
        double rate = rate(protocol, nodes, groups);
        Arrivals arrivals =
                rate / groups < MIN_POISSON_RATE && rate < USUAL_RATE ? Arrivals.CONSTANT : USUAL.arrivals();
        OpenLoop load = new OpenLoop(arrivals, rate, USUAL.start(), USUAL.stop(), USUAL.operations());
        return OperationKinds.restrict(load, OperationKinds.supported(protocol, options, load));
    }

    /** Returns a scenario with the default workload of a revision other than its own, unless it sets a workload. */
    static Scenario asIn(int revision, Scenario scenario) {
        if (revision == scenario.effectiveRevision() || !isUsedBy(scenario)) {
            return scenario;
        }
        Workload load = of(
                scenario.protocol(),
                scenario.options(),
                scenario.nodes(),
                scenario.clients(),
                scenario.groups(),
                revision);
        return load.equals(scenario.workload())
                ? scenario
                : scenario.toBuilder().workload(load).unvalidated();
    }

    /** Returns the default rate of all groups together, in operations per second. */
    static double rate(Protocol<?> protocol, int nodes, int groups) {
        double affordable = protocol instanceof SizedProtocol sized
                ? sized.sizing(nodes / groups).affordableRate()
                : Sizing.ANY_RATE;
        return oneDigit(Math.min(USUAL_RATE, Math.max(MIN_RATE * groups, affordable)))
                .doubleValue();
    }

    /** Rounds down to one significant digit. */
    static BigDecimal oneDigit(double value) {
        return BigDecimal.valueOf(value)
                .round(new MathContext(1, RoundingMode.DOWN))
                .stripTrailingZeros();
    }

    /** Returns whether a scenario has clients and sets no workload. */
    public static boolean isUsedBy(Scenario scenario) {
        return scenario.clients() > 0 && scenario.unset().contains(FIELD);
    }

    /** Returns a note if the default rate was lowered for this scenario. */
    static Optional<String> note(Scenario scenario) {
        if (!isUsedBy(scenario)
                || scenario.workload().equals(USUAL)
                || scenario.workload().equals(OperationKinds.IDLE)) {
            return Optional.empty();
        }
        double rate = rate(Protocols.named(scenario.protocol()), scenario.nodes(), scenario.groups());
        return rate == USUAL_RATE
                ? Optional.empty()
                : Optional.of("the default load of " + scenario.protocol() + " with nodes=" + scenario.nodes() + " is "
                        + oneDigit(rate).toPlainString() + " op/s instead of "
                        + oneDigit(USUAL_RATE).toPlainString()
                        + "; set workload.openLoop.rate for another");
    }

    /** Returns a warning if scenarios that are compared have different loads because a default was adapted. */
    public static Optional<String> differenceAmong(List<Scenario> scenarios) {
        boolean isAdapted = scenarios.stream()
                .anyMatch(scenario -> isUsedBy(scenario) && !scenario.workload().equals(USUAL));
        if (!isAdapted && DefaultMix.differsAmong(scenarios)) {
            return Optional.of(
                    "these protocols run different kinds of operations; set the workload's operations to compare them under the same load");
        }
        return isAdapted
                        && scenarios.stream().map(Scenario::workload).distinct().count() > 1
                ? Optional.of(
                        "these runs have different loads, because the default workload depends on protocol and nodes;"
                                + " set workload to compare them under the same load")
                : Optional.empty();
    }
}
