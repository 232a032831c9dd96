package dev.lockstep.results;

import com.google.common.collect.Maps;
import dev.lockstep.metric.LimitMetrics;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Fact;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.notes.IneffectiveFaults;
import dev.lockstep.scenario.notes.NoteCounts;
import dev.lockstep.scenario.notes.NoteCounts.Count;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.scenario.notes.RunNote.Kind;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the measurement window, the leaders' regions and the notes of several runs: as text, on a page and in JSON. */
@Internal
public final class NoteReport {
    private static final int MAX_NOTES_OF_A_KIND = 10;
    private static final int MAX_LEADER_LINES = 4;
    private static final Set<Kind> OF_WINDOW =
            Set.of(Kind.STARTUP_IN_WINDOW, Kind.STARTUP_BACKLOG, Kind.FAULT_OUTSIDE_WINDOW);

    private final NoteCounts counts;

    private final UnaryOperator<String> naming;

    /** Creates a view that also reflects the runs that are added later. */
    public NoteReport(NoteCounts counts) {
        this(counts, UnaryOperator.identity());
    }

    /** Creates a view whose text names each cell by a function of its key. JSON has the keys. */
    NoteReport(NoteCounts counts, UnaryOperator<String> naming) {
        this.naming = naming;
        this.counts = counts;
    }

    /** Returns a line for each note. */
    public List<String> notes(ShownMetrics shown) {
        List<String> lines = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            if (!isRelevant(kind, shown)) {
                continue;
            }
            if (kind == Kind.SCENARIO) {
                lines.addAll(FaultNotes.ofRuns(counts.ineffectiveFaults().stream()
                        .map(one -> new IneffectiveFaults.Count(
                                one.fault(),
                                one.reason(),
                                naming.apply(one.cell()),
                                one.runs(),
                                one.ofRuns(),
                                one.occurrences()))
                        .toList()));
            }
            List<Count> notes =
                    counts.notes().stream().filter(note -> note.kind() == kind).toList();
            notes.stream().limit(MAX_NOTES_OF_A_KIND).forEach(note -> lines.add(NoteText.PREFIX + text(note, shown)));
            if (notes.size() > MAX_NOTES_OF_A_KIND) {
                lines.add(NoteText.PREFIX + ReportNumbers.counted(notes.size() - MAX_NOTES_OF_A_KIND, "more note")
                        + " omitted");
            }
        }
        return lines;
    }

    /** Names the most important note of a cell in a word or two, and counts its others. Empty if it has none. */
    String marks(String cell) {
        List<String> marks = allMarks(cell);
        return marks.isEmpty() ? "" : marks.get(0) + (marks.size() == 1 ? "" : " and " + (marks.size() - 1) + " more");
    }

    /** Like {@link #marks}, but names them all, for a table or a figure that is read without the notes. */
    public String caveat(String cell) {
        return String.join(", ", allMarks(cell));
    }

    /** Like {@link #caveat(String)}, with the marks that apply only to some of the metrics. */
    public String caveat(String cell, ShownMetrics shown) {
        boolean hasOwnLimit = isRelevant(Kind.UNEQUAL_FAILOVER_LIMITS, shown)
                && counts.notes().stream()
                        .anyMatch(note -> note.kind() == Kind.UNEQUAL_FAILOVER_LIMITS
                                && note.cells().contains(cell));
        return Frame.marks(caveat(cell), hasOwnLimit ? "unequal outage thresholds" : "");
    }

    private static boolean isRelevant(Kind kind, ShownMetrics shown) {
        return kind != Kind.UNEQUAL_FAILOVER_LIMITS || shown.hasAny(LimitMetrics.ofInterruptions());
    }

    /** Returns the {@link #caveat} of one run. If its rows are periods, they do not depend on the measurement window. */
    public static String caveat(RunResult result, boolean isTimed) {
        return new NoteReport(RunLog.notesOf(result, isTimed ? OF_WINDOW : Set.of())).caveat("");
    }

    private List<String> allMarks(String cell) {
        return Stream.concat(
                        counts.notes().stream()
                                .filter(note -> note.cells().contains(cell))
                                .map(note -> NoteText.mark(note.kind())),
                        counts.ineffectiveFaults().stream()
                                .filter(fault ->
                                        fault.fault() != null && fault.cell().equals(cell))
                                .map(fault -> "fault without effect"))
                .filter(mark -> !mark.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns the JSON fields that have content. */
    public Map<String, Object> fields() {
        Map<String, Object> json = new LinkedHashMap<>(FaultNotes.fields(counts));
        window().ifPresent(text -> json.put("measurementWindow", text));
        if (!counts.leaderRegions().isEmpty()) {
            json.put("runsByLeaderRegion", counts.leaderRegions());
        }
        List<Map<String, Object>> notes =
                counts.notes().stream().map(this::toJson).toList();
        if (!notes.isEmpty()) {
            json.put("runNotes", notes);
        }
        return json;
    }

    private Map<String, Object> toJson(Count note) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("kind", note.kind());
        json.put("text", text(note, ShownMetrics.ALL));
        json.put("runs", note.cells().size());
        json.put("ofRuns", counts.runs().size());
        json.put("runsByCell", Maps.toMap(note.cells().elementSet(), note.cells()::count));
        return json;
    }

    private String text(Count note, ShownMetrics shown) {
        String runs = note.cells().size() == counts.runs().size()
                ? " in " + ReportNumbers.counted(note.cells().size(), "run")
                : CellRuns.text(note.cells().elementSet().stream()
                        .map(cell -> new CellRuns(
                                naming.apply(cell),
                                note.cells().count(cell),
                                counts.runs().count(cell)))
                        .toList());
        double highest = note.values().getMax();
        String each = note.cells().size() > 1 ? " per run," + runs : runs;
        return NoteText.text(
                new RunNote(note.kind(), note.subject(), highest), note.values().getMin() < highest, runs, each, shown);
    }

    public List<Fact> facts() {
        List<Fact> facts = new ArrayList<>();
        window().ifPresent(text -> facts.add(new Fact("window", text)));
        if (counts.leaderRegions().size() <= MAX_LEADER_LINES) {
            counts.leaderRegions().forEach((cell, regions) -> facts.add(leaders(naming.apply(cell), regions)));
        } else {
            Map<String, Integer> all = new TreeMap<>();
            counts.leaderRegions()
                    .values()
                    .forEach(regions -> regions.forEach((region, runs) -> all.merge(region, runs, Integer::sum)));
            facts.add(leaders("", all));
        }
        return facts;
    }

    private static Fact leaders(String cell, Map<String, Integer> regions) {
        return new Fact(
                "leader",
                regions.entrySet().stream()
                        .map(region -> region.getKey() + " in " + ReportNumbers.counted(region.getValue(), "run"))
                        .collect(Collectors.joining(", ", cell.isEmpty() ? "" : cell + ": ", "")));
    }

    private Optional<String> window() {
        int empty = counts.emptyWindows();
        if (counts.fromSeconds().getCount() == 0) {
            return empty == 0 ? Optional.empty() : Optional.of(NoteText.EMPTY_WINDOW);
        }
        return Optional.of(range(counts.fromSeconds()) + " to " + range(counts.untilSeconds())
                + ", for latency, throughput and costs"
                + (empty == 0 ? "" : "; empty in " + ReportNumbers.counted(empty, "run")));
    }

    private static String range(DoubleSummaryStatistics seconds) {
        return Stream.of(seconds.getMin(), seconds.getMax())
                .map(value -> String.format(Locale.ROOT, "%,.2f", value))
                .distinct()
                .collect(Collectors.joining("..", "", " s"));
    }
}
