package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import java.util.List;

/**
 * A named variation of a scenario, such as the same cluster on a wide-area network.
 *
 * @param name the name shown in reports
 * @param assignments the changes, each as {@code path=value}; empty for the unchanged scenario
 */
public record Variant(String name, List<String> assignments) {

    private static final String FORM = " must have the form NAME:path=value,path=value, such as WAN:network.loss=0.01";

    public Variant {
        assignments = List.copyOf(assignments);
    }

    /**
     * Parses {@code NAME:path=value,path=value}. A comma inside brackets, braces or quotes is part of a value.
     * {@code NAME:} alone changes nothing.
     *
     * @throws InvalidInputException if the text is malformed
     */
    public static Variant parse(String text) {
        int colon = text.indexOf(':');
        int equals = text.indexOf('=');
        if (colon < 1 || (equals >= 0 && equals < colon)) {
            throw new InvalidInputException("--variant " + text + FORM);
        }
        String rest = text.substring(colon + 1).trim();
        try {
            return new Variant(text.substring(0, colon).trim(), rest.isEmpty() ? List.of() : ValueList.split(rest));
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("--variant " + text + " " + e.getMessage(), e);
        }
    }
}
