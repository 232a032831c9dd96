package dev.lockstep.study.scorecard;

import com.google.common.collect.Lists;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Suggestions;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scorecard.Criterion;
import dev.lockstep.scorecard.ProtocolScores;
import dev.lockstep.scorecard.Score;
import dev.lockstep.scorecard.ScorecardPlan;
import dev.lockstep.scorecard.ScorecardResult;
import dev.lockstep.study.Frames;
import dev.lockstep.sweep.Measured;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Makes the {@link Frame} of a scorecard: a row for each protocol and seed, and a column for each criterion. */
@Internal
public final class ScorecardFrames {

    private static final String PROTOCOL = "protocol";
    private static final String HOST = "host";

    private ScorecardFrames() {}

    /** Returns the table before the first run. */
    public static Frame columns(ScorecardPlan plan, List<String> names) {
        ScorecardResult empty = new ScorecardResult(plan, List.of(), List.of(), List.of(), "");
        return columns(empty, criteria(empty, names));
    }

    /** Only the first seed runs on real threads, so those values have rows of their own if there are others. */
    private static Frame columns(ScorecardResult result, List<Criterion> criteria) {
        boolean isMixed =
                criteria.stream().map(one -> isReal(result, one)).distinct().count() > 1;
        return Frame.of(
                isMixed ? List.of(PROTOCOL, HOST, Frame.SEED) : List.of(PROTOCOL, Frame.SEED),
                criteria.stream().map(ScorecardFrames::metric).toList(),
                List.of());
    }

    /** Returns the table of the named criteria, or of those in the summary. */
    public static Frame of(ScorecardResult result, RunLog log, List<String> names) {
        Map<Criterion, List<String>> summary = new ScorecardTable(result).criteria();
        List<Criterion> criteria = names.isEmpty() ? List.copyOf(summary.keySet()) : criteria(result, names);
        Frame columns = columns(result, criteria);
        Set<String> notes = new LinkedHashSet<>();
        criteria.forEach(
                one -> summary.getOrDefault(one, List.of()).forEach(text -> notes.add(one.label() + ": " + text)));
        List<Frame.Row> rows = new ArrayList<>();
        for (int index = 0; index < result.columns().size(); index++) {
            ProtocolScores column = result.columns().get(index);
            for (boolean isReal : List.of(false, true)) {
                List<Criterion> ofHost = criteria.stream()
                        .filter(one -> isReal(result, one) == isReal)
                        .toList();
                int seeds = ofHost.isEmpty()
                        ? 0
                        : isReal || ofHost.stream().allMatch(one -> isOfFirstSeed(result, column, one))
                                ? 1
                                : result.plan().seeds().count();
                ofHost.stream()
                        .filter(one -> !isReal && isOfFirstSeed(result, column, one))
                        .forEach(one -> notes.add(
                                column.name() + ", " + one.title() + ": " + ScoreText.meanOnly(column.score(one))
                                        + " with the first seed, which alone measures it"));
                List<String> labels = columns.labels().contains(HOST)
                        ? List.of(column.name(), isReal ? "real threads" : "simulation")
                        : List.of(column.name());
                String caveat = ofHost.stream()
                        .flatMap(one -> column.caveats(one).stream())
                        .distinct()
                        .collect(Collectors.joining("; "));
                for (int i = 0; i < seeds; i++) {
                    long seed = result.plan().seeds().at(i);
                    rows.add(Frames.row(
                                    labels,
                                    seed,
                                    columns.metrics(),
                                    values(result, column, isReal, seed)::get,
                                    verdict(result, index, seed, log))
                            .withCaveat(caveat));
                }
            }
            criteria.stream()
                    .map(column::score)
                    .filter(score -> !score.whyAbsent().isEmpty())
                    .forEach(score ->
                            notes.add(column.name() + ", " + score.criterion().label() + ": " + score.whyAbsent()));
        }
        return Frames.withNotes(columns.labels(), columns.metrics(), rows, List.copyOf(notes));
    }

    private static Map<String, Measured> values(
            ScorecardResult result, ProtocolScores column, boolean isReal, long seed) {
        Map<String, Measured> values = new HashMap<>();
        for (Criterion criterion : result.criteria()) {
            Measured value = column.score(criterion).observations().get(seed);
            if (value != null && isReal(result, criterion) == isReal) {
                values.put(criterion.name(), value);
            }
        }
        return values;
    }

    /** A row has many runs. Those that passed keep their values. */
    private static String verdict(ScorecardResult result, int index, long seed, RunLog log) {
        boolean hasFailed = log.failed().stream().anyMatch(run -> run.cell().index() == index && run.seed() == seed)
                || result.criteria().stream()
                        .map(result.columns().get(index)::score)
                        .anyMatch(score ->
                                score.hasFailed() && !score.observations().containsKey(seed));
        return hasFailed
                ? RunValues.FAILED
                : log.hasUndecided(result.plan().cells().get(index)) ? RunValues.UNDECIDED : "";
    }

    /** Beside the columns of all seeds, such a column has no mean, so a note has its value. */
    private static boolean isOfFirstSeed(ScorecardResult result, ProtocolScores column, Criterion criterion) {
        Score score = column.score(criterion);
        return result.plan().seeds().count() > 1
                && score.seeds() == 1
                && score.observations().containsKey(result.plan().seeds().at(0));
    }

    private static boolean isReal(ScorecardResult result, Criterion criterion) {
        return result.criteria(ScorecardResult.Section.REAL_THREADS).contains(criterion);
    }

    private static List<Criterion> criteria(ScorecardResult result, List<String> names) {
        List<Criterion> all = result.criteria();
        List<String> known = Lists.transform(all, Criterion::name);
        List<Criterion> found = new ArrayList<>();
        for (String name : names) {
            int index = known.indexOf(
                    MetricRegistry.common().findWritten(name).map(Metric::name).orElse(name));
            if (index < 0) {
                throw new InvalidInputException("metric=" + name + " must be a criterion of the scorecard, such as "
                        + String.join(", ", Suggestions.nearest(name, known, 3)));
            }
            found.add(all.get(index));
        }
        return found.stream().distinct().toList();
    }

    private static Metric metric(Criterion criterion) {
        Metric.Unit unit = switch (criterion.unit()) {
            case "ms" -> Metric.Unit.MILLIS;
            case "s" -> Metric.Unit.SECONDS;
            case "op/s" -> Metric.Unit.PER_SECOND;
            case Criterion.PERCENT -> Metric.Unit.FRACTION;
            default -> Metric.Unit.NUMBER;
        };
        return MetricRegistry.common()
                .find(criterion.name())
                .orElseGet(() -> Metric.of(criterion.name(), unit, criterion.label()));
    }
}
