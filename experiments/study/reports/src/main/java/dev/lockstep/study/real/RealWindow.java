package dev.lockstep.study.real;

import dev.lockstep.results.FaultNotes;
import dev.lockstep.results.NoteText;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.WindowResult;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.scenario.notes.RunNotes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** States what the measurement of a real run covers. */
final class RealWindow {
    private RealWindow() {}

    /** Describes the window, with that of the simulation if there is one. */
    static List<String> sentences(RealResult real, @Nullable RunResult virtual) {
        WindowResult window = real.window();
        WindowResult simulated = virtual == null ? null : virtual.window();
        return window == null
                ? List.of()
                : List.of("Latency and throughput cover " + text(window)
                        + (simulated == null || text(simulated).equals(text(window))
                                ? ""
                                : ", and in virtual time " + text(simulated))
                        + ".");
    }

    /** Returns a note on the first fault that the warm-up cuts off, if there is one. */
    static List<String> faultInWarmUp(RealResult real) {
        return real.faults().stream()
                .filter(FaultWindow::hadEffect)
                .filter(fault -> fault.fromSeconds() < real.measuredFromSeconds())
                .limit(1)
                .map(fault -> String.format(
                        Locale.ROOT,
                        "the fault \"%s\" began in the warm-up, so its effect on requests before %.2f s is not measured",
                        fault.fault(),
                        real.measuredFromSeconds()))
                .toList();
    }

    /** Returns the notes of a real run or its simulation, and of their faults. The {@link #sentences} already report an empty window, and the verdict invalid timings. */
    static List<String> notes(RunResult result) {
        List<String> notes = new ArrayList<>(FaultNotes.of(result.faults()));
        boolean isEmpty = result.window() == null || result.window().wholeRun();
        notes.addAll(NoteText.lines(RunNotes.of(result).all().stream()
                .filter(note -> (note.kind() != RunNote.Kind.TOO_SHORT || !isEmpty)
                        && note.kind() != RunNote.Kind.INVALID_TIMINGS)
                .toList()));
        return notes;
    }

    private static String text(WindowResult window) {
        if (!window.wholeRun()) {
            return String.format(
                    Locale.ROOT, "the window from %.2f s to %.2f s", window.fromSeconds(), window.untilSeconds());
        }
        Double needed = window.neededSeconds();
        return "all requests after the warm-up, because the window is empty"
                + (needed == null ? "" : String.format(Locale.ROOT, " unless the load lasts until %.0f s", needed));
    }
}
