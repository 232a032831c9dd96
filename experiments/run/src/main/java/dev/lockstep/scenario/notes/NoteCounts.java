package dev.lockstep.scenario.notes;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import dev.lockstep.data.NameOrder;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.measure.availability.Availability;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.WindowResult;
import dev.lockstep.scenario.notes.RunNote.Kind;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the notes, measurement windows and leader regions of several runs. A run with a failed check has no metrics, so it
 * contributes only the notes of its scenario. The counts do not depend on the order of the runs. Not thread-safe.
 */
@Internal
public final class NoteCounts {
    /**
     * The notes of one kind and subject.
     *
     * @param values has one value for each run
     * @param cells has the cell of each run
     */
    public record Count(Kind kind, String subject, DoubleSummaryStatistics values, Multiset<String> cells) {}

    /** Failover limits within this factor count nearly the same waits. */
    private static final double SAME_LIMIT = 1.01;

    private final IneffectiveFaults faults = new IneffectiveFaults();
    private final SortedMap<RunNote, Count> counts =
            new TreeMap<>(Comparator.comparing(RunNote::kind).thenComparing(RunNote::subject, NameOrder.INSTANCE));
    private final Multiset<String> runs = TreeMultiset.create();
    private final SortedMap<String, SortedMap<String, Integer>> leaderRegions = new TreeMap<>(NameOrder.INSTANCE);
    private final DoubleSummaryStatistics fromSeconds = new DoubleSummaryStatistics();
    private final DoubleSummaryStatistics untilSeconds = new DoubleSummaryStatistics();
    private final DoubleSummaryStatistics limitSeconds = new DoubleSummaryStatistics();
    private final Multiset<String> runsWithLimit = TreeMultiset.create(NameOrder.INSTANCE);
    private boolean hasFaultOrDowntime;
    private int emptyWindows;
    private Set<Kind> omitted = Set.of();

    /** Consecutive runs mostly share their scenario, whose notes are costly to derive. */
    private @Nullable Scenario lastScenario;

    private List<String> lastNotes = List.of();

    /** Ignores the notes of these kinds from now on. */
    public void omit(Set<Kind> kinds) {
        omitted = kinds;
    }

    /** Adds a run of the cell with this label, which is empty if there is only one. */
    public void add(String cell, Scenario scenario, RunResult result) {
        if (!scenario.equals(lastScenario)) {
            lastScenario = scenario;
            lastNotes = scenario.notes();
        }
        add(cell, lastNotes, result.held() ? RunNotes.of(result) : null);
    }

    /** Adds a run; {@code run} is null if one of its checks failed. */
    public void add(String cell, List<String> scenarioNotes, @Nullable RunNotes run) {
        runs.add(cell);
        scenarioNotes.stream().distinct().forEach(note -> count(cell, new RunNote(Kind.SCENARIO, note, 0)));
        if (run == null) {
            return;
        }
        faults.add(cell, run.faults());
        run.all().stream().filter(note -> !omitted.contains(note.kind())).forEach(note -> count(cell, note));
        run.fewRequests().filter(note -> !omitted.contains(note.kind())).ifPresent(note -> count(cell, note));
        addFailoverLimit(cell, run);
        WindowResult window = run.window();
        if (window != null && window.wholeRun()) {
            emptyWindows++;
        } else if (window != null) {
            fromSeconds.accept(window.fromSeconds());
            untilSeconds.accept(window.untilSeconds());
        }
        Map<String, Double> regions = run.leaderRegions();
        if (regions != null) {
            Map<String, Integer> ofCell = leaderRegions.computeIfAbsent(cell, unseen -> new TreeMap<>());
            regions.keySet().forEach(region -> ofCell.merge(region, 1, Integer::sum));
        }
    }

    private void addFailoverLimit(String cell, RunNotes run) {
        Number limit = run.measures().get(Availability.THRESHOLD);
        if (limit != null) {
            limitSeconds.accept(limit.doubleValue());
            runsWithLimit.add(cell);
            hasFaultOrDowntime |= !run.faults().isEmpty()
                    || run.measures().getOrDefault(Availability.DOWNTIME, 0).doubleValue() > 0;
        }
    }

    /** Each cell derives its limit from its own network and disk, so the same outage can count in one and not in another. */
    private Optional<Count> unequalLimits() {
        Kind kind = Kind.UNEQUAL_FAILOVER_LIMITS;
        return hasFaultOrDowntime
                        && runsWithLimit.elementSet().size() > 1
                        && limitSeconds.getMax() > SAME_LIMIT * limitSeconds.getMin()
                        && !omitted.contains(kind)
                ? Optional.of(new Count(
                        kind, NumberFormats.significant(limitSeconds.getMin(), 3), limitSeconds, runsWithLimit))
                : Optional.empty();
    }

    /** Adds one note of a run. */
    public void count(String cell, RunNote note) {
        Count count = counts.computeIfAbsent(
                note,
                unseen -> new Count(
                        note.kind(),
                        note.subject(),
                        new DoubleSummaryStatistics(),
                        TreeMultiset.create(NameOrder.INSTANCE)));
        count.values().accept(note.value());
        count.cells().add(cell);
    }

    /** Returns the notes, most important first. */
    public List<Count> notes() {
        return Stream.concat(counts.values().stream(), unequalLimits().stream())
                .sorted(Comparator.comparing(Count::kind))
                .toList();
    }

    public List<IneffectiveFaults.Count> ineffectiveFaults() {
        return faults.counts();
    }

    /** Returns the cell of each run. */
    public Multiset<String> runs() {
        return runs;
    }

    /** Returns the number of runs in which a region had a leader, by cell and region. */
    public SortedMap<String, SortedMap<String, Integer>> leaderRegions() {
        return leaderRegions;
    }

    /** Summarizes when the windows opened, except for the empty ones. */
    public DoubleSummaryStatistics fromSeconds() {
        return fromSeconds;
    }

    /** Summarizes when those windows closed. */
    public DoubleSummaryStatistics untilSeconds() {
        return untilSeconds;
    }

    public int emptyWindows() {
        return emptyWindows;
    }
}
