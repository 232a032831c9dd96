package dev.lockstep.scenario;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import dev.lockstep.data.NameOrder;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.RunNote.Kind;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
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

    private final IneffectiveFaults faults = new IneffectiveFaults();
    private final SortedMap<RunNote, Count> counts =
            new TreeMap<>(Comparator.comparing(RunNote::kind).thenComparing(RunNote::subject, NameOrder.INSTANCE));
    private final Multiset<String> runs = TreeMultiset.create();
    private final SortedMap<String, SortedMap<String, Integer>> leaderRegions = new TreeMap<>(NameOrder.INSTANCE);
    private final DoubleSummaryStatistics fromSeconds = new DoubleSummaryStatistics();
    private final DoubleSummaryStatistics untilSeconds = new DoubleSummaryStatistics();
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
        return List.copyOf(counts.values());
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
