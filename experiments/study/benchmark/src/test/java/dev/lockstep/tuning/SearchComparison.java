package dev.lockstep.tuning;

import com.google.common.collect.Iterables;
import dev.lockstep.store.Capsule;
import dev.lockstep.sweep.Seeds;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts the runs after which a search has accepted a feasible setting with 95 % of the best throughput. The best is
 * the highest that any search accepted, and throughputs are compared on seeds that no search uses.
 */
final class SearchComparison {

    /** The count of a search that ends below the target. */
    static final int NEVER = Integer.MAX_VALUE;

    private static final Goal GOAL = new Goal("throughput", true, null);
    private static final Seeds REFERENCE = Seeds.range(1001, 1003);

    /** The two strategies, and as a control the probes of {@link #MODEL} without a model to choose them. */
    enum Method {
        MODEL,
        SOBOL,
        COORDINATE
    }

    private record Run(Setting setting, long seed) {}

    private record Progress(int runs, double throughput) {}

    private final TuningProblem problem;
    private final Map<Run, Evaluation> cache = new HashMap<>();
    private final Map<Method, List<Trial>> trials = new EnumMap<>(Method.class);

    /** Runs each method to its end, several times with different seeds. */
    SearchComparison(TuningProblem problem, int repetitions) {
        this.problem = problem;
        for (Method method : Method.values()) {
            for (int i = 0; i < repetitions; i++) {
                Trial trial = new Trial(Seeds.range(20L * i + 1, 20L * i + 5));
                trial.run(method);
                trials.computeIfAbsent(method, unseen -> new ArrayList<>()).add(trial);
            }
        }
    }

    double best() {
        return trials.values().stream()
                .flatMap(List::stream)
                .flatMap(trial -> trial.progress.stream())
                .mapToDouble(Progress::throughput)
                .max()
                .orElseThrow();
    }

    /** Returns the runs to the target in each repetition, in ascending order. */
    List<Integer> runsToTarget(Method method) {
        double target = 0.95 * best();
        return Objects.requireNonNull(trials.get(method)).stream()
                .map(trial -> trial.runsToReach(target))
                .sorted()
                .toList();
    }

    /** Returns the throughput of the final setting in each repetition, in percent of the best and ascending. */
    List<Long> finalPercent(Method method) {
        double best = best();
        return Objects.requireNonNull(trials.get(method)).stream()
                .map(trial -> trial.progress.isEmpty()
                        ? 0
                        : Math.round(100 * Iterables.getLast(trial.progress).throughput() / best))
                .sorted()
                .toList();
    }

    /** Returns the runs until the search ended in each repetition, in ascending order. */
    List<Integer> runsToEnd(Method method) {
        return Objects.requireNonNull(trials.get(method)).stream()
                .map(trial -> trial.runs.size())
                .sorted()
                .toList();
    }

    private Evaluation cached(Setting setting, Seeds seeds) {
        List<Double> values = new ArrayList<>();
        List<Double> excesses = new ArrayList<>();
        SortedMap<String, Integer> violated = new TreeMap<>();
        List<Capsule> failures = new ArrayList<>();
        for (int i = 0; i < seeds.count(); i++) {
            Evaluation one = cache.computeIfAbsent(
                    new Run(setting, seeds.at(i)),
                    run -> Objects.requireNonNull(
                            problem.evaluator().evaluate(setting, Seeds.range(run.seed(), run.seed()))));
            values.addAll(one.values());
            excesses.addAll(one.excesses());
            one.violated().forEach((bound, count) -> violated.merge(bound, count, Integer::sum));
            failures.addAll(one.failures());
        }
        return new Evaluation(values, excesses, violated, failures);
    }

    /** One search, which pays once for each pair of setting and seed. */
    private final class Trial implements Evaluator {

        private final Seeds seeds;
        private final Set<Run> runs = new HashSet<>();
        private final List<Progress> progress = new ArrayList<>();
        private @Nullable TuningSearch search;

        Trial(Seeds seeds) {
            this.seeds = seeds;
        }

        void run(Method method) {
            TuningSearch started = new TuningSearch(
                    problem.parameters(),
                    seeds,
                    this,
                    new Acceptance(GOAL, 0.05),
                    evaluate(Setting.START, seeds),
                    Setting.START,
                    () -> false);
            search = started;
            SearchSpace space = new SearchSpace(problem.parameters());
            int unguided = method == Method.MODEL ? space.dimensions() : Integer.MAX_VALUE;
            if (method == Method.COORDINATE) {
                started.run(first -> {});
            } else {
                started.run(first ->
                        new ModelGuidedSearch(space, GOAL, 0.05, seeds, this, unguided).run(first, () -> false));
            }
            recordProgress();
        }

        /** Returns the runs after which the accepted setting stayed at or above a throughput. */
        int runsToReach(double target) {
            int reached = NEVER;
            for (Progress one : progress) {
                reached = one.throughput() >= target ? Math.min(reached, one.runs()) : NEVER;
            }
            return reached;
        }

        private void recordProgress() {
            if (search != null && search.best().meetsBounds()) {
                progress.add(new Progress(
                        runs.size(), cached(search.setting(), REFERENCE).value().mean()));
            }
        }

        @Override
        public Evaluation evaluate(Setting setting, Seeds with) {
            recordProgress();
            Evaluation result = cached(setting, with);
            for (int i = 0; i < with.count(); i++) {
                runs.add(new Run(setting, with.at(i)));
            }
            return result;
        }

        @Override
        public void validate(Setting setting) {
            problem.evaluator().validate(setting);
        }
    }
}
