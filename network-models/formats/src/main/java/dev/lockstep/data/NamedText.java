package dev.lockstep.data;

import dev.lockstep.node.Internal;

/**
 * Input text and its origin.
 *
 * @param source the name used in messages: a file name, followed by its encoding if that is not UTF-8
 * @param text the content, in which every line ends with {@code \n}
 */
@Internal
public record NamedText(String source, String text) {

    private static final int MAX_SHOWN = 100;

    /** Normalizes line endings, so that line numbers do not depend on the platform. */
    public NamedText {
        if (text.indexOf('\r') >= 0) {
            text = text.replace("\r\n", "\n").replace('\r', '\n');
        }
        text = text.endsWith("\n") ? text : text + "\n";
    }

    /**
     * Returns an exception that rejects one line.
     *
     * @param line the one-based line number
     * @param rule the violated rule, in the form {@code must be ...}
     */
    public InvalidInputException invalid(int line, String rule) {
        String content = text.lines().skip(line - 1L).findFirst().orElse("").strip();
        String shown = content.length() <= MAX_SHOWN ? content : content.substring(0, MAX_SHOWN) + "...";
        return new InvalidInputException("csv=" + source + ", line " + line + ": '" + shown + "' " + rule);
    }
}
