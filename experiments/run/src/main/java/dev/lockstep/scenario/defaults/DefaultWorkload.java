package dev.lockstep.scenario.defaults;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.SizedProtocol;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.OperationKinds;
import dev.lockstep.workload.OperationMix;
import dev.lockstep.workload.Rate;
import dev.lockstep.workload.Workload;
import dev.lockstep.workload.Workloads;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The workload of a scenario that sets none: {@link OpenLoop#defaults} with only the operations that the protocol
 * supports, and at the {@link DefaultRate} of its cluster.
 */
@Internal
public final class DefaultWorkload {
    public static final String FIELD = "workload";

    static final String OPEN_LOOP = "workload.openLoop";
    private static final OpenLoop USUAL = OpenLoop.defaults();

    private DefaultWorkload() {}

    /** Returns the default workload. The arguments need not be valid, because the scenario is validated later. */
    public static Workload of(DefaultRate own, Record options, int clients, UnsetFields unset) {
        Protocol<?> protocol = Protocols.named(own.protocol());
        if (clients < 1
                || own.groups() < 1
                || !protocol.defaultOptions().getClass().isInstance(options)) {
            return USUAL;
        }
        DefaultRate rate = own.orShared(unset);
        OpenLoop load = USUAL.withArrivals(rate.arrivals()).withRate(Rate.steady(rate.perSecond()));
        return OperationKinds.restrict(load, OperationKinds.supported(protocol, options, load));
    }

    /** Gives the parts of a workload that the user has not set the defaults of the cluster. */
    public static Workload complete(Workload workload, DefaultRate own, Record options, UnsetFields unset) {
        OperationMix mix = DefaultMix.of(Protocols.named(own.protocol()), options);
        return OmittedLoad.complete(DefaultMix.applyTo(workload, mix), unset, own, mix);
    }

    /** Returns whether the arrivals follow the default rate. */
    public static boolean hasDefaultArrivals(LoadSetup scenario) {
        return loopsAtDefaultRate(scenario).stream().anyMatch(loop -> hasDefaultArrivals(scenario, loop));
    }

    static boolean hasDefaultArrivals(LoadSetup scenario, String loop) {
        return isUsedBy(scenario) || scenario.unset().contains(loop + OmittedLoad.ARRIVALS);
    }

    /** Returns the paths of the open loops whose rate the user has not set. */
    static List<String> loopsAtDefaultRate(LoadSetup scenario) {
        return isUsedBy(scenario) ? List.of(OPEN_LOOP) : OmittedLoad.loopsWithoutRate(scenario.unset());
    }

    /** Returns whether a scenario has clients and sets no workload. */
    public static boolean isUsedBy(LoadSetup scenario) {
        return scenario.clients() > 0 && scenario.unset().contains(FIELD);
    }

    static boolean hasDefaultRate(LoadSetup scenario) {
        return isUsedBy(scenario)
                ? !scenario.workload().equals(OperationKinds.IDLE)
                : scenario.clients() > 0 && !loopsAtDefaultRate(scenario).isEmpty();
    }

    /** Returns the most replicas per group with which a scenario may run. Setting a rate or duration lifts the limit. */
    public static int maxReplicas(LoadSetup scenario) {
        return DefaultRate.canShare(scenario)
                        && scenario.unset().contains("duration")
                        && Protocols.named(scenario.protocol()) instanceof SizedProtocol sized
                ? sized.maxAffordableReplicas()
                : Integer.MAX_VALUE;
    }

    /**
     * Rejects a cluster that has more than {@link #maxReplicas}.
     *
     * @throws InvalidInputException with a size that fits, and the settings that run it anyway
     */
    public static void requireAffordable(LoadSetup scenario) {
        long maxNodes = (long) maxReplicas(scenario) * scenario.groups();
        if (scenario.nodes() > maxNodes) {
            throw new InvalidInputException("nodes=" + scenario.nodes() + " must be at most " + maxNodes + " for "
                    + scenario.protocol()
                    + " with the default workload and duration, because even a few operations take"
                    + " long to simulate: use --set nodes=" + maxNodes + ", or run it anyway with --set duration="
                    + DurationText.format(scenario.duration()));
        }
    }

    /** Returns a note if the default rate was lowered for this scenario. */
    public static Optional<String> note(LoadSetup scenario) {
        if (!hasDefaultRate(scenario) || isSameLoad(scenario.workload(), USUAL)) {
            return Optional.empty();
        }
        String loop = loopsAtDefaultRate(scenario).get(0);
        return DefaultRate.sharedIn(scenario)
                .map(rate -> rate.sharedNote(loop))
                .or(() -> Optional.of(DefaultRate.of(scenario))
                        .filter(DefaultRate::isLowered)
                        .map(rate -> rate.note(loop)));
    }

    /** Returns a warning if scenarios that are compared have different loads because a default was adapted. */
    public static Optional<String> differenceAmong(List<? extends LoadSetup> scenarios) {
        boolean isAdapted =
                scenarios.stream().anyMatch(scenario -> isUsedBy(scenario) && !isSameLoad(scenario.workload(), USUAL));
        // an arm that sets a field other than the rate differs on purpose
        List<? extends LoadSetup> others = scenarios.stream()
                .filter(scenario -> isUsedBy(scenario) || !hasDefaultRate(scenario))
                .toList();
        boolean differs = isAdapted && differ(others, scenario -> Workloads.withFixedStart(scenario.workload()));
        if (differs && differ(others, DefaultWorkload::withoutDefaultMix)) {
            return Optional.of("these runs have different loads, because the default workload depends on "
                    + (differ(scenarios, LoadSetup::groups) ? "groups, " : "")
                    + "protocol and nodes; set workload in all of them to compare them under the same load");
        }
        return differs || DefaultMix.differsAmong(scenarios)
                ? Optional.of(
                        "these protocols run different kinds of operations; set the workload's operations to compare them under the same load")
                : Optional.empty();
    }

    private static Workload withoutDefaultMix(LoadSetup scenario) {
        Workload load = Workloads.withFixedStart(scenario.workload());
        return DefaultRate.canShare(scenario) && load instanceof OpenLoop open
                ? open.withOperations(USUAL.operations())
                : load;
    }

    /** Waiting for the cluster changes only the start-up, so it makes no other load. */
    private static boolean isSameLoad(Workload first, Workload second) {
        return Workloads.withFixedStart(first).equals(Workloads.withFixedStart(second));
    }

    private static boolean differ(List<? extends LoadSetup> scenarios, Function<LoadSetup, Object> property) {
        return scenarios.stream().map(property).distinct().count() > 1;
    }
}
