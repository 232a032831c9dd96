package dev.lockstep.study.scorecard;

import dev.lockstep.page.Tone;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameBuilder;
import dev.lockstep.results.NoteText;
import dev.lockstep.results.Outcome;
import dev.lockstep.scorecard.Contender;
import dev.lockstep.scorecard.Criterion;
import dev.lockstep.scorecard.Disruption;
import dev.lockstep.scorecard.ProtocolScores;
import dev.lockstep.scorecard.Score;
import dev.lockstep.scorecard.ScorecardPlan;
import dev.lockstep.scorecard.ScorecardResult;
import dev.lockstep.scorecard.ScorecardResult.Section;
import dev.lockstep.study.ProtocolDifferences;
import dev.lockstep.sweep.EstimateText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table of a scorecard's summary: the rows that decide most comparisons, with their caveats as numbered footnotes. */
final class ScorecardTable {

    private final ScorecardResult result;
    private final Map<String, Function<ProtocolScores, String>> rows = new LinkedHashMap<>();
    private final List<String> footnotes = new ArrayList<>();
    private final List<Score> shown = new ArrayList<>();

    /** The criteria of the rows, each with the caveats that concern all columns. */
    private final Map<Criterion, List<String>> criteria = new LinkedHashMap<>();

    ScorecardTable(ScorecardResult result) {
        this.result = result;

        if (result.columns().stream().map(ScorecardTable::nodes).distinct().count() > 1) {
            row("nodes", ScorecardTable::nodes);
        }
        Stream.of(Criterion.LATENCY_P50, Criterion.LATENCY_P99).forEach(row -> mean(row.title(), row, List.of()));
        mean(Criterion.THROUGHPUT.title(), Criterion.THROUGHPUT, List.of());
        mean(Criterion.MESSAGES.title(), Criterion.MESSAGES, List.of());
        mean("recovery from a leader crash (s)", Criterion.RECOVERY.under(Disruption.LEADER_CRASH), ofCrash());
        criteria.put(Criterion.SERVED.under(Disruption.MAJORITY_PARTITION), List.of());
        criteria.put(Criterion.FORGED_READS.under(Disruption.BYZANTINE_LEADER), List.of());
        row("waits for the disk", ScorecardTable::waitsForDisk);
        row("serves without a majority", ScorecardTable::servesWithoutMajority);
        row("rejects forged values", ScorecardTable::rejectsForgery);
        mean(Criterion.STALE_READS.title(), Criterion.STALE_READS, ofStaleness());
        row(
                marked("loses acknowledged writes", ofLostWrites()),
                column -> occurs(column.score(Criterion.LOST_WRITES), "yes", "no"));
        criteria.put(Criterion.LOST_WRITES, ofLostWrites());
        addRequestedRows();
    }

    /** Returns the criteria of the rows, each with the caveats that concern all columns. */
    Map<Criterion, List<String>> criteria() {
        return criteria;
    }

    /** Adds the table and its footnotes, and those of the notes that are no footnote. */
    void addTo(Outcome outcome, List<String> notes) {
        List<String> lines = new ArrayList<>();
        footnotes.forEach(text -> lines.add(mark(text) + " " + text));
        if (shown.stream()
                .anyMatch(score ->
                        score.isLowerBound() && score.criterion().unit().equals(Criterion.THROUGHPUT.unit()))) {
            lines.add("above: the clients reached their limit of concurrency, so the peak throughput may be higher");
        }
        lines.addAll(EstimateText.marks(
                shown.stream().map(Score::estimate).filter(Objects::nonNull).toList()));
        outcome.answer(
                "summary",
                byProtocol(
                                result,
                                rows.keySet(),
                                label -> label,
                                (label, column) -> new Frame.Text(
                                        Objects.requireNonNull(rows.get(label)).apply(column), Tone.PLAIN))
                        .notes(lines)
                        .build());
        outcome.summary()
                .notes(notes.stream()
                        .filter(note -> !footnotes.contains(note))
                        .map(note -> NoteText.PREFIX + note)
                        .toList());
    }

    /** Starts a table with a row for each criterion, and a column for each protocol. */
    static <T> FrameBuilder<T> byProtocol(
            ScorecardResult result,
            Collection<T> rows,
            Function<T, String> title,
            BiFunction<T, ProtocolScores, Record> cell) {
        FrameBuilder<T> table = Frame.rowsOf(rows).label("criterion", title);
        result.columns().forEach(column -> table.number(column.name(), column.name(), row -> cell.apply(row, column)));
        return table;
    }

