package dev.lockstep.data;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Extracts pipe-separated tables from a Markdown page or from the output of a database shell. */
final class MarkdownTables {

    /** The line below a header, such as {@code |---|:--:|} or {@code +---+---+}. */
    private static final Pattern RULE = Pattern.compile("(?m)^(?=.*[|+])(?=.*-)[-|+:= \t]+$");

    private static final Pattern LINK = Pattern.compile("\\[([^\\[\\]|]*)]\\([^()|]*\\)");
    private static final Pattern EMPHASIS = Pattern.compile("\\*\\*|`");

    private MarkdownTables() {}

    /**
     * Returns one text per table, with the original line numbers preserved, or an empty list if there is no such table.
     */
    static List<NamedText> in(NamedText text) {
        List<NamedText> tables = new ArrayList<>();
        if (text.text().indexOf('|') < 0 || !RULE.matcher(text.text()).find()) {
            return tables;
        }
        List<String> lines = text.text().lines().toList();
        StringBuilder table = new StringBuilder();
        boolean hasRule = false;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            boolean isRule = RULE.matcher(line).matches();
            boolean isRow = !isRule && line.indexOf('|') >= 0;
            if (isRow && hasRule && isHeader(lines, i)) {
                tables.add(new NamedText(text.source(), table.toString()));
                table = new StringBuilder("\n".repeat(i));
                hasRule = false;
            }
            hasRule |= isRule && i > 0 && lines.get(i - 1).indexOf('|') >= 0;
            table.append(isRow ? plain(line) : "").append('\n');
        }
        tables.add(new NamedText(text.source(), table.toString()));
        return hasRule ? tables : List.of();
    }

    /** Returns whether a row follows a gap and precedes a rule. */
    private static boolean isHeader(List<String> lines, int index) {
        String above = lines.get(index - 1);
        return above.indexOf('|') < 0
                && !RULE.matcher(above).matches()
                && index + 1 < lines.size()
                && RULE.matcher(lines.get(index + 1)).matches();
    }

    private static String plain(String row) {
        return EMPHASIS.matcher(LINK.matcher(row).replaceAll("$1")).replaceAll("");
    }
}
