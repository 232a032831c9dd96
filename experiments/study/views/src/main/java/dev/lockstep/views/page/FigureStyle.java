package dev.lockstep.views.page;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;

/**
 * The layout of a saved figure.
 *
 * @param title empty for none
 * @param width in pixels. Unless the height is set, it grows until each category has room
 * @param height in pixels; 0 for what the content needs
 * @param legend {@code TOP}, {@code BOTTOM}, {@code RIGHT} or {@code NONE}
 */
@Internal
public record FigureStyle(String title, int width, int height, String legend) {
    /** At the width of a column of 8.5 cm, the labels have 7 points. */
    public static final FigureStyle DEFAULT = new FigureStyle("", 400, 0, "TOP");

    private static final int MIN_SIDE = 120;
    private static final int MAX_SIDE = 2_000;

    public FigureStyle withTitle(String text) {
        return new FigureStyle(text, width, height, legend);
    }

    public FigureStyle withLegend(String place) {
        return new FigureStyle(title, width, height, place);
    }

    public FigureStyle withSize(int newWidth, int newHeight) {
        if (Math.min(newWidth, newHeight) < MIN_SIDE || Math.max(newWidth, newHeight) > MAX_SIDE) {
            throw new InvalidInputException("size=" + newWidth + "x" + newHeight + " must have sides from " + MIN_SIDE
                    + " to " + MAX_SIDE + " pixels; a column is 400 wide");
        }
        return new FigureStyle(title, newWidth, newHeight, legend);
    }
}
