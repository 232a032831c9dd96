package dev.lockstep.scenario.engine;

import com.google.common.collect.Sets;
import dev.lockstep.host.Observer;
import dev.lockstep.host.PartitionedObserver;
import dev.lockstep.scenario.checks.RunChecks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides how each observer receives events while a simulation runs on several threads.
 *
 * <p>An observer is deferred only if it {@linkplain Observer#isDeferrable declares} that to be safe, or if its protocol does so
 * for all of its observers. Any other observer receives each event as it happens. With several partitions that would mean
 * concurrent calls, so unless it is a {@link PartitionedObserver}, the run stays on one thread.
 */
final class ObserverDelivery {

    private final boolean isPartitioned;
    private final boolean protocolAllows;
    private final boolean hasKnownFailures;
    private final Set<Observer> ofProtocol = Sets.newIdentityHashSet();
    private final Set<Observer> readByFaults = Sets.newIdentityHashSet();
    private final List<Observer> builtIn = new ArrayList<>();
    private final List<Observer> ofCaller;

    ObserverDelivery(RunComponents components, RunChecks checks, List<Observer> ofCaller, boolean isPartitioned) {
        this.isPartitioned = isPartitioned;
        this.ofCaller = ofCaller;
        protocolAllows = components.deployment().allowsDeferredObservers();
        hasKnownFailures = components.scenario().checks().known() != null;
        readByFaults.addAll(components.roleObservers());
        ofProtocol.addAll(components.roleObservers());
        ofProtocol.addAll(components.measurements().ofProtocol());
        ofProtocol.addAll(checks.ofProtocol());
        components.observers(builtIn::add, builtIn::add);
        checks.monitor().ifPresent(builtIn::add);
        builtIn.addAll(checks.active());
    }

    /**
     * Returns whether a single cluster may defer its observers. With known failures, a late check could excuse a wait by a
     * crash that came after it.
     */
    boolean allowsPipeline() {
        return protocolAllows && !hasKnownFailures;
    }

    List<Observer> ofCaller() {
        return ofCaller;
    }

    /** Returns whether an observer receives its events late, on another thread. */
    boolean isDeferred(Observer observer) {
        // only with partitions is the start of a fault a barrier, at which the deferred observers have caught up
        if (isPartitioned ? separatesPartitions(observer) : readByFaults.contains(observer)) {
            return false;
        }
        return observer.isDeferrable() || (protocolAllows && ofProtocol.contains(observer));
    }

    /**
     * Returns whether a check receives each event on the same thread as one of the run's own observers, with no other event
     * in between. The caller's observers are notified between the two, and may publish events unless they are deferrable.
     */
    boolean deliversTogether(Observer observer, Observer check) {
        return isDeferred(observer) == isDeferred(check) && ofCaller.stream().allMatch(Observer::isDeferrable);
    }

    /** Returns why the observers prevent the partitions from running in parallel, if they do. */
    Optional<String> obstacle() {
        if (!isPartitioned) {
            return Optional.empty();
        } else if (ofCaller.stream().anyMatch(this::needsOneThread)) {
            return Optional.of(SimulatedRun.OBSERVED);
        }
        return builtIn.stream()
                .filter(this::needsOneThread)
                .findFirst()
                .map(observer -> ofProtocol.contains(observer)
                        ? "the protocol has roles or an execution order, and does not override allowsDeferredObservers()"
                        : observer.getClass().getSimpleName() + " must receive each event as it happens");
    }

    private static boolean separatesPartitions(Observer observer) {
        return observer instanceof PartitionedObserver partitioned && partitioned.isPartitioned();
    }

    private boolean needsOneThread(Observer observer) {
        return !separatesPartitions(observer)
                && !isDeferred(observer)
                && !observer.interests().isEmpty();
    }
}
