package dev.lockstep.results;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.notes.IneffectiveFaults.Count;
import dev.lockstep.scenario.notes.NoteCounts;
import dev.lockstep.scenario.results.NodeExits;
import dev.lockstep.scenario.results.UnappliedOverrides;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reports faults and overrides that had no effect, in the same words for every command. Generated faults are only counted. */
@Internal
public final class FaultNotes {

    private static final int MAX_FAULTS = 5;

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

    /** Returns a note on the first node that exited by itself, if there is one. */
    private static List<String> exits(List<FaultWindow> faults) {
        List<FaultWindow> exits = faults.stream().filter(NodeExits::isExit).toList();
        String more = exits.size() > 1 ? "; " + ReportNumbers.counted(exits.size() - 1, "more exit") : "";
        return exits.isEmpty() ? List.of() : List.of("note: " + exits.get(0).fault() + more);
    }

    /** Returns the notes for multiple runs. */
    static List<String> ofRuns(List<Count> counts) {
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

    /** Returns the JSON field that counts the faults without effect, if there are any. */
    public static Map<String, Object> fields(NoteCounts noteCounts) {
        List<Count> counts = noteCounts.ineffectiveFaults();
        return counts.isEmpty() ? Map.of() : Map.of("faultsWithoutEffect", counts);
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
                    + " on faults that had no effect");
        }
        if (generated > 0) {
            lines.add("note: " + ReportNumbers.counted(generated, "randomly generated fault") + " had no effect"
                    + generatedRuns);
        }
        return lines;
    }

    private static String inRuns(List<Count> cells) {
        return CellRuns.text(cells.stream()
                .map(count -> new CellRuns(count.cell(), count.runs(), count.ofRuns()))
                .toList());
    }

    private static long runs(List<Count> cells) {
        return cells.stream().mapToLong(Count::runs).sum();
    }
}
