package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Replaces the preset settings in a constraint with their values. The expression language cannot look them up, because
 * it reads the dashes in their names as minus signs.
 */
final class SettingValues {

    private static final String PREFIX = "settings.";
    private static final String STRING = "'[^']{0,999}'|\"[^\"]{0,999}\"";

    /** Matches a quoted string, or a setting with everything that may belong to its name. */
    private static final Pattern SETTING =
            Pattern.compile(STRING + "|(?<![\\w.])settings\\.(\\w(?:[\\w.]|-(?!settings\\.)){0,200})");

    /** Matches a quoted string, or an operator that separates comparisons. */
    private static final Pattern CONNECTIVE = Pattern.compile(STRING + "|(&&|\\|\\||\\b(?:and|or)\\b)");

    private static final Pattern WORD = Pattern.compile("[\\w.]+");

    private SettingValues() {}

    static boolean areNamedIn(String constraint) {
        return SETTING.matcher(constraint).results().anyMatch(found -> found.group(1) != null);
    }

    /**
     * Returns the constraint with a literal for each setting.
     *
     * @throws InvalidInputException if the preset does not model a setting
     */
    static String substitute(String constraint, ScenarioFields fields) {
        StringBuilder result = new StringBuilder();
        int start = 0;
        for (MatchResult found : CONNECTIVE.matcher(constraint).results().toList()) {
            if (found.group(1) != null) {
                result.append(inComparison(constraint.substring(start, found.start()), fields))
                        .append(found.group());
                start = found.end();
            }
        }
        return result.append(inComparison(constraint.substring(start), fields)).toString();
    }

    /**
     * Replaces the settings in one comparison of a constraint by their values. If the real system takes a setting as a
     * plain number of milliseconds, it becomes that number next to {@code 500}, and a duration next to {@code 500ms}.
     */
    private static String inComparison(String comparison, ScenarioFields fields) {
        boolean hasUnits = WORD.matcher(comparison)
                .results()
                .map(MatchResult::group)
                .anyMatch(word -> isDuration(word) || (!word.startsWith(PREFIX) && isDuration(fields.value(word))));
        return SETTING.matcher(comparison)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) == null ? found.group() : literal(found.group(1), hasUnits, fields)));
    }

    private static boolean isDuration(String text) {
        return text.matches("\\d.*[a-z]") && Quantity.DURATION.amount(text).isPresent();
    }

    /** Replaces the longest name at the start of the text. The rest is a subtraction. */
    private static String literal(String text, boolean hasUnits, ScenarioFields fields) {
        for (int end = text.length(); end > 0; end = text.lastIndexOf('-', end - 1)) {
            String name = text.substring(0, end);
            if (!name.endsWith("-") && fields.hasSetting(name)) {
                return literal(fields.setting(name), hasUnits) + text.substring(end);
            }
        }
        return literal(fields.setting(text), hasUnits);
    }

    private static String literal(List<JsonNode> notations, boolean hasUnits) {
        JsonNode value = notations.get(hasUnits ? notations.size() - 1 : 0);
        return value.isString()
                        && Quantity.DURATION.amount(JsonNodes.text(value)).isPresent()
                ? Long.toString(Quantity.DURATION.parse(JsonNodes.text(value)))
                : value.toString();
    }
}
