package dev.lockstep.explore.guided;

import dev.lockstep.explore.BranchPoint;
import dev.lockstep.explore.PlannedRun;
import dev.lockstep.explore.StepType;
import dev.lockstep.explore.Steps;
import dev.lockstep.explore.Tried;
import dev.lockstep.explore.corpus.CorpusStore;
import dev.lockstep.protocol.KeyedDraw;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * The runs that were the first to reach some feature: a branch, an assertion, the context of a step, or a pair of
 * events. A run is more likely to be chosen for mutation the rarer its discoveries still are, and less likely if it is
 * expensive. Mutants usually repeat their parent's discoveries, so a parent's weight falls with use (Böhme et al.,
 * "Coverage-based greybox fuzzing as Markov chain", 2016).
 */
final class Corpus {

    static final int CAPACITY = 256;
    private static final int BRANCH_POINTS_PER_ENTRY = 128;
    /** The number of runs in which each feature occurred. */
    private final Map<Long, Count> counts = new HashMap<>();

    private final List<Entry> entries = new ArrayList<>();
    private final CorpusStore store;

    private static final class Count {
        private int runs;
    }

    /** A run in the corpus, with the features that it discovered. */
    static final class Entry {
        private final PlannedRun run;
        private final Steps steps;
        private final List<Count> discoveries;
        private final long events;
        private int chosen;

        private Entry(PlannedRun run, Steps steps, List<Count> discoveries, long events) {
            this.run = run;
            this.steps = steps;
            this.discoveries = discoveries;
            this.events = events;
        }

        PlannedRun run() {
            return run;
        }

        SortedMap<StepType, Integer> stepCounts() {
            return steps.counts();
        }

        private double weight() {
            double rarity = 0;
            for (Count count : discoveries) {
                rarity += 1.0 / ((double) count.runs * count.runs);
            }
            return Math.sqrt(rarity / (1 + chosen)) / (FamilyScheduler.SETUP_EVENTS + events);
        }
    }

    Corpus(CorpusStore store) {
        this.store = store;
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /**
     * Counts the features of a run, and adds the run to the corpus if any of them is new. Failed runs stop early and
     * are never added.
     *
     * @return the number of new features
     */
    int offer(Tried tried) {
        // sorted, because the weight is a floating-point sum over them
        SortedMap<Long, Count> discoveries = new TreeMap<>();
        for (Long feature : tried.states()) {
            count(feature, discoveries);
        }
        for (BranchPoint point : tried.steps().branchPoints()) {
            count(point.context(), discoveries);
        }
        if (tried.failure() == null) {
            add(tried, List.copyOf(discoveries.values()));
        }
        return discoveries.size();
    }

    private void count(Long feature, Map<Long, Count> discoveries) {
        Count count = counts.computeIfAbsent(feature, _ -> new Count());
        if (count.runs++ == 0) {
            discoveries.put(feature, count);
        }
    }

    private void add(Tried tried, List<Count> discoveries) {
        Steps steps = tried.steps();
        PlannedRun run = new PlannedRun(tried.scenario(), tried.seed());

        if (discoveries.isEmpty()) {
            store.redundant(run);
            return;
        }
        if (entries.size() == CAPACITY) {
            Entry least = Collections.min(entries, Comparator.comparingDouble(Entry::weight));
            entries.remove(least);
            store.remove(least.run);
        }
        List<BranchPoint> rarest = steps.branchPoints().stream()
                .sorted(Comparator.comparingInt(this::runs))
                .limit(BRANCH_POINTS_PER_ENTRY)
                .toList();
        entries.add(new Entry(run, new Steps(steps.counts(), rarest), discoveries, tried.events()));
        store.add(run);
    }

    /** Chooses a run to mutate. The corpus must not be empty. */
    Entry choose(KeyedDraw draw, String purpose) {
        Entry entry = weighted(entries, Entry::weight, draw.unit(purpose));
        entry.chosen++;
        return entry;
    }

    /**
     * Chooses a branch point of a run, with a probability inversely proportional to the number of runs that had its
     * context.
     */
    Optional<BranchPoint> chooseBranchPoint(Entry entry, KeyedDraw draw) {
        List<BranchPoint> points = entry.steps.branchPoints();
        return points.isEmpty()
                ? Optional.empty()
                : Optional.of(weighted(points, point -> 1.0 / runs(point), draw.unit("moment")));
    }

    private int runs(BranchPoint point) {
        return Objects.requireNonNull(counts.get(point.context())).runs;
    }

    private static <T> T weighted(List<T> items, ToDoubleFunction<T> weight, double unit) {
        double[] weights = items.stream().mapToDouble(weight).toArray();
        double left = unit * Arrays.stream(weights).sum();
        for (int i = 0; i < weights.length; i++) {
            left -= weights[i];
            if (left < 0) {
                return items.get(i);
            }
        }
        return items.getLast();
    }
}
