package dev.lockstep.study.scorecard;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.scorecard.Criterion;
import dev.lockstep.scorecard.Disruption;
import dev.lockstep.scorecard.Score;
import dev.lockstep.scorecard.ScorecardResult;
import dev.lockstep.study.scorecard.Ranking.Goal;
import dev.lockstep.sweep.Estimate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.DoublePredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The conclusions of a scorecard. A score that lacks a seed is never ranked; the conclusion then says why. */
final class TradeOffs {

    /** The results of one protocol. */
    record Column(String name, boolean toleratesByzantine, Function<Criterion, Score> scores) {
        Score score(Criterion criterion) {
            return scores.apply(criterion);
        }
    }

    private final List<Column> columns;

    private TradeOffs(List<Column> columns) {
        this.columns = columns;
    }

    static List<String> of(ScorecardResult result) {
        return of(result.columns().stream()
                .map(column -> new Column(column.name(), column.contender().toleratedByzantine() > 0, column::score))
                .toList());
    }

    static List<String> of(List<Column> columns) {
        TradeOffs tradeOffs = new TradeOffs(columns);
        return Stream.of(
                        tradeOffs.throughput(),
                        tradeOffs.ranking(Criterion.LATENCY_P50, Goal.LOWEST, "median latency"),
                        tradeOffs.availability(),
                        tradeOffs.consistency(),
                        tradeOffs.byzantine())
                .filter(sentence -> !sentence.isEmpty())
                .toList();
    }

    private String throughput() {
        Criterion peak = Criterion.THROUGHPUT;
        List<Column> ranked = ranked(peak).reversed();
        List<Column> unsaturated = ranked.stream()
                .filter(column -> column.score(peak).isLowerBound())
                .toList();
        if (unsaturated.isEmpty()) {
            return ranking(peak, Goal.HIGHEST, "peak throughput");
        }
        return "At the highest concurrency tried, " + names(unsaturated) + " did not saturate. Throughput reached "
                + each(ranked, column -> text(column, peak) + " (" + column.name() + ")") + incomplete(peak) + ".";
    }

    private String ranking(Criterion criterion, Goal goal, String noun) {
        Map<String, Score> scores = new LinkedHashMap<>();
        List<String> omitted = new ArrayList<>();
        for (Column column : columns) {
            Score score = column.score(criterion);
            if (!score.isComplete()) {
                omitted.add(withReason(column, criterion));
            } else if (score.isLowerBound()) {
                omitted.add(column.name() + " (" + text(column, criterion) + ")");
            } else {
                scores.put(column.name(), score);
            }
        }
        if (scores.size() < 2) {
            return "";
        }
        String ranking = Ranking.of(goal, noun, scores);
        return omitted.isEmpty() ? ranking : "Leaving out " + and(omitted) + ": " + ranking;
    }

    /** Returns a clause about the columns that lack a value for some seed, or an empty string. */
    private String incomplete(Criterion criterion) {
        return lacking(criterion).stream()
                .map(column -> "; " + column.name() + ": " + reason(column.score(criterion)))
                .collect(Collectors.joining());
    }

    private List<Column> lacking(Criterion criterion) {
        return columns.stream()
                .filter(column -> !column.score(criterion).isComplete())
                .toList();
    }

    private static String withReason(Column column, Criterion criterion) {
        return column.name() + " (" + reason(column.score(criterion)) + ")";
    }

    private static String reason(Score score) {
        return score.whyAbsent()
                + (score.values().isEmpty()
                        ? ""
                        : ofSeeds(score.seeds() - score.values().size(), score));
    }

    private static String ofSeeds(long count, Score score) {
        return " with " + count + " of " + NumberFormats.counted(score.seeds(), "seed");
    }

    private String availability() {
        Criterion crash = Criterion.RECOVERY.under(Disruption.LEADER_CRASH);
        Criterion split = Criterion.SERVED.under(Disruption.MAJORITY_PARTITION);
        List<Column> serving = where(split, mean -> mean > 0);
        List<Column> stopped = where(split, mean -> mean == 0);
        List<String> clauses = new ArrayList<>();
        if (!serving.isEmpty()) {
            clauses.add(each(serving, column -> column.name() + " serves " + text(column, split)) + " of operations");
        }
        if (!stopped.isEmpty()) {
            clauses.add(names(stopped) + (stopped.size() == 1 ? " stops" : " stop"));
        }
        String partition =
                clauses.isEmpty() ? "" : "Without a majority, " + String.join("; ", clauses) + incomplete(split) + ". ";
        List<Column> recovered = ranked(crash);
        String recovery = recovered.isEmpty()
                ? ""
                : "After a leader crash, throughput is back in "
                        + each(recovered, column -> text(column, crash) + " (" + column.name() + ")")
                        + incomplete(crash) + ".";
        return (partition + recovery).strip();
    }