    /** Adds the scaling to the largest size and the cost on real threads, if the user asked for them. */
    private void addRequestedRows() {
        int largest = Collections.max(result.plan().sizes());
        if (result.plan().hasOwnSizes()) {
            Criterion latency = Criterion.LATENCY_P50.at(largest);
            Criterion throughput = Criterion.THROUGHPUT.at(largest);
            mean(latency.title(), latency, List.of());
            mean(throughput.title(), throughput, List.of());
        }
        result.criteria(Section.REAL_THREADS).forEach(row -> mean(row.title(), row, List.of()));
    }

    private void mean(String label, Criterion criterion, List<String> caveats) {
        criteria.put(criterion, caveats);
        List<String> all = new ArrayList<>(caveats);
        for (ProtocolScores column : result.columns()) {
            shown.add(column.score(criterion));
            all.addAll(column.caveats(criterion));
        }
        List<Score> scores =
                result.columns().stream().map(column -> column.score(criterion)).toList();
        row(marked(label, all), column -> ScoreText.meanAmong(column.score(criterion), scores));
    }

    /** Adds caveats to the footnotes, and returns a label with their marks. */
    private String marked(String label, List<String> caveats) {
        caveats.stream().filter(text -> !footnotes.contains(text)).forEach(footnotes::add);
        return label + caveats.stream().distinct().map(text -> " " + mark(text)).collect(Collectors.joining());
    }

    private String mark(String footnote) {
        return "[" + (footnotes.indexOf(footnote) + 1) + "]";
    }

    private void row(String label, Function<ProtocolScores, String> cell) {
        rows.put(label, cell);
    }

    private static String nodes(ProtocolScores column) {
        return String.valueOf(column.contender().scenario().nodes());
    }

    private static String waitsForDisk(ProtocolScores column) {
        return ProtocolDifferences.waitsForDisk(column)
                .map(waits -> waits ? "yes" : "no")
                .orElseGet(() -> ScoreText.meanOnly(column.score(Criterion.FSYNCS)));
    }

    private static String servesWithoutMajority(ProtocolScores column) {
        Score served = column.score(Criterion.SERVED.under(Disruption.MAJORITY_PARTITION));
        boolean servesAll =
                served.isComplete() && served.values().values().stream().allMatch(share -> share == 1);
        return occurs(served, servesAll ? "yes" : ScoreText.meanOnly(served, " % served"), "no");
    }

    /** A protocol that does not tolerate Byzantine nodes may merely have been spared. */
    private static String rejectsForgery(ProtocolScores column) {
        return occurs(
                column.score(Criterion.FORGED_READS.under(Disruption.BYZANTINE_LEADER)),
                "no",
                column.contender().toleratedByzantine() > 0 ? "yes" : "none was read");
    }

    /** One seed shows that something occurs, but only all seeds together that it does not. */
    private static String occurs(Score score, String ifSo, String ifNot) {
        if (!score.hasFailed() && score.values().values().stream().anyMatch(value -> value > 0)) {
            return ifSo;
        }
        return score.isComplete() && !score.isLowerBound() ? ifNot : ScoreText.meanOnly(score);
    }

    private List<String> ofStaleness() {
        ScorecardPlan plan = result.plan();
        return plan.contenders().stream().anyMatch(contender -> plan.ownRate(contender) > plan.rate())
                ? List.of("at " + rates(plan, plan::ownRate))
                : List.of();
    }

    private List<String> ofLostWrites() {
        String light = names(column -> result.plan().hasLightFaultLoad(column.contender()));
        return light.isEmpty() ? List.of() : List.of("the light load can miss a rare loss in " + light);
    }

    private List<String> ofCrash() {
        List<String> parts = new ArrayList<>(List.of("at " + faultRates(result.plan())));
        parts.addAll(ProtocolDifferences.ofColumns(result.columns()).timeoutsOfColumns());
        String leaderless = names(column -> column.contender().leaderRole() == null);
        if (!leaderless.isEmpty()) {
            parts.add("no leader in " + leaderless);
        }
        return List.of(String.join("; ", parts));
    }

    /** Returns the load under faults, with the columns of each rate if they differ. */
    static String faultRates(ScorecardPlan plan) {
        return rates(plan, plan::faultRate);
    }

    static String rates(ScorecardPlan plan, Function<Contender, Double> rateOf) {
        Map<Double, String> columns = plan.contenders().stream()
                .collect(Collectors.groupingBy(
                        rateOf, LinkedHashMap::new, Collectors.mapping(Contender::name, Collectors.joining(", "))));
        return columns.entrySet().stream()
                .map(rate ->
                        EstimateText.of(rate.getKey()) + " op/s" + (columns.size() > 1 ? " in " + rate.getValue() : ""))
                .collect(Collectors.joining(" and "));
    }

    private String names(Predicate<ProtocolScores> condition) {
        return result.columns().stream()
                .filter(condition)
                .map(ProtocolScores::name)
                .collect(Collectors.joining(", "));
    }
}
