package dev.lockstep.page;

/**
 * A table cell.
 *
 * @param text the plain-text content
 * @param tone whether the content is good or bad
 */
public record Cell(String text, Tone tone) {

    /** Returns a cell with a neutral tone. */
    public static Cell of(String text) {
        return new Cell(text, Tone.PLAIN);
    }
}
