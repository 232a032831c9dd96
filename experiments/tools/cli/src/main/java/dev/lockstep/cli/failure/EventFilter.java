package dev.lockstep.cli.failure;

import dev.lockstep.debug.Debugger;
import dev.lockstep.debug.Step;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Selects the events at which the debugger stops.
 *
 * @param node the node that must handle the event, or -1 for any
 * @param words patterns that must all occur in the description of the event
 */
record EventFilter(int node, List<Pattern> words) {

    static final EventFilter NONE = new EventFilter(-1, List.of());

    /** Matches words regardless of case. A number at the end of a word must be complete: {@code term=1} excludes term 12. */
    static EventFilter of(int node, List<String> words) {
        return new EventFilter(
                node,
                words.stream()
                        .map(word -> Pattern.quote(word)
                                + (Character.isDigit(word.charAt(word.length() - 1)) ? "(?!\\d)" : ""))
                        .map(regex -> Pattern.compile(regex, Pattern.CASE_INSENSITIVE))
                        .toList());
    }

    /** Returns whether the debugger's current event matches. */
    boolean matches(Debugger debugger) {
        if (equals(NONE)) {
            return true;
        }
        Step step = debugger.here();
        if (step == null || (node >= 0 && step.dispatch().node() != node)) {
            return false;
        }
        String text = debugger.describe(step.dispatch()) + "\n" + String.join("\n", step.told()) + "\n"
                + String.join("\n", debugger.deviations(step.dispatch()));
        return words.stream().allMatch(word -> word.matcher(text).find());
    }
}
