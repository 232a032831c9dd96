package dev.lockstep.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Block;
import dev.lockstep.page.Page;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Section;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.CrossedLimit;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.IneffectiveFaults.Count;
import dev.lockstep.scenario.NoteCounts;
import dev.lockstep.scenario.results.NodeExits;
import dev.lockstep.scenario.results.UnappliedOverrides;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports faults and overrides that had no effect, in the same words for every command. Generated faults are only counted. */
@Internal
public final class FaultNotes {

    /** The name of the field in JSON reports on multiple runs. */
    static final String JSON_FIELD = "faultsWithoutEffect";

    private static final int MAX_FAULTS = 5;
    private static final int MAX_CELLS = 3;

    private FaultNotes() {}

    /** Returns the notes for one run. */
    public static List<String> of(List<FaultWindow> faults) {
        List<String> listed = new ArrayList<>();
        long generated = 0;
        for (FaultWindow fault : faults) {
            FaultWindow.NoEffect why = fault.noEffect();
            if (why != null && why.generated()) {
                generated++;
            } else if (why != null) {
                listed.add(position(why.planned(), listed), note(why.planned(), "", why.reason()));
            }
        }
        List<String> notes = new ArrayList<>(exits(faults));
        notes.addAll(lines(listed, generated, ""));
        return notes;
    }

    /** Returns a note for each log pattern that produced no event in a run with these metrics. */
    static List<String> ofLogEvents(Map<String, Number> metrics) {
        return metrics.entrySet().stream()
                .filter(metric -> metric.getKey().startsWith(ExternalSystem.LOG_EVENTS)
                        && metric.getValue().doubleValue() == 0)
                .map(metric -> "note: no line matched log.events."
                        + metric.getKey().substring(ExternalSystem.LOG_EVENTS.length())
                        + ", so that event never occurred")
                .toList();
    }

    /** Returns a note on the first node that exited by itself, if there is one. */
    private static List<String> exits(List<FaultWindow> faults) {
        List<FaultWindow> exits = faults.stream().filter(NodeExits::isExit).toList();
        String more = exits.size() > 1 ? "; " + ReportNumbers.counted(exits.size() - 1, "more exit") : "";
        return exits.isEmpty() ? List.of() : List.of("note: " + exits.get(0).fault() + more);
    }

    /** Returns the notes for a run on real threads and its simulation, labelled where they differ. */
    static List<String> of(Comparison comparison) {
        List<String> real = new ArrayList<>(of(comparison.real().faults()));
        real.addAll(ofLogEvents(comparison.real().measures()));
        List<String> virtual = new ArrayList<>(of(comparison.virtual().result().faults()));
        virtual.addAll(ofLogEvents(comparison.virtual().result().measures()));
        return Stream.concat(
                        real.stream()
                                .map(note -> virtual.contains(note)
                                        ? note
                                        : note + " (" + comparison.real().hostName() + ")"),
                        virtual.stream().filter(note -> !real.contains(note)).map(note -> note + " (virtual time)"))
                .toList();
    }

    /** Returns the notes for multiple runs. */
    public static List<String> of(NoteCounts noteCounts) {
        List<String> notes = new ArrayList<>();
        for (CrossedLimit limit : CrossedLimit.values()) {
            if (noteCounts.runsBeyond(limit) > 0) {
                notes.add(limit.note(" in " + ReportNumbers.counted(noteCounts.runsBeyond(limit), "run")));
            }
        }
        notes.addAll(ofFaults(noteCounts.ineffectiveFaults()));
        DoubleSummaryStatistics excess = noteCounts.tcpRateExcess();
        if (excess.getCount() > 0) {
            notes.add(aboveTcpRate(excess.getMax(), " in " + ReportNumbers.counted(excess.getCount(), "run")));
        }
        return notes;
    }

