package dev.lockstep.study.scorecard;

import dev.lockstep.comparison.Difference;
import dev.lockstep.scorecard.Ratio;
import dev.lockstep.scorecard.Score;
import dev.lockstep.sweep.Estimate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Says which protocol is best in one row of a scorecard. One leads another if its mean is better, and either their
 * confidence intervals are disjoint or that of their ratio, paired by seed, excludes 1. As in a comparison, a difference
 * with an unreliable interval shows nothing.
 */
final class Ranking {

    /** Closer ratios are not worth a claim, even if they are significant. */
    private static final double SMALLEST_RATIO = 1.02;

    /** The direction of a row, and the words for a protocol that is behind. */
    enum Goal {
        HIGHEST("highest", ", "),
        LOWEST("lowest", "; ");

        private final String adjective;
        private final String separator;

        Goal(String adjective, String separator) {
            this.adjective = adjective;
            this.separator = separator;
        }

        private String behind(String name, @Nullable Ratio ratio) {
            if (this == HIGHEST) {
                return (ratio == null ? "above" : ScoreText.of(ratio) + " times") + " that of " + name;
            }
            return name + " takes " + (ratio == null ? "longer" : ScoreText.of(ratio) + " times as long");
        }
    }

    private record Entry(String name, Score score) {
        Estimate estimate() {
            return Objects.requireNonNull(score.estimate());
        }
    }

    private final Goal goal;
    private final String superlative;
    private final List<Entry> bestFirst;

    private Ranking(Goal goal, String noun, Map<String, Score> scores) {
        this.goal = goal;
        this.superlative = goal.adjective + " " + noun;
        Comparator<Entry> ascending =
                Comparator.comparingDouble(entry -> entry.estimate().mean());
        this.bestFirst = scores.entrySet().stream()
                .map(entry -> new Entry(entry.getKey(), entry.getValue()))
                .sorted(goal == Goal.LOWEST ? ascending : ascending.reversed())
                .toList();
    }

    /**
     * Returns the conclusion about a row.
     *
     * @param scores at least two complete scores, by protocol
     */
    static String of(Goal goal, String noun, Map<String, Score> scores) {
        return new Ranking(goal, noun, scores).text();
    }

    private String text() {
        Entry best = bestFirst.get(0);
        List<Entry> close =
                bestFirst.stream().filter(other -> isClose(best, other)).toList();
        List<Entry> behind = without(close);
        if (!behind.stream().allMatch(this::isBeaten)) {
            return undecided();
        }
        if (close.size() > 1) {
            return names(close) + " have the " + superlative + ", with means less than 2 % apart"
                    + (behind.isEmpty() ? "" : ", ahead of " + names(behind)) + ".";
        }
        List<String> clauses = new ArrayList<>();
        behind.forEach(other -> clauses.add(goal.behind(other.name, significantRatio(best, other))));
        boolean needsPairing = behind.stream().anyMatch(other -> !areDisjoint(best, other));
        return best.name + " has the " + superlative + goal.separator + TradeOffs.and(clauses)
                + (needsPairing ? ", in runs paired by seed." : ".");
    }

    private String undecided() {
        List<Entry> candidates =
                bestFirst.stream().filter(entry -> !isBeaten(entry)).toList();
        List<String> beaten = without(candidates).stream().map(Entry::name).toList();
        String why = candidates.stream()
                .skip(1)
                .flatMap(other -> doubt(candidates.get(0), other).stream())
                .findFirst()
                .map(reason -> ", because " + reason.explanation())
                .orElse("");
        return "These seeds do not show which of " + names(candidates) + " has the " + superlative + why + "."
                + (beaten.isEmpty() ? "" : " It is not " + String.join(" or ", beaten) + ".");
    }

    private boolean isBeaten(Entry entry) {
        return bestFirst.stream().anyMatch(other -> leads(other, entry));
    }

    private boolean leads(Entry better, Entry worse) {
        return bestFirst.indexOf(better) < bestFirst.indexOf(worse)
                && doubt(better, worse).isEmpty()
                && (areDisjoint(better, worse) || significantRatio(better, worse) != null);
    }

    /** Returns why the difference between two scores cannot be tested. */
    private static Optional<Estimate.Unreliable> doubt(Entry first, Entry second) {
        Difference paired = Difference.ofObservations(
                first.score.criterion().name(), second.name, first.score.sample(), second.score.sample());
        return Optional.ofNullable(paired.difference().unreliable());
    }

    /** Returns whether the means are nearly equal, and not merely by chance. */
    private boolean isClose(Entry best, Entry other) {
        if (best.score.values().equals(other.score.values())) {
            return true;
        }
        double first = best.estimate().mean();
        double second = other.estimate().mean();
        Ratio ratio = ratio(best, other);
        boolean isPrecise = ratio != null && ratio.high() < SMALLEST_RATIO && 1 / ratio.low() < SMALLEST_RATIO;
        return Math.max(first, second) < SMALLEST_RATIO * Math.min(first, second) && (isPrecise || leads(best, other));
    }

    private static boolean areDisjoint(Entry first, Entry second) {
        Estimate one = first.estimate();
        Estimate other = second.estimate();
        Double oneWidth = one.halfWidth();
        Double otherWidth = other.halfWidth();
        return oneWidth != null && otherWidth != null && Math.abs(one.mean() - other.mean()) > oneWidth + otherWidth;
    }

    private @Nullable Ratio significantRatio(Entry better, Entry worse) {
        Ratio ratio = ratio(better, worse);
        return ratio != null && ratio.low() > 1 ? ratio : null;
    }

    private @Nullable Ratio ratio(Entry better, Entry worse) {
        if (better.estimate().unreliable() != null || worse.estimate().unreliable() != null) {
            return null;
        }
        return goal == Goal.HIGHEST ? better.score.ratioTo(worse.score) : worse.score.ratioTo(better.score);
    }

    private List<Entry> without(List<Entry> entries) {
        return bestFirst.stream().filter(entry -> !entries.contains(entry)).toList();
    }

    private static String names(List<Entry> entries) {
        return TradeOffs.and(entries.stream().map(Entry::name).toList());
    }
}
