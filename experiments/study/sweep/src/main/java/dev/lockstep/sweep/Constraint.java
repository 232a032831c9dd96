package dev.lockstep.sweep;

import com.google.common.base.Ascii;
import dev.lockstep.data.InvalidInputException;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import org.apache.commons.jexl3.JexlBuilder;
import org.apache.commons.jexl3.JexlContext;
import org.apache.commons.jexl3.JexlEngine;
import org.apache.commons.jexl3.JexlException;
import org.apache.commons.jexl3.JexlExpression;
import org.apache.commons.jexl3.JexlFeatures;
import org.apache.commons.jexl3.JexlInfo;
import org.apache.commons.jexl3.introspection.JexlPermissions;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A condition on the fields of a cell, such as {@code options.heartbeatInterval * 2 < options.electionTimeoutMin}. It
 * is a JEXL expression restricted to arithmetic, comparison and logic.
 */
final class Constraint {

    private static final JexlEngine ENGINE = new JexlBuilder()
            // No method calls, loops, assignments, lambdas or object creation.
            .features(JexlFeatures.createNone())
            .permissions(JexlPermissions.RESTRICTED)
            .strict(true)
            .silent(false)
            .safe(false)
            .create();

    /** Matches a quoted string, which is left unchanged, or a number with a unit. */
    private static final Pattern STRING_OR_QUANTITY = Pattern.compile(
            "'[^']{0,999}'|\"[^\"]{0,999}\"|(?<![\\w.])(\\d{1,18}(?:\\.\\d{1,18})?[A-Za-z]{1,4}(?:/s)?)");

    private static final Pattern POSITION = Pattern.compile("^.*?@\\d+:(\\d+) ");

    /** JEXL parses and evaluates by recursion, also along a chain of operators. */
    private static final int MAX_LENGTH = 2_000;

    private static final int MAX_PARENTHESES = 100;

    /** JEXL's parser backtracks at square and curly brackets, which takes time exponential in their depth. */
    private static final int MAX_BRACKETS = 4;

    private static final int MAX_SHOWN = 40;

    private final String text;
    private final JexlExpression expression;
    private final List<String> paths;

    private Constraint(String text, JexlExpression expression, List<String> paths) {
        this.text = text;
        this.expression = expression;
        this.paths = paths;
    }

    /**
     * Parses a constraint.
     *
     * @throws InvalidInputException if the expression is malformed or refers to no field
     */
    static Constraint parse(String text) {
        requireSmall(text);
        Constraint constraint = compile(text, text);
        if (constraint.paths.isEmpty()) {
            throw refused(text, "must name a field that the sweep varies");
        }
        return constraint;
    }

    /** Compiles an expression. Errors quote {@code text}. */
    private static Constraint compile(String text, String source) {
        String amounts = STRING_OR_QUANTITY
                .matcher(source)
                .replaceAll(found -> Matcher.quoteReplacement(inSmallestUnit(found.group())));
        try {
            JexlInfo info = new JexlInfo("constraint", 1, 1);
            JexlExpression expression = ENGINE.createExpression(info, amounts);
            Collection<List<String>> variables =
                    ENGINE.createScript(info, amounts).getVariables();
            List<String> paths = variables.stream()
                    .map(path -> String.join(".", path))
                    .sorted()
                    .toList();
            return new Constraint(text, expression, paths);
        } catch (JexlException e) {
            throw refused(
                    text,
                    "must be a condition, such as options.heartbeatInterval < options.electionTimeoutMin: "
                            + reason(e));
        }
    }

    private static void requireSmall(String text) {
        if (text.length() > MAX_LENGTH) {
            throw refused(shortened(text), "must have at most " + MAX_LENGTH + " characters, but has " + text.length());
        }
        requireShallow(text, "(", ")", MAX_PARENTHESES);
        requireShallow(text, "[{", "]}", MAX_BRACKETS);
    }

    private static void requireShallow(String text, String opening, String closing, int maxDepth) {
        int depth = 0;
        for (char c : STRING_OR_QUANTITY.matcher(text).replaceAll("").toCharArray()) {
            depth = Math.max(0, depth + (opening.indexOf(c) >= 0 ? 1 : closing.indexOf(c) >= 0 ? -1 : 0));
            if (depth > maxDepth) {
                throw refused(
                        shortened(text),
                        "must not have " + opening + closing + " nested more than " + maxDepth + " deep");
            }
        }
    }

    private static String shortened(String text) {
        return Ascii.truncate(text, MAX_SHOWN, "...");
    }

    private static String inSmallestUnit(String found) {
        return Quantity.of(found)
                .map(quantity -> Long.toString(quantity.parse(found)))
                .orElse(found);
    }

    /** Returns the constraint as originally written. */
    String text() {
        return text;
    }

    /**
     * Returns whether a cell satisfies the constraint.
     *
     * @throws InvalidInputException if the expression refers to an unknown field or cannot be evaluated
     */
    boolean isMet(ScenarioFields fields) {
        return (SettingValues.areNamedIn(text) ? compile(text, withSettings(fields)) : this).evaluate(fields);
    }

    private String withSettings(ScenarioFields fields) {
        try {
            return SettingValues.substitute(text, fields);
        } catch (InvalidInputException e) {
            throw refused(text, "cannot be evaluated: " + e.getMessage());
        }
    }

    private boolean evaluate(ScenarioFields fields) {
        paths.forEach(path -> fields.requireField("--constraint " + text, path));
        try {
            Object result = expression.evaluate(new Values(fields));
            if (result instanceof Boolean isMet) {
                return isMet;
            }
            throw refused(text, "must be true or false, but is " + result);
        } catch (JexlException | PatternSyntaxException e) {
            String values =
                    paths.stream().map(path -> path + "=" + fields.value(path)).collect(Collectors.joining(" "));
            throw refused(
                    text, "cannot be evaluated: " + reason(e) + (values.isEmpty() ? "" : " (with " + values + ")"));
        }
    }

    private static String reason(RuntimeException e) {
        String message = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        return POSITION.matcher(message).replaceFirst("at character $1, ");
    }

    private static InvalidInputException refused(String text, String rule) {
        return new InvalidInputException("--constraint " + text + " " + rule);
    }

    /**
     * Exposes the fields of a cell as numbers, strings and booleans. Quantities are converted to their smallest unit.
     */
    private record Values(ScenarioFields fields) implements JexlContext {

        @Override
        public @Nullable Object get(String name) {
            JsonNode value = fields.find(name);
            if (value.isIntegralNumber()) {
                return value.longValue(0);
            } else if (value.isNumber()) {
                return value.doubleValue(0);
            } else if (value.isBoolean()) {
                return value.booleanValue(false);
            } else if (value.isString()) {
                String words = value.stringValue(null);
                return Quantity.of(words)
                        .map(quantity -> (Object) quantity.parse(words))
                        .orElse(words);
            }
            return null;
        }

        @Override
        public boolean has(String name) {
            return !fields.find(name).isMissingNode();
        }

        @Override
        public void set(String name, Object value) {
            throw new UnsupportedOperationException("a constraint cannot assign values");
        }
    }
}
