package dev.lockstep.page;

import dev.lockstep.node.Internal;

/**
 * A labelled statement.
 *
 * @param label a word or two; empty if the text stands on its own
 * @param text plain text; line breaks are preserved
 */
@Internal
public record Fact(String label, String text) {}
