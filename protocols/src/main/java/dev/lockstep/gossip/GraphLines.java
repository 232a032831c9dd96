package dev.lockstep.gossip;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Splits the text of a graph into rows of cells and comments. Unlike the CSV reader of scenarios, whose module protocols cannot use, it keeps
 * the comments, which identify a format, and accepts runs of spaces and mixed separators.
 */
final class GraphLines {
    static final String FORMS = "The accepted forms are an edge list (also as CSV, or from SNAP or KONECT),"
            + " an adjacency list, and Matrix Market coordinates";

    private static final String SEPARATORS = "\t;,|";
    private static final Pattern BLANK = Pattern.compile("[\\p{Zs}\ufeff\u200b&&[^ ]]");
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");
    /** A cell that begins with a quote, in a line whose pairs of quotes have been removed. */
    private static final Pattern OPEN_QUOTE = Pattern.compile("(^|[\\s,;|])\"");
    /** A comment after the cells, or NetworkX's attributes. {@code C#} and {@code Room #2} are names. */
    private static final Pattern TAIL = Pattern.compile("\\s[#%](\\s|$)|(?<=\\d)\\s+[#%]|[\\s,;]\\{");

    private static final Pattern ANY_SEPARATOR = Pattern.compile("\\s*[,;]\\s*|\\s+");
    private static final Pattern TWO_NUMBERS = Pattern.compile("\\d+(\\s*[,;]\\s*|\\s+)\\d+([\\s,;].*)?");
    private static final Pattern COMMENT_OR_QUOTE = Pattern.compile("[#%].*|\"");
    private static final Pattern DECLARED_SEPARATOR = Pattern.compile("(?i)\"?sep=.?\"?");
    private static final int MAX_SHOWN = 60;

    private final List<Row> rows = new ArrayList<>();
    private final List<Row> comments = new ArrayList<>();
    private final List<String> lines;
    private final boolean beginWithIds;
    private final char separator;

    /** A line, whose number counts from 1. Its last cell is not empty. */
    record Row(int number, String text, List<String> cells) {
        int size() {
            return cells.size();
        }

        String cell(int column) {
            return column < cells.size() ? cells.get(column) : "";
        }

        IllegalArgumentException invalid(String rule) {
            String line = text.strip();
            String shown = line.length() <= MAX_SHOWN ? line : line.substring(0, MAX_SHOWN) + "...";
            return new IllegalArgumentException("edgeList, line " + number + ": '" + shown + "' " + rule);
        }
    }

    /**
     * Splits a text.
     *
     * @param beginWithIds whether the ids are known to come first, so that any separator may stand between two numbers
     */
    GraphLines(String text, boolean beginWithIds) {
        this(
                Normalizer.normalize(BLANK.matcher(text).replaceAll(" "), Normalizer.Form.NFC)
                        .lines()
                        .toList(),
                beginWithIds,
                null);
    }

