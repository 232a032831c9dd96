package dev.lockstep.data;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats an integer quantity written as a number and a unit, optionally separated by whitespace. Units are
 * listed from largest to smallest, and the smallest has factor 1.
 */
final class UnitText {

    private static final Pattern FORM =
            Pattern.compile("(" + NumberText.DECIMAL + ")[\\s\\p{Z}]{0,9}([\\p{L}/]{0,20})");

    private final String name;
    private final String allowed;
    private final String[] units;
    private final long[] factors;
    /** Unit aliases and their factors. */
    private final Map<String, Long> aliases;
    /** Suggests corrections for an unknown unit. */
    private final Function<String, List<String>> suggestions;

    UnitText(
            String name,
            String allowed,
            String[] units,
            long[] factors,
            Map<String, Long> aliases,
            Function<String, List<String>> suggestions) {
        this.name = name;
        this.allowed = allowed;
        this.units = units;
        this.factors = factors;
        this.aliases = aliases;
        this.suggestions = suggestions;
    }

    long parse(String text) {
        Matcher form = FORM.matcher(NumberText.strip(text));
        if (!form.matches()) {
            throw invalid(text, NumberText.hint(text));
        }
        String unit = form.group(2);
        Long factor = aliases.get(unit);
        for (int i = 0; i < units.length && factor == null; i++) {
            factor = units[i].equals(unit) ? factors[i] : null;
        }
        if (factor == null) {
            String[] spellings = suggestions.apply(unit).stream()
                    .map(one -> form.group(1) + one)
                    .toArray(String[]::new);
            throw invalid(text, spellings.length == 0 ? "" : NumberText.suggest(spellings));
        }
        return toLongExact(text, new BigDecimal(form.group(1).replace("_", "")).multiply(BigDecimal.valueOf(factor)));
    }

    String format(long amount) {
        int unit = 0;
        while (unit < units.length - 1 && (amount < factors[unit] || amount % factors[unit] != 0)) {
            unit++;
        }
        return amount / factors[unit] + units[unit];
    }

    private long toLongExact(String text, BigDecimal amount) {
        try {
            return amount.longValueExact();
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(
                    name + "=" + text + " must be an integer number of " + units[units.length - 1] + " below 2^63");
        }
    }

    private IllegalArgumentException invalid(String text, String hint) {
        return new IllegalArgumentException(name + "=" + text + " " + allowed + hint);
    }
}
