package dev.lockstep.page;

/**
 * The overall outcome, shown as one prominent line.
 *
 * @param tone whether the outcome is good or bad
 * @param text the outcome, such as {@code all checks held}
 */
public record Banner(Tone tone, String text) implements Block {}
