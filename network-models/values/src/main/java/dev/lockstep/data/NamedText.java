package dev.lockstep.data;

import dev.lockstep.node.Internal;

/**
 * A text and where it comes from.
 *
 * @param source named in messages: a file, with its encoding if that is not UTF-8
 * @param text the text; each of its lines ends with {@code \n}
 */
@Internal
public record NamedText(String source, String text) {

    private static final int MOST_SHOWN = 100;

    /** Gives every line the same end, whichever system the text was written on, so that its lines count alike. */
    public NamedText {
        if (text.indexOf('\r') >= 0) {
            text = text.replace("\r\n", "\n").replace('\r', '\n');
        }
        text = text.endsWith("\n") ? text : text + "\n";
    }

    /**
     * A refusal of one line.
     *
     * @param line the line, counted from 1 as editors do
     * @param rule what is wrong with it: {@code must be ...}
     */
    public InvalidInputException refused(int line, String rule) {
        String content = text.lines().skip(line - 1L).findFirst().orElse("").strip();
        String shown = content.length() <= MOST_SHOWN ? content : content.substring(0, MOST_SHOWN) + "...";
        return new InvalidInputException("csv=" + source + ", line " + line + ": '" + shown + "' " + rule);
    }
}
