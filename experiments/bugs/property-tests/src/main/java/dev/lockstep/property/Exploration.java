package dev.lockstep.property;

import dev.lockstep.check.Invariant;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.data.Quantities;
import dev.lockstep.explore.hunt.Finding;
import dev.lockstep.explore.hunt.Hunt;
import dev.lockstep.explore.hunt.HuntListener;
import dev.lockstep.explore.hunt.HuntPlan;
import dev.lockstep.explore.hunt.Hunter;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.explore.hunt.Trail;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.shrink.NotReproducedException;
import dev.lockstep.shrink.ShrinkLimits;
import dev.lockstep.shrink.Shrinker;
import dev.lockstep.shrink.Shrunk;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.ConsoleText;
import dev.lockstep.sweep.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * Searches a scenario for bugs from a test, with the runs of {@code lockstep explore}. It needs no test framework.
 *
 * <pre>{@code
 * Exploration.of(Path.of("scenario.yaml")).runs(300).check();
 * }</pre>
 *
 * <p>The methods that configure an exploration change it and return it. The failure that it finds depends neither on
 * the number of jobs nor on the speed of the machine. It prints its progress to standard error.
 */
public final class Exploration {

    private static final int DEFAULT_RUNS = 100;

    /** Failures of whole servers get more runs than in other searches, because a test reports only one. */
    private static final int MAX_EXPENSIVE_SHRINKING_RUNS = 100;

    /** A run of whole servers takes up to seconds, so after this many, shrinking continues only to remove faults. */
    private static final int EXPENSIVE_SHRINKING_RUNS = 16;

    private final GivenSystem system;
    private final List<String> assignments = new ArrayList<>();
    private final List<Class<? extends Invariant>> invariants = new ArrayList<>();
    private int runs = DEFAULT_RUNS;
    private long firstSeed = 1;
    private @Nullable Integer jobs;
    private @Nullable Duration shrinkingTime;
    private Path directory = Capsule.defaultDirectory();

    private Exploration(GivenSystem system) {
        this.system = system;
    }

    /**
     * Explores a scenario file. The size, options, network, costs and disk that it sets are the same in every run.
     *
     * @throws dev.lockstep.data.InvalidInputException if the file cannot be read
     */
    public static Exploration of(Path scenarioFile) {
        return new Exploration(GivenSystem.of(scenarioFile));
    }

    /** Explores a scenario like a file that sets its numbers of nodes and clients, and every field that is not at its default. */
    public static Exploration of(Scenario scenario) {
        return new Exploration(GivenSystem.of(scenario));
    }

    /** Sets the number of runs, by default 100. */
    public Exploration runs(int count) {
        runs = requirePositive("runs", count);
        return this;
    }

    /** Sets the seed of the first run, by default 1. The other runs have the following seeds. */
    public Exploration firstSeed(long seed) {
        firstSeed = seed;
        return this;
    }

    /** Sets the number of parallel runs. The default is one per core, but 1 for whole servers, which each job loads again. */
    public Exploration jobs(int count) {
        jobs = requirePositive("jobs", count);
        return this;
    }

    /**
     * Stops shrinking after a wall-clock time, and reports the simplest failing run until then. By default, only its runs and events
     * are limited, so that every machine reports the same run.
     */
    public Exploration shrinkFor(Duration limit) {
        Quantities.requirePositive("shrinkFor", limit);
        shrinkingTime = limit;
        return this;
    }

    /** Pins fields in all runs, each as {@code path=value} in the syntax of {@code --set}. */
    public Exploration set(String... fields) {
        assignments.addAll(List.of(fields));
        return this;
    }

    /** Adds an invariant to the checks of the scenario. */
    public Exploration invariant(Class<? extends Invariant> type) {
        invariants.add(type);
        return this;
    }

    /**
     * Sets the directory for the capsule and the page of a failure. The default is the system property
     * {@code lockstep.capsules}, or else {@code target/lockstep-capsules}.
     */
    public Exploration saveTo(Path output) {
        directory = output.toAbsolutePath().normalize();
        return this;
    }

