package dev.lockstep.fault;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.network.LinkSet;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The behaviour of one {@linkplain FaultType kind of fault}: how it is injected, described and shrunk. */
@Internal
public abstract class FaultHandler<F extends Fault> {

    private final Class<F> faultClass;

    FaultHandler(Class<F> faultClass) {
        this.faultClass = faultClass;
    }

    final Class<F> faultClass() {
        return faultClass;
    }

    /** Schedules what must happen before the fault at this position of the plan begins. */
    void prepare(F fault, int index, FaultInjector injector) {}

    /** Applies a fault whose roles are resolved. Its window is already open, unless it happens at one instant. */
    abstract Injection inject(F fault, ActiveFault window, FaultInjector injector);

    /**
     * Why the fault at this position has had no effect, or null if it has had one.
     *
     * @param reason the same as far as its window shows; a kind may know more from the rest of the run
     */
    @Nullable
    String whyNoEffect(F fault, int index, @Nullable String reason, FaultInjector injector) {
        return reason;
    }

    /** See {@link Fault#text()}. */
    abstract String text(F fault);

    /** The start of the fault as a clause of a causal trace, without the time. */
    public abstract String began(F fault);

    /** The end of the fault as a clause of a causal trace. */
    public abstract String ended(F fault);

    /** See {@link FaultType#subjects}. */
    List<NodeTarget> subjects(F fault) {
        return fault.targets();
    }

    /** The targets that must have a node when the fault begins. */
    public List<NodeTarget> requiredAtStart(F fault) {
        return fault.targets();
    }

    /** See {@link FaultType#span}. */
    @Nullable
    Duration span(F fault) {
        return fault.window();
    }

    /** The most faults that it can inject, with their relative times and targets. */
    public List<Fault> mayInject(F fault) {
        return List.of();
    }

    /** Why the fault is invalid in a cluster, as {@code name=value must ...}, or null. Targets are checked by the plan. */
    @Nullable
    String problem(F fault, Cluster cluster, Behaviours behaviours) {
        return null;
    }

    /**
     * The fault with node ids only.
     *
     * @param roles maps each target to an id
     * @param key of the fault's random draws
     */
    Fault resolve(F fault, UnaryOperator<NodeTarget> roles, Cluster cluster, long key) {
        return fault.aimed(roles);
    }

    /** The links that a resolved fault blocks, or null if this kind blocks none. */
    public @Nullable LinkSet cut(F fault, Cluster cluster) {
        return null;
    }

    /** What the fault adds to the travel time of a message. */
    public DurationDistribution delay(F fault) {
        return DurationDistribution.ZERO;
    }

    /** Faults of a simpler shape. Roles, times and numbers are shrunk in the same way for all kinds, and not here. */
    public Stream<Fault> simpler(F fault) {
        return Stream.empty();
    }

    /** The complexity of the fault's shape, which the shrinker adds to that of its components. */
    public long shapeComplexity(F fault) {
        return 0;
    }

    /** What is left of the fault if only some nodes remain. */
    public Optional<Fault> restrict(F fault, Predicate<NodeTarget> remains) {
        return fault.targets().stream().allMatch(remains) ? Optional.of(fault) : Optional.empty();
    }
}
