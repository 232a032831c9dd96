package dev.lockstep.manual;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What stays the same in the output of a command when its figures are others: the columns of tables, and words in front of lines. */
final class Shape {

    private static final String SEPARATOR = " | ";
    private static final Pattern LABEL = Pattern.compile("^([a-z][a-z ]*?)  +\\S.*");

    private Shape() {}

    /** Parts of a sample that are not in the output. A sample may leave out columns of a table on its right. */
    static List<String> missing(List<String> sample, List<String> printed) {
        Set<String> there = of(printed);
        return of(sample).stream()
                .filter(part -> there.stream().noneMatch(other -> (other + SEPARATOR).startsWith(part + SEPARATOR)))
                .toList();
    }

    /** The parts of the shape of an output. */
    private static Set<String> of(List<String> lines) {
        Set<String> parts = new LinkedHashSet<>();
        for (int i = 0; i < lines.size(); i++) {
            boolean isHeader = i + 1 < lines.size() && lines.get(i + 1).startsWith("───");
            Matcher label = LABEL.matcher(lines.get(i));
            if (isHeader) {
                parts.add("columns: " + columns(lines.get(i)));
            } else if (label.matches()) {
                parts.add("line: " + label.group(1));
            }
        }
        return parts;
    }

    private static String columns(String header) {
        // the number of operations is a figure
        return header.strip().replaceAll(" {2,}", SEPARATOR).replaceAll("\\d[\\d,.]*", "N");
    }
}
