package dev.lockstep.page;

import dev.lockstep.node.Internal;
import java.util.List;
import java.util.stream.Stream;

/**
 * What must be said about a figure. A saved one shows only what its data would misstate without, and has the rest in its metadata.
 *
 * @param problems why the result did not pass; always visible
 * @param bounds which values are only bounds, if no mark says so; always visible
 * @param notes what else a reader must know
 */
@Internal
public record FigureNotes(List<String> problems, List<String> bounds, List<String> notes) {
    public FigureNotes {
        problems = List.copyOf(problems);
        bounds = List.copyOf(bounds);
        notes = List.copyOf(notes);
    }

    /** Returns a copy whose notes begin with these. */
    public FigureNotes after(List<String> first) {
        return new FigureNotes(
                problems, bounds, Stream.concat(first.stream(), notes.stream()).toList());
    }

    /** Returns the bounds and the notes, for a page. */
    public List<String> all() {
        return Stream.concat(bounds.stream(), notes.stream()).toList();
    }
}
