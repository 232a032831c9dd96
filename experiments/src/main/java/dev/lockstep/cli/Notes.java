package dev.lockstep.cli;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Scenario;
import java.io.PrintStream;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Tells what users should know of scenarios before they run. */
@Internal
public final class Notes {

    /** Cells of a sweep may each have a trace of their own. */
    private static final int MOST = 10;

    private Notes() {}

    /** Prints each note once, however many scenarios have it. */
    public static void print(List<Scenario> scenarios, PrintStream out) {
        Set<String> notes = new LinkedHashSet<>();
        scenarios.forEach(scenario -> notes.addAll(scenario.notes()));
        notes.stream().limit(MOST).forEach(note -> out.println("note: " + note));
        if (notes.size() > MOST) {
            out.println("note: and " + (notes.size() - MOST) + " more of this kind");
        }
        out.flush();
    }
}
