package dev.lockstep.serve;

import java.util.regex.Pattern;

/**
 * Encodes text so that chat services find no mentions, links or formatting in it. They share no escape character, so markup
 * is replaced by its full-width form, which looks similar.
 */
final class ChatText {

    /** An underscore within a word and brackets without a link target are not markup. */
    private static final Pattern MARKUP = Pattern.compile("[@*`~#|\\\\]|(?<![\\p{L}\\p{N}])_|_(?![\\p{L}\\p{N}])"
            + "|(?<=])[(:]|:(?=//)|(?<=(?i:www))\\.|(?<=(?i:mailto)):");

    private static final int FULL_WIDTH_OFFSET = 0xFEE0;

    private ChatText() {}

    static String encode(String text) {
        return MARKUP.matcher(text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]+", " "))
                .replaceAll(found -> Character.toString(found.group().charAt(0) + FULL_WIDTH_OFFSET))
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;");
    }
}