    /**
     * Executes the runs up to the first that fails, and saves and shrinks that one. If none fails, prints and returns
     * what was checked.
     *
     * @throws AssertionError if a check failed, nothing was checked, or a check was not decided in any run
     * @throws NoVerdictException if a check threw an exception, or a run reached the event limit
     * @throws dev.lockstep.data.InvalidInputException if the scenario is invalid
     * @throws CancellationException if the thread is interrupted
     */
    public CheckSummary check() {
        Scenario scenario = scenario();
        boolean isExpensive = scenario.deployment().capabilities().isExpensive();
        int workers = Objects.requireNonNullElse(
                jobs, isExpensive ? 1 : Runtime.getRuntime().availableProcessors());
        Seeds seeds = Seeds.range(firstSeed, Math.addExact(firstSeed, runs - 1));
        HuntPlan plan = new HuntPlan(
                scenario, system.pins(assignments), StrategyName.GUIDED, seeds, null, HuntPlan.USUAL_DEPTH, 0, workers);
        ConsoleProgress progress = new ConsoleProgress("explore " + scenario.name());
        progress.simulating(List.of(scenario), runs).reached(0, runs, 0);
        Hunt hunt = progress.during(() ->
                Hunter.of(plan, Trail.NONE, new UntilFailure(progress, runs)).run());
        if (!hunt.findings().isEmpty()) {
            throw progress.during(() -> failure(hunt.findings().get(0), workers, progress));
        }
        CheckedRuns checked = new CheckedRuns(scenario, hunt.checks());
        checked.requireDecided();
        checked.lines().forEach(ConsoleText.standardOutput()::println);
        List<String> unreached = hunt.coverage().assertions().unreached();
        if (!unreached.isEmpty()) {
            ConsoleText.standardOutput()
                    .println(Abridge.oneLine("note: never true or matched: " + String.join("; ", unreached)));
        }
        plan.exclusions().ifPresent(excluded -> ConsoleText.standardOutput().println("excluded: " + excluded));
        plan.unavailableAttacks(hunt)
                .forEach(note -> ConsoleText.standardOutput().println("note: " + note));
        return hunt.checks();
    }

    private Scenario scenario() {
        Scenario scenario = system.scenario(assignments);
        for (Class<? extends Invariant> type : invariants) {
            scenario = scenario.toBuilder()
                    .checks(scenario.checks().withInvariant(type))
                    .build();
        }
        return scenario;
    }

    private RuntimeException failure(Finding finding, int workers, ConsoleProgress progress) {
        String found = String.format(Locale.ROOT, "found    in run %,d of %,d", finding.runs(), runs);
        Capsule capsule = finding.capsule();
        announce(capsule, found);
        try {
            Shrunk shrunk = shrink(capsule, workers, progress);
            capsule = shrunk.capsule();
            found += String.format(
                    Locale.ROOT,
                    "; %s left %d of its %,d faults and actions%s",
                    NumberFormats.counted(shrunk.runs(), "more run"),
                    shrunk.steps(),
                    shrunk.stepsBefore(),
                    shrunk.isCutShort() ? "; shrinking did not finish within its limits" : "");
        } catch (NotReproducedException e) {
            found += "; it may be nondeterministic: " + e.getMessage();
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("interrupted while shrinking "
                    + Abridge.oneLine(capsule.violation().text()));
        }
        progress.update("explaining the failure");
        return SavedRun.of(capsule, directory, "").fail(capsule, List.of(found));
    }

    /** Prints and saves a failure as it was found, so that it survives a build that is killed during shrinking. */
    private void announce(Capsule capsule, String found) {
        List<String> lines =
                new ArrayList<>(List.of(Abridge.oneLine(capsule.violation().text())));
        lines.add(found + "; shrinking it"
                + (shrinkingTime == null ? "" : " for up to " + DurationText.format(shrinkingTime)));
        try {
            lines.add("original " + capsule.write(directory, "original"));
        } catch (InvalidInputException e) {
            lines.add("no capsule: " + e.getMessage());
        }
        lines.forEach(ConsoleText.standardOutput()::println);
    }

    private Shrunk shrink(Capsule capsule, int workers, ConsoleProgress progress) {
        Scenario failed = capsule.resolvedScenario();
        boolean isExpensive = failed.deployment().capabilities().isExpensive();
        ShrinkLimits limits = isExpensive
                ? new ShrinkLimits(MAX_EXPENSIVE_SHRINKING_RUNS, ShrinkLimits.DEFAULT_EVENTS, workers)
                : ShrinkLimits.brief(failed, workers);
        Shrinker shrinker = new Shrinker(limits).stoppingAfter(shrinkingTime).showing(progress);
        try {
            return shrinker.shrink(failed, capsule.seed(), capsule.violation(), (tried, steps) -> {
                if (isExpensive && tried >= EXPENSIVE_SHRINKING_RUNS && steps <= Shrinker.READABLE_STEPS) {
                    shrinker.stop();
                }
            });
        } catch (CancellationException duringFirstRun) {
            return Shrunk.unchanged(capsule, true);
        } finally {
            // after an interrupt, runs are still in flight
            shrinker.stop();
        }
    }

    private static int requirePositive(String name, int value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + "=" + value + " must be at least 1");
        }
        return value;
    }

    /** Stops an exploration, with its runs in flight, at the first failure in seed order. */
    private record UntilFailure(ConsoleProgress progress, int runs) implements HuntListener {

        @Override
        public void ran(Hunt soFar) {
            progress.reached(soFar.runs(), runs, soFar.events());
        }

        @Override
        public void found(Finding finding) {}

        @Override
        public boolean stopsAtFailure() {
            return true;
        }
    }
}
