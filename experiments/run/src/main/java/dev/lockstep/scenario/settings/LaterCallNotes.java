package dev.lockstep.scenario.settings;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.scenario.syntax.JsonTrees;
import dev.lockstep.scenario.syntax.ShortFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Says what became of each assignment that met a {@link LaterCall}. */
public record LaterCallNotes(List<Note> notes) {
    private static final LaterCallNotes NONE = new LaterCallNotes(List.of());

    /**
     * The note on one assignment.
     *
     * @param value the value at the path when the scenario was built. The note ends when that changes, by whichever route
     */
    record Note(List<String> path, boolean isKept, String value) {
        String text() {
            String call = "the later " + path.get(0) + "(...)";
            return String.join(".", path)
                    + (isKept
                            ? " still applies, because " + call + " has the default there; set it after that call"
                            : " has no effect, because " + call + " replaces it");
        }
    }

    public static LaterCallNotes of(UnsetFields unset) {
        return unset.attached(LaterCallNotes.class).orElse(NONE);
    }

    public LaterCallNotes without(Predicate<List<String>> isSetAgain) {
        return new LaterCallNotes(
                notes.stream().filter(note -> !isSetAgain.test(note.path)).toList());
    }

    /** Adds a note for each path, which says whether a scenario has kept the assignment to it. */
    public LaterCallNotes plus(Map<List<String>, Boolean> keptByPath, Record scenario) {
        if (keptByPath.isEmpty()) {
            return this;
        }
        JsonNode fields = fieldsOf(scenario);
        List<Note> all = new ArrayList<>(notes);
        keptByPath.forEach((path, isKept) ->
                all.add(new Note(path, isKept, JsonTrees.at(fields, path).toString())));
        return new LaterCallNotes(List.copyOf(all));
    }

    /** Returns the notes that are still true of a scenario. */
    public List<String> textsFor(Record scenario) {
        if (notes.isEmpty()) {
            return List.of();
        }
        JsonNode fields = fieldsOf(scenario);
        return notes.stream()
                .filter(note -> JsonTrees.at(fields, note.path).toString().equals(note.value))
                .map(Note::text)
                .toList();
    }

    private static JsonNode fieldsOf(Record scenario) {
        return ShortFields.readable(LockstepMapper.json().toTree(scenario));
    }
}
