package dev.lockstep.page;

/**
 * Text that is shown verbatim, such as a scenario or a command.
 *
 * @param language the language, such as {@code yaml} or {@code sh}; empty for plain text
 * @param text the content
 */
public record Preformatted(String language, String text) implements Block {

    /**
     * Creates a block.
     *
     * @throws IllegalArgumentException if the language has characters other than letters, digits, {@code +} and
     *     {@code -}
     */
    public Preformatted {
        if (!language.matches("[A-Za-z0-9+-]*")) {
            throw new IllegalArgumentException("language=" + language + " must be letters, digits, + and - only");
        }
    }
}
