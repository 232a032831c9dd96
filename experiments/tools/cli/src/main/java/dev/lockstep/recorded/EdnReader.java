package dev.lockstep.recorded;

import dev.lockstep.data.InvalidInputException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A reader for the subset of EDN (extensible data notation) that histories use, with line tracking. Keywords and
 * symbols are read as strings; vectors, lists and sets as lists. Tags are skipped.
 *
 * <p>The edn-java library rejects {@code #object[java.net.SocketException 0x2f "reset"]}, which is how Clojure prints
 * an exception into a history. Clojure's own reader accepts it, but would add 5 MB to the distribution and a second to
 * startup.
 */
final class EdnReader {

    static final int MAX_DEPTH = 200;

    private final String text;
    private int depth;
    private int at;
    private int line;

    EdnReader(String text, int firstLine) {
        this.text = text;
        this.line = firstLine;
    }

    /** Skips whitespace, commas and comments, and returns whether a value follows. */
    boolean hasNext() {
        while (at < text.length()) {
            char c = text.charAt(at);
            if (c == ';') {
                while (at < text.length() && text.charAt(at) != '\n') {
                    at++;
                }
            } else if (text.startsWith("#_", at)) {
                at += 2;
                // the discarded value may begin with another #_
                descend();
                next();
                depth--;
            } else if (Character.isWhitespace(c) || c == ',') {
                line += c == '\n' ? 1 : 0;
                at++;
            } else {
                return true;
            }
        }
        return false;
    }

    /** Returns the first character of the next value. {@link #hasNext} must have returned true. */
    char peek() {
        return text.charAt(at);
    }

    /** Skips one character. */
    void skip() {
        at++;
    }

    /** Returns the current line number, starting at 1. */
    int line() {
        return line;
    }

    /**
     * Reads one value.
     *
     * @throws InvalidInputException if the input is malformed or has ended; the message names the line
     */
    @Nullable
    Object next() {
        if (!hasNext()) {
            throw syntaxError("unexpected end of input inside a value");
        }
        descend();
        Object value = value(text.charAt(at));
        depth--;
        return value;
    }

    private void descend() {
        if (++depth > MAX_DEPTH) {
            throw syntaxError("values must not be nested more than " + MAX_DEPTH + " levels deep");
        }
    }

    private @Nullable Object value(char c) {
        return switch (c) {
            case '[' -> items(']');
            case '(' -> items(')');
            case '{' -> map();
            case '"' -> string();
            case '#' -> tagged();
            case ']', ')', '}' -> throw syntaxError("unmatched " + c);
            default -> atom(word());
        };
    }

    /** Reads a set, or a tagged value without its tag. */
    private @Nullable Object tagged() {
        at++;
        if (at < text.length() && text.charAt(at) == '{') {
            return items('}');
        }
        word();
        return next();
    }

    private List<@Nullable Object> items(char end) {
        int startLine = line;
        at++;
        List<@Nullable Object> items = new ArrayList<>();
        while (hasNext() && peek() != end) {
            items.add(next());
        }
        if (at >= text.length()) {
            throw new InvalidInputException("line " + startLine + ": missing closing " + end);
        }
        at++;
        return Collections.unmodifiableList(items);
    }

    private Map<String, @Nullable Object> map() {
        List<@Nullable Object> items = items('}');
        if (items.size() % 2 != 0) {
            throw syntaxError("a map must have a value for each key");
        }
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        for (int i = 0; i < items.size(); i += 2) {
            map.put(String.valueOf(items.get(i)), items.get(i + 1));
        }
        return map;
    }

    private String string() {
        int startLine = line;
        StringBuilder string = new StringBuilder();
        for (at++; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c == '"') {
                at++;
                return string.toString();
            }
            line += c == '\n' ? 1 : 0;
            string.append(c == '\\' ? escaped() : c);
        }
        throw new InvalidInputException("line " + startLine + ": unterminated string");
    }

    private char escaped() {
        at++;
        char c = at < text.length() ? text.charAt(at) : ' ';
        if (c == 'u' && at + 4 < text.length()) {
            at += 4;
            try {
                return (char) Integer.parseInt(text.substring(at - 3, at + 1), 16);
            } catch (NumberFormatException e) {
                throw new InvalidInputException(
                        "line " + line + ": \\u must be followed by four hexadecimal digits", e);
            }
        }
        return switch (c) {
            case 'n' -> '\n';
            case 't' -> '\t';
            case 'r' -> '\r';
            case 'b' -> '\b';
            case 'f' -> '\f';
            default -> c;
        };
    }

    private String word() {
        int from = at;
        while (at < text.length()
                && !Character.isWhitespace(text.charAt(at))
                && ",;\"()[]{}".indexOf(text.charAt(at)) < 0) {
            at++;
        }
        return text.substring(from, at);
    }

    private static @Nullable Object atom(String word) {
        if (word.equals("nil")) {
            return null;
        } else if (word.equals("true") || word.equals("false")) {
            return Boolean.valueOf(word);
        }
        boolean mayBeNumber = word.matches("[+-]?\\d.*");
        if (mayBeNumber) {
            String digits = word.replaceFirst("[NM]$", "");
            try {
                return Long.valueOf(digits);
            } catch (NumberFormatException notWhole) {
                try {
                    return Double.valueOf(digits);
                } catch (NumberFormatException noNumber) {
                    return word;
                }
            }
        }
        return word.startsWith(":") ? word.substring(1) : word;
    }

    private InvalidInputException syntaxError(String what) {
        return new InvalidInputException("line " + line + ": " + what);
    }
}