    private GraphLines(List<String> lines, boolean beginWithIds, @Nullable Character knownSeparator) {
        this.lines = lines;
        this.beginWithIds = beginWithIds;
        separator = knownSeparator == null ? separatorOf(lines) : knownSeparator;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (isComment(line)) {
                comments.add(new Row(i + 1, line.strip(), cells(line.strip().substring(1))));
                continue;
            }
            String bare =
                    beginWithIds ? COMMENT_OR_QUOTE.matcher(line).replaceAll("").strip() : "";
            boolean hasNumbers = TWO_NUMBERS.matcher(bare).matches();
            Row row = new Row(i + 1, line, hasNumbers ? List.of(ANY_SEPARATOR.split(bare)) : cells(line));
            if (!hasNumbers && endsWithinQuotes(line)) {
                throw row.invalid("must close its quote: remove line breaks from the cells");
            }
            if (row.size() > 0 && !DECLARED_SEPARATOR.matcher(line.strip()).matches()) {
                rows.add(row);
            }
        }
        dropEmptyColumns();
    }

    List<Row> rows() {
        return rows;
    }

    List<Row> comments() {
        return comments;
    }

    /** Returns whether something other than spaces separates the cells. */
    boolean isDelimited() {
        return separator != ' ';
    }

    /**
     * Returns the lines split at spaces, if the separator may instead be a part of names such as {@code Reno,NV}: only
     * spaces give a regular table. Otherwise returns null.
     */
    @Nullable
    GraphLines splitAtSpaces() {
        if (Character.isWhitespace(separator)
                || !rows.stream().allMatch(row -> row.text.chars().anyMatch(Character::isWhitespace))
                || (isRegular() && rows.stream().allMatch(row -> row.text.indexOf(separator) >= 0))) {
            return null;
        }
        GraphLines spaced = new GraphLines(lines, beginWithIds, ' ');
        String mark = String.valueOf(separator);
        boolean isWithinNames = spaced.rows.stream()
                .allMatch(row -> row.size() > 1
                        && row.cells.stream().noneMatch(cell -> cell.startsWith(mark) || cell.endsWith(mark)));
        return isWithinNames && spaced.isRegular() ? spaced : null;
    }

    private boolean isRegular() {
        return rows.stream().mapToInt(Row::size).distinct().count() == 1;
    }

    private static boolean isComment(String line) {
        String bare = line.replace('"', ' ').stripLeading();
        // A quoted name may begin with #, but a spreadsheet also quotes a comment that contains its separator.
        boolean isQuoted = line.stripLeading().startsWith("\"");
        return isQuoted ? bare.startsWith("# ") || bare.startsWith("% ") : bare.startsWith("#") || bare.startsWith("%");
    }

    private static boolean endsWithinQuotes(String line) {
        return line.contains("\"")
                && OPEN_QUOTE
                        .matcher(QUOTED.matcher(line.substring(0, tailOf(line))).replaceAll(""))
                        .find();
    }

    /** Returns the separator that most lines have, or a space if fewer than half of them have any. */
    private static char separatorOf(List<String> lines) {
        List<String> data = lines.stream()
                .filter(line -> !line.isBlank() && !isComment(line))
                .map(line -> QUOTED.matcher(line.substring(0, tailOf(line)))
                        .replaceAll("x")
                        .strip())
                .toList();
        char best = ' ';
        long most = (data.size() - 1L) / 2;
        for (char candidate : SEPARATORS.toCharArray()) {
            long count =
                    data.stream().filter(line -> line.indexOf(candidate) >= 0).count();
            if (count > most) {
                best = candidate;
                most = count;
            }
        }
        return best;
    }

    private static int tailOf(String line) {
        Matcher tail = TAIL.matcher(line);
        while (tail.find()) {
            if (line.chars().limit(tail.start()).filter(c -> c == '"').count() % 2 == 0) {
                return tail.start();
            }
        }
        return line.length();
    }

    private List<String> cells(String line) {
        int tail = tailOf(line);
        String data = line.substring(0, tail);
        List<String> cells = split(data, data.indexOf(separator) >= 0 ? separator : ' ');
        boolean hasOwnSeparator =
                cells.size() == 1 && TWO_NUMBERS.matcher(cells.get(0)).matches() && !data.contains("\"");
        if (hasOwnSeparator) {
            cells = new ArrayList<>(List.of(ANY_SEPARATOR.split(data.strip())));
        }
        if (line.startsWith("{", tail + 1) && !line.startsWith("{}", tail + 1)) {
            cells.add(line.substring(tail + 1));
        }
        return cells;
    }

    private static List<String> split(String line, char separator) {
        List<String> cells = new ArrayList<>();
        StringBuilder cell = new StringBuilder();
        boolean isQuoted = false;
        for (int i = 0; i < line.length(); i++) {
            char character = line.charAt(i);
            boolean followsQuote = i > 0 && line.charAt(i - 1) == '"';
            // Within a cell without quotes, a quote is an ordinary character.
            if (character == '"' && (isQuoted || followsQuote || cell.toString().isBlank())) {
                cell.append(!isQuoted && followsQuote ? "\"" : "");
                isQuoted = !isQuoted;
            } else if (isQuoted || !(separator == ' ' ? Character.isWhitespace(character) : character == separator)) {
                cell.append(character);
            } else if (separator != ' ' || !cell.isEmpty()) {
                cells.add(cell.toString().strip());
                cell.setLength(0);
            }
        }
        cells.add(cell.toString().strip());
        while (!cells.isEmpty() && cells.getLast().isEmpty()) {
            cells.removeLast();
        }
        return cells;
    }

    private void dropEmptyColumns() {
        BitSet used = new BitSet();
        for (Row row : rows) {
            IntStream.range(0, row.size()).filter(i -> !row.cell(i).isEmpty()).forEach(used::set);
        }
        if (used.cardinality() < used.length()) {
            rows.replaceAll(row -> new Row(
                    row.number,
                    row.text,
                    used.stream()
                            .filter(i -> i < row.size())
                            .mapToObj(row::cell)
                            .toList()));
        }
    }
}
