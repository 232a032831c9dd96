package dev.lockstep.views.page;

import java.util.regex.Pattern;

/** Escapes text for GitHub Flavored Markdown. */
final class MarkdownText {

    private static final String SPECIAL = "\\`*_[]<>|~#&$";
    private static final Pattern MENTION = Pattern.compile("(?<!\\p{Alnum})@(?=\\p{Alnum})");

    private MarkdownText() {}

    /** Escapes markup characters with backslashes, and joins lines with spaces. */
    static String oneLine(String text) {
        return escaped(text.replaceAll("\\s*\\R\\s*", " ").strip());
    }

    /** Escapes the text of a table cell, preserving line breaks. */
    static String cell(String text) {
        return escaped(text.strip()).replaceAll("\\R", "<br>");
    }

    /** Escapes a paragraph, preserving line breaks. No line can turn into a list item or a heading. */
    static String paragraph(String text) {
        return escaped(text.strip())
                .replaceAll("(?m)^(\\s*)([-+=])", "$1\\\\$2")
                .replaceAll("(?m)^(\\s*\\d+)([.)])", "$1\\\\$2")
                .replaceAll("\\R", "  \n");
    }

    private static String escaped(String text) {
        StringBuilder escaped = new StringBuilder();
        for (char letter : text.toCharArray()) {
            if (SPECIAL.indexOf(letter) >= 0) {
                escaped.append('\\');
            }
            escaped.append(letter);
        }
        // GitHub finds mentions after it has removed backslashes, but not across a zero-width space
        return MENTION.matcher(escaped).replaceAll("@&#8203;");
    }
}
