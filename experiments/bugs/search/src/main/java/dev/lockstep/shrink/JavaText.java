package dev.lockstep.shrink;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Encodes text as ASCII Java source, which compiles under any source encoding. */
final class JavaText {

    /** A string constant has at most 65,535 bytes (JVMS 4.4.7), and never more bytes than its ASCII source. */
    private static final int MAX_BLOCK_LENGTH = 60_000;

    /** Longer lines, such as embedded traces, are wrapped. */
    private static final int MAX_LINE_LENGTH = 1_000;

    private static final String DELIMITER = "\"\"\"";

    private JavaText() {}

    /** Returns an expression of text blocks whose value is the text followed by a line feed. */
    static String expression(String text, String indent) {
        List<String> blocks = new ArrayList<>();
        StringBuilder block = new StringBuilder();
        for (String line : Splitter.on('\n').split(text)) {
            for (String sourceLine : sourceLines(line)) {
                if (block.length() + sourceLine.length() > MAX_BLOCK_LENGTH) {
                    blocks.add(DELIMITER + "\n" + block + indent + DELIMITER);
                    block.setLength(0);
                }
                block.append(indent).append(sourceLine).append('\n');
            }
        }
        blocks.add(DELIMITER + "\n" + block + indent + DELIMITER);
        // The compiler would fold concatenated text blocks into one constant.
        return blocks.size() == 1 ? blocks.get(0) : "String.join(\"\", " + String.join(", ", blocks) + ")";
    }

    /** Returns a string literal with this value. */
    static String literal(String text) {
        StringBuilder source = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            source.append(text.charAt(i) == '"' ? "\\\"" : escaped(text.charAt(i)));
        }
        return source.append('"').toString();
    }

    private static List<String> sourceLines(String line) {
        List<String> lines = new ArrayList<>();
        StringBuilder source = new StringBuilder();
        for (int i = 0; i < line.length(); i++) {
            if (source.length() >= MAX_LINE_LENGTH) {
                lines.add(source + "\\");
                source.setLength(0);
            }
            char next = line.charAt(i);
            source.append(next == '"' && i > 0 && line.charAt(i - 1) == '"' ? "\\\"" : escaped(next));
        }
        // a text block drops trailing white space unless something follows it
        lines.add(line.stripTrailing().equals(line) ? source.toString() : source + "\\n\\");
        return lines;
    }

    private static String escaped(char character) {
        if (character == '\\') {
            return "\\\\";
        } else if (character < ' ') {
            return String.format(Locale.ROOT, "\\%03o", (int) character);
        }
        return character > '~' ? String.format(Locale.ROOT, "\\u%04x", (int) character) : String.valueOf(character);
    }
}
