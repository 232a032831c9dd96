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

    /** The multipliers that a fault applies to the CPU and disk times of its nodes. */
    public record Slowdown(double cpuFactor, double diskFactor) {}

    private final Class<F> faultClass;

    FaultHandler(Class<F> faultClass) {
        this.faultClass = faultClass;
    }

    final Class<F> faultClass() {
        return faultClass;
    }

    /** Readies the host for a fault that the plan contains, even if only a trigger would inject it. */
    void expect(F fault, FaultInjector injector) {}

    /** Schedules any work that must precede the fault at {@code index} in the plan. */
    void prepare(F fault, int index, FaultInjector injector) {}

    /** Applies a fault whose roles are resolved. Its window is already open, unless the fault is instantaneous. */
    abstract Injection inject(F fault, ActiveFault window, FaultInjector injector);

    /**
     * Returns why the fault at {@code index} has had no effect, or null if it has had one.
     *
     * @param reason the reason derived from the fault's window alone, which a handler may refine from the rest of the
     *     run
     */
    @Nullable
    String whyNoEffect(F fault, int index, @Nullable String reason, FaultInjector injector) {
        return reason;
    }

    /** See {@link Fault#text()}. */
    abstract String text(F fault);

    /** Describes the start of the fault as a clause of a causal trace, without the time. */
    public abstract String began(F fault, Cluster cluster);

    /** Describes the end of the fault as a clause of a causal trace. */
    public abstract String ended(F fault, Cluster cluster);

    /** See {@link FaultType#subjects}. */
    List<NodeTarget> subjects(F fault) {
        return fault.targets();
    }

    /** Returns the targets that must resolve to a node when the fault begins. */
    public List<NodeTarget> requiredAtStart(F fault) {
        return fault.targets();
    }

    /** See {@link FaultType#span}. */
    @Nullable
    Duration span(F fault) {
        return fault.window();
    }

    /** Returns the largest list of faults that this fault can inject, with their relative times and targets. */
    public List<Fault> mayInject(F fault) {
        return List.of();
    }

    /**
     * Returns why the fault is invalid for a cluster, as {@code name=value must ...}, or null if it is valid. The plan
     * validates the targets.
     */
    @Nullable
    String problem(F fault, Cluster cluster, Behaviours behaviours) {
        return null;
    }

    /**
     * Returns the fault with every target resolved to a node id.
     *
     * @param roles maps each target to an id
     * @param key the key of the fault's random draws
     */
    Fault resolve(F fault, UnaryOperator<NodeTarget> roles, Cluster cluster, long key) {
        return fault.aimed(roles);
    }

    /** Returns the links that a resolved fault blocks, or null if this kind blocks none. */
    public @Nullable LinkSet cut(F fault, Cluster cluster) {
        return null;
    }

    /** Returns the links of one group that cannot count towards the quorum from which progress is owed, or null. */
    public @Nullable LinkSet unusable(F fault, Cluster group) {
        return cut(fault, group);
    }

    /** Returns how the fault slows its nodes, or null if this kind does not. */
    public @Nullable Slowdown slowdown(F fault) {
        return null;
    }

    /** See {@link FaultType#mayLoseSyncedData}. */
    boolean mayLoseSyncedData(F fault) {
        return false;
    }

    /** See {@link FaultType#namedType}. */
    @Nullable
    String type(F fault) {
        return null;
    }

    /** Returns the delay that the fault adds to a message. */
    public DurationDistribution delay(F fault) {
        return DurationDistribution.ZERO;
    }

    /**
     * Returns structurally simpler candidates for shrinking. Roles, times and numbers are shrunk generically elsewhere.
     */
    public Stream<Fault> simpler(F fault) {
        return Stream.empty();
    }

    /** Returns the structural complexity of the fault, which the shrinker adds to that of its components. */
    public long shapeComplexity(F fault) {
        return 0;
    }

    /** Restricts the fault to the remaining nodes, or returns empty if it no longer applies. */
    public Optional<Fault> restrict(F fault, Predicate<NodeTarget> remains) {
        return fault.targets().stream().allMatch(remains) ? Optional.of(fault) : Optional.empty();
    }
}
