package dev.lockstep.property;

import com.google.common.collect.MapMaker;
import dev.lockstep.scenario.Scenario;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the try to which a run belongs: the one that received its scenario, or else the one that executes or has started
 * the calling thread.
 *
 * <p>Equality cannot identify a scenario, because two tests may have equal ones and a property may change its own. So
 * each try receives new instances of the name and the description, which a builder passes on to a changed scenario. Only
 * the instances count, never their text.
 */
final class CurrentTry {

    /** Weak keys are compared by identity. */
    private static final Map<String, ExploredTry> BY_LABEL =
            new MapMaker().weakKeys().makeMap();

    private static final ThreadLocal<@Nullable ExploredTry> BY_THREAD = new InheritableThreadLocal<>();

    private CurrentTry() {}

    /** Returns an equal scenario that leads to the try, until its property ends. */
    static Scenario labelled(Scenario scenario, ExploredTry owner) {
        return scenario.edit()
                .name(label(scenario.name(), owner))
                .description(label(scenario.description(), owner))
                .toScenario();
    }

    private static String label(String text, ExploredTry owner) {
        String label = new String(text.toCharArray());
        BY_LABEL.put(label, owner);
        return label;
    }

    /** Returns whether a scenario is a {@linkplain #labelled labelled} one, or was built from it. */
    @SuppressWarnings("ReferenceEquality") // equal texts are different labels
    static boolean isBuiltFrom(Scenario labelled, Scenario scenario) {
        return labelled.name() == scenario.name() || labelled.description() == scenario.description();
    }

    /** Forgets the tries of a property that has ended. */
    static void forget(RunningProperty property) {
        BY_LABEL.values().removeIf(owner -> owner.property().equals(property));
    }

    /** Executes a try on this thread. */
    static <T> T during(ExploredTry current, Supplier<T> attempt) {
        ExploredTry outer = BY_THREAD.get();
        BY_THREAD.set(current);
        try {
            return attempt.get();
        } finally {
            BY_THREAD.set(outer);
        }
    }

    /** Returns the try of a run. It has ended if the property did not wait for the run. */
    static Optional<ExploredTry> of(Scenario scenario) {
        Optional<ExploredTry> receiver = Stream.of(scenario.name(), scenario.description())
                .flatMap(label -> Stream.ofNullable(BY_LABEL.get(label)))
                .findFirst();
        return receiver.filter(found -> !found.hasEnded())
                .or(() -> ofThread().filter(ExploredTry::isOnThisThread))
                .or(() -> receiver)
                .or(CurrentTry::ofThread);
    }

    /** Returns the try in progress that executes or has started this thread. */
    static Optional<ExploredTry> ofThread() {
        // a worker of a shared pool serves other tests too, whichever happened to start it
        boolean isShared = Thread.currentThread() instanceof ForkJoinWorkerThread;
        return Optional.ofNullable(BY_THREAD.get())
                .filter(found -> !found.hasEnded() && (found.isOnThisThread() || !isShared));
    }
}
