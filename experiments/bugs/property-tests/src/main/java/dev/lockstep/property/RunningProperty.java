package dev.lockstep.property;

import com.google.common.collect.Sets;
import dev.lockstep.cluster.TestDirectory;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.execution.CompilerDirectives;
import dev.lockstep.explore.Pins;
import dev.lockstep.property.TriedRuns.TriedRun;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunFailedException;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.store.ConsoleText;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import org.jspecify.annotations.Nullable;

/** One execution of a property: what its generators and tries share, and what it prints before it ends. */
final class RunningProperty {

    private static final ThreadLocal<RunningProperty> CURRENT = new ThreadLocal<>();

    private final String name;
    private final TestDirectory directory;
    private final Method method;
    private final ConsoleProgress progress;
    private final int plannedTries;
    private final Omissions omissions = new Omissions();
    private final ExploredScenarios explored = new ExploredScenarios();
    private boolean isAfterFailure;
    private final AtomicInteger tries = new AtomicInteger();
    private @Nullable Path unshrunk;

    // jqwik shrinks on another thread
    private volatile PropertyChecks checks = new PropertyChecks();
    private volatile Map<Class<?>, Object> firstFailures = new ConcurrentHashMap<>();
    private volatile boolean hasEnded;
    private volatile boolean isFalsified;
    private volatile boolean defersShrinking;

    /** Creates an execution of a number of tries, which is 0 if jqwik's configuration determines it. */
    RunningProperty(TestDirectory directory, Method method, int plannedTries) {
        this.plannedTries = plannedTries;
        this.directory = directory;
        this.name = directory.name();
        this.method = method;
        this.progress = new ConsoleProgress(name);
    }

    /** Returns the property for which this thread generates values. */
    static @Nullable RunningProperty current() {
        return CURRENT.get();
    }

    PropertyExecutionResult execute(PropertyExecutor property) {
        CURRENT.set(this);
        try {
            PropertyExecutionResult result = CompilerDirectives.ofJvm().duringStudy(plannedTries, property::execute);
            return checks.conclude(name, method, omissions, result);
        } finally {
            hasEnded = true;
            CurrentTry.forget(this);
            CURRENT.remove();
        }
    }

    /** Executes the tries. Another hook may request this again after a failure, of which nothing may then remain. */
    PropertyExecutionResult executeTries(PropertyExecutor property) {
        if (isAfterFailure) {
            isFalsified = false;
            defersShrinking = false;
            tries.set(0);
            checks = new PropertyChecks();
            firstFailures = new ConcurrentHashMap<>();
            omissions.forgetTries();
        }
        isAfterFailure = true;
        PropertyExecutionResult result = property.execute();
        if (isFalsified && result.status() == PropertyExecutionResult.Status.SUCCESSFUL) {
            // the later tries were mistaken for shrinking attempts
            result = result.mapToFailed(name + " had a failed try, which a lifecycle hook has hidden");
        }
        isAfterFailure = result.status() != PropertyExecutionResult.Status.SUCCESSFUL;
        return result;
    }

    /** Returns whether a failure equals the first of its type, which shrinking must preserve. The first call records it. */
    boolean isLikeFirstFailure(Object kind) {
        return firstFailures.computeIfAbsent(kind.getClass(), type -> kind).equals(kind);
    }

    boolean hasEnded() {
        return hasEnded;
    }

    PropertyChecks checks() {
        return checks;
    }

    TestDirectory directory() {
        return directory;
    }

    /** Returns the attributes that the parameters with this annotation, or their file, set; empty if that is unknown. */
    Optional<Set<String>> writtenAttributes(Simulated simulated) {
        Parameter[] parameters = method.getParameters();
        boolean fileSetsDuration =
                !simulated.scenario().isEmpty() && SimulatedFile.of(simulated).setsDuration();
        return IntStream.range(0, parameters.length)
                .filter(i -> parameters[i].getType() == Scenario.class
                        && simulated.equals(parameters[i].getAnnotation(Simulated.class)))
                .mapToObj(i -> WrittenAttributes.of(method, i))
                .flatMap(Optional::stream)
                .reduce(Sets::union)
                .map(written -> fileSetsDuration ? Sets.union(written, Set.of("duration")) : written);
    }

    /** Returns whether the annotation is directly on a parameter, and the property does not say how to use edge cases. */
    boolean leavesEdgeCasesOpen(Simulated simulated) {
        Property attributes = method.getAnnotation(Property.class);
        return (attributes == null || attributes.edgeCases() == EdgeCasesMode.NOT_SET)
                && writtenAttributes(simulated).isPresent();
    }

    /** Returns whether a parameter is generated, and has not requested its deadlines. */
    boolean hidesDeadlines(int parameter) {
        Simulated simulated = method.getParameters()[parameter].getAnnotation(Simulated.class);
        return simulated != null && !simulated.liveness();
    }

    /** Returns whether Lockstep generates the faults of a parameter. */
    boolean generatesFaults(int parameter) {
        Simulated simulated = method.getParameters()[parameter].getAnnotation(Simulated.class);
        return simulated != null && !new Pins(List.of(simulated.set())).has("faults");
    }

    Omissions omissions() {
        return omissions;
    }

    ExploredScenarios explored() {
        return explored;
    }

    void beginTry() {
        tries.incrementAndGet();
    }

    /** Returns a listener that prints a line now and then, also within one long run. */
    ProgressListener progress(Scenario scenario) {
        if (isFalsified) {
            progress.update("shrinking");
        } else {
            progress.simulating(List.of(scenario), plannedTries).reached(tries.get() - 1, plannedTries, "");
        }
        return ProgressListener.polling(progress::poll);
    }

    /** Prints progress while a failure is shrunk further and explained. */
    <T> T reporting(Supplier<T> report) {
        if (isFalsified) {
            progress.update("shrinking");
        }
        T result = isFalsified ? progress.during(report) : report.get();
        if (unshrunk != null) {
            unshrunk.toFile().delete();
        }
        return result;
    }

    boolean isFalsified() {
        return isFalsified;
    }

    /** Returns whether jqwik leaves all shrinking to {@link ShrunkRuns}. */
    boolean defersShrinking() {
        return defersShrinking;
    }

    /** Prints and saves the first failure, so that it survives a build that is cancelled during shrinking. */
    void falsify(Throwable failure, TriedRun run, boolean isAsGenerated) {
        isFalsified = true;
        defersShrinking = isAsGenerated;
        print(name + " failed: "
                + Abridge.oneLine(
                        failure instanceof ViolationError error
                                ? error.violation().text()
                                : failure.toString()));
        try {
            SavedRun.capsule(run, failure).ifPresent(capsule -> {
                if (unshrunk != null) {
                    unshrunk.toFile().delete();
                }
                unshrunk = capsule.write(directory.claim(), "unshrunk");
                print("saved    " + unshrunk + " (until shrinking ends)");
            });
        } catch (InvalidInputException | RunFailedException reportedAfterShrinking) {
            // the report saves its runs in the same way
        }
    }

    private static void print(String line) {
        PrintStream out = ConsoleText.standardOutput();
        out.println(line);
        out.flush();
    }
}