    private static List<String> ofFaults(List<Count> counts) {
        record Cause(String fault, String reason) {}
        Map<Cause, List<Count>> byCause = new LinkedHashMap<>();
        List<Count> generated = new ArrayList<>();
        for (Count count : counts) {
            if (count.fault() == null || count.reason() == null) {
                generated.add(count);
            } else {
                byCause.computeIfAbsent(new Cause(count.fault(), count.reason()), unseen -> new ArrayList<>())
                        .add(count);
            }
        }
        List<String> listed = new ArrayList<>();
        byCause.forEach((cause, cells) ->
                listed.add(position(cause.fault(), listed), note(cause.fault(), inRuns(cells), cause.reason())));
        return lines(
                listed,
                generated.stream().mapToLong(Count::occurrences).sum(),
                ", in " + ReportNumbers.counted(runs(generated), "run"));
    }

    /** Returns the note on loss that slowed a link less than it would slow TCP. */
    static String aboveTcpRate(double excess, String runs) {
        return "note: congestion control would limit a lossy link" + runs + ", which carried up to "
                + NumberFormats.significant(excess, 2)
                + " times what loss-based TCP sustains; set network.congestionControl=CUBIC";
    }

    /** Returns the page with the notes appended to its first section. */
    public static Page on(Page page, NoteCounts noteCounts) {
        List<Section> sections = new ArrayList<>(page.sections());
        List<Block> blocks = new ArrayList<>(sections.get(0).blocks());
        of(noteCounts).forEach(note -> blocks.add(new Prose(note)));
        sections.set(0, new Section(sections.get(0).heading(), blocks));
        return new Page(page.title(), page.subtitle(), sections);
    }

    /** Returns a JSON report with the counts added, if there are any and the report is an object. */
    public static Object inJson(Object report, NoteCounts noteCounts) {
        List<Count> counts = noteCounts.ineffectiveFaults();
        if (!counts.isEmpty() && LockstepMapper.json().toTree(report) instanceof ObjectNode object) {
            return object.set(JSON_FIELD, LockstepMapper.json().toTree(counts));
        }
        return report;
    }

    /** Puts overrides first, so that a long list of faults cannot hide them. */
    private static int position(String fault, List<String> listed) {
        return isOverride(fault)
                ? (int) listed.stream()
                        .filter(note -> note.startsWith("note: the "))
                        .count()
                : listed.size();
    }

    static boolean isOverride(String fault) {
        return fault.startsWith(UnappliedOverrides.PREFIX);
    }

    private static String note(String fault, String runs, String reason) {
        String subject = isOverride(fault) ? "the " + fault : "fault \"" + fault + "\"";
        return "note: " + subject + " had no effect" + runs + ": " + reason;
    }

    private static List<String> lines(List<String> listed, long generated, String generatedRuns) {
        List<String> lines = new ArrayList<>(listed.subList(0, Math.min(MAX_FAULTS, listed.size())));
        if (listed.size() > MAX_FAULTS) {
            lines.add("note: " + ReportNumbers.counted(listed.size() - MAX_FAULTS, "more note")
                    + " on faults that had no effect; --json lists all");
        }
        if (generated > 0) {
            lines.add("note: " + ReportNumbers.counted(generated, "randomly generated fault") + " had no effect"
                    + generatedRuns);
        }
        return lines;
    }

    private static String inRuns(List<Count> cells) {
        String named = cells.stream()
                .limit(MAX_CELLS)
                .map(count ->
                        ReportNumbers.integer(count.runs()) + " of " + ReportNumbers.counted(count.ofRuns(), "run")
                                + (count.cell().isEmpty() ? "" : " of " + count.cell()))
                .collect(Collectors.joining(", ", " in ", ""));
        List<Count> rest = cells.subList(Math.min(MAX_CELLS, cells.size()), cells.size());
        return rest.isEmpty()
                ? named
                : named + " and " + ReportNumbers.counted(runs(rest), "run") + " of "
                        + ReportNumbers.counted(rest.size(), "more cell");
    }

    private static long runs(List<Count> cells) {
        return cells.stream().mapToLong(Count::runs).sum();
    }
}