    private String consistency() {
        List<String> clauses = new ArrayList<>();
        List<Column> clean = new ArrayList<>();
        for (Column column : columns) {
            List<String> anomalies = new ArrayList<>();
            if (isPositive(column.score(Criterion.STALE_READS))) {
                Score stale = column.score(Criterion.STALE_READS);
                anomalies.add(
                        isQuantified(stale)
                                ? "returns stale data in " + ScoreText.withUnit(stale) + " of reads without faults"
                                : "returned stale data without faults" + observed(stale));
            }
            if (isPositive(column.score(Criterion.LOST_WRITES))) {
                Score lost = column.score(Criterion.LOST_WRITES);
                anomalies.add(
                        isQuantified(lost)
                                ? "loses " + acknowledgedWrites(ScoreText.withUnit(lost)) + " under faults"
                                : "lost acknowledged writes under faults" + observed(lost));
            }
            if (!anomalies.isEmpty()) {
                clauses.add(column.name() + " " + and(anomalies));
            } else if (column.score(Criterion.STALE_READS).isComplete()
                    && column.score(Criterion.LOST_WRITES).isComplete()) {
                clean.add(column);
            }
        }
        if (!clean.isEmpty()) {
            clauses.add(names(clean) + " had no stale read and lost no write");
        }
        return clauses.isEmpty() ? "" : String.join("; ", clauses) + ".";
    }

    private static String acknowledgedWrites(String amount) {
        return amount + (amount.equals("1") ? " acknowledged write" : " acknowledged writes");
    }

    private String byzantine() {
        Criterion forged = Criterion.FORGED_READS.under(Disruption.BYZANTINE_LEADER);
        List<Column> fooled = columns.stream()
                .filter(column -> isPositive(column.score(forged)))
                .toList();
        List<Column> safe = where(forged, mean -> mean == 0).stream()
                .filter(Column::toleratesByzantine)
                .toList();
        List<String> clauses = new ArrayList<>();
        if (!fooled.isEmpty()) {
            clauses.add("Clients of " + names(fooled) + " accept the values that a Byzantine node forges");
        }
        if (!safe.isEmpty()) {
            clauses.add((fooled.isEmpty() ? "Clients of " : "those of ")
                    + names(safe)
                    + (fooled.isEmpty() ? " reject the values that a Byzantine node forges" : " do not"));
        }
        return clauses.isEmpty() ? "" : String.join("; ", clauses) + ".";
    }

    /** Returns the columns with a complete score, lowest mean first. */
    private List<Column> ranked(Criterion criterion) {
        return where(criterion, mean -> true).stream()
                .sorted(Comparator.comparingDouble(column -> mean(column.score(criterion))))
                .toList();
    }

    private List<Column> where(Criterion criterion, DoublePredicate ofMean) {
        return columns.stream()
                .filter(column -> column.score(criterion).isComplete() && ofMean.test(mean(column.score(criterion))))
                .toList();
    }

    private static boolean isPositive(Score score) {
        return score.values().values().stream().anyMatch(value -> value > 0);
    }

    /** Returns whether the interval of an anomaly excludes 0. Otherwise the seeds show that it occurs, but not how often. */
    private static boolean isQuantified(Score score) {
        Estimate estimate = score.estimate();
        Double low = estimate == null ? null : estimate.low();
        return low != null && low > 0;
    }

    private static String observed(Score score) {
        return ofSeeds(
                score.values().values().stream().filter(value -> value > 0).count(), score);
    }

    private static double mean(Score score) {
        return Objects.requireNonNull(score.estimate()).mean();
    }

    private static String text(Column column, Criterion criterion) {
        return ScoreText.withUnit(column.score(criterion));
    }

    private static String names(List<Column> columns) {
        return each(columns, Column::name);
    }

    private static String each(List<Column> columns, Function<Column, String> words) {
        return and(columns.stream().map(words).toList());
    }

    static String and(List<String> items) {
        int last = items.size() - 1;
        return last == 0 ? items.get(0) : String.join(", ", items.subList(0, last)) + " and " + items.get(last);
    }
}
