package dev.lockstep.scenario.engine;

import dev.lockstep.check.FailedCode;
import dev.lockstep.check.Undecided;
import dev.lockstep.kernel.SimulationHooks;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Detects threads that nodes create during a run. It relies on {@link InheritableThreadLocal#childValue}, which is
 * called whenever a thread is created, so a run that creates none has no overhead.
 */
final class ThreadStartDetector extends InheritableThreadLocal<ThreadStartDetector> implements AutoCloseable {

    /**
     * The {@code repeatable} check: no node starts a real thread, and a failure recurs on one thread. Otherwise it is
     * undecided. Only {@code doctor} tests determinism in general.
     */
    static final String CHECK = "repeatable";

    private static final int MAX_NAMES = 5;

    private final Set<String> callSites = new LinkedHashSet<>();
    private Set<Thread> before = Set.of();

    private ThreadStartDetector() {}

    /** Starts to detect the threads that the calling thread creates. */
    static ThreadStartDetector start() {
        ThreadStartDetector threads = new ThreadStartDetector();
        threads.set(threads);
        return threads;
    }

    /** Called on the parent thread when it creates a thread. */
    @Override
    protected synchronized ThreadStartDetector childValue(ThreadStartDetector parentValue) {
        List<StackTraceElement> frames = Arrays.stream(new Throwable().getStackTrace())
                .filter(frame -> !frame.getClassName().equals(ThreadStartDetector.class.getName()))
                .toList();
        // ignore threads created outside a node's callback, for example to display progress
        if (frames.stream().anyMatch(frame -> frame.getClassName().equals(SimulationHooks.CALLBACK_CLASS))
                && !isOfRuntime(frames)) {
            if (callSites.isEmpty()) {
                before = Thread.getAllStackTraces().keySet();
            }
            FailedCode.locationUnderTest(frames).ifPresent(callSites::add);
        }
        return parentValue;
    }

    /**
     * Returns whether the thread runtime creates the thread. Its carrier threads run one at a time, in an order that
     * the seed determines.
     */
    private static boolean isOfRuntime(List<StackTraceElement> frames) {
        return frames.stream().anyMatch(frame -> frame.getClassName().startsWith("dev.lockstep.threads."));
    }

    /** Returns an undecided {@code repeatable} check if nodes have created threads. */
    synchronized Optional<Undecided> undecided() {
        if (callSites.isEmpty()) {
            return Optional.empty();
        }
        Set<String> names = new TreeSet<>();
        Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !before.contains(thread))
                .map(Thread::getName)
                .forEach(names::add);
        String alive = names.isEmpty()
                ? "which have ended"
                : "which are still running: "
                        + String.join(", ", names.stream().limit(MAX_NAMES).toList())
                        + (names.size() > MAX_NAMES ? " and others" : "");
        return Optional.of(new Undecided(
                CHECK,
                "the whole run",
                0,
                "nodes started their own threads, created at " + String.join(", ", callSites) + ", " + alive
                        + "; the timing of such threads is nondeterministic"));
    }

    @Override
    public void close() {
        remove();
    }
}
