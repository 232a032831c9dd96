package dev.lockstep.study;

import dev.lockstep.node.Internal;
import dev.lockstep.results.ReportNumbers;
import java.util.ArrayList;
import java.util.List;

/** Formats warnings for the terminal and for pages. */
@Internal
public final class Warnings {

    private static final int MAX_SHOWN = 20;

    private Warnings() {}

    /** Returns one line for each of the first warnings, and one that counts the rest. */
    public static List<String> lines(List<String> warnings) {
        List<String> lines = new ArrayList<>();
        warnings.stream().limit(MAX_SHOWN).forEach(warning -> lines.add("warning: " + warning));
        if (warnings.size() > MAX_SHOWN) {
            lines.add("and " + ReportNumbers.counted(warnings.size() - MAX_SHOWN, "more warning"));
        }
        return lines;
    }
}
