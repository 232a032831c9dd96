package dev.lockstep.recorded;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects notes on ignored input and on assumptions made while reading a history file. */
final class HistoryNotes {

    private final List<String> general = new ArrayList<>();
    private final Map<String, Lines> byLine = new LinkedHashMap<>();

    void add(String note) {
        general.add(note);
    }

    /** Adds a note about one line. Equal notes are reported once, with their count. */
    void add(int line, String note) {
        byLine.merge(note, new Lines(line, 1), (seen, added) -> new Lines(seen.first, seen.count + 1));
    }

    List<String> all() {
        List<String> notes = new ArrayList<>(general);
        byLine.forEach((note, lines) -> notes.add(note
                + (lines.count == 1 ? " (line " : " (" + lines.count + " times, first on line ") + lines.first + ")"));
        return notes;
    }

    private record Lines(int first, int count) {}
}
