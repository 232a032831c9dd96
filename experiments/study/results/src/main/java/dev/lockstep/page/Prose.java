package dev.lockstep.page;

/**
 * A paragraph.
 *
 * @param text plain text; line breaks are preserved
 */
public record Prose(String text) implements Block {}
