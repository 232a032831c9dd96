package dev.lockstep.server;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Replaces the placeholders in the options, for one node. {@code ${name}} is a variable, and a doubled dollar sign
 * escapes it. The variables {@code each.*} describe every server in turn: {@code $[text]} joins the copies of the text
 * with commas, and any other line that uses them is repeated.
 */
final class Placeholders {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\$\\{|\\$\\{([^}]*)}");

    /** A list. Its text may contain pairs of brackets, as in {@code host[7800]}. */
    private static final Pattern JOINED = Pattern.compile("\\$\\[((?:[^\\[\\]]++|\\[[^\\[\\]]*+])*+|[^\\]]*)]");

    private static final Pattern OF_EACH = Pattern.compile("(?<!\\$)\\$\\{each\\.");

    private final Map<String, String> values;
    private final int servers;

    private Placeholders(Map<String, String> values, int servers) {
        this.values = values;
        this.servers = servers;
    }

    /** Returns the placeholders that are the same on all nodes: only the user's variables. */
    static Placeholders of(Map<String, String> variables) {
        return new Placeholders(variables, 1);
    }

    /** Returns the placeholders of a server or client. */
    static Placeholders of(Map<String, String> variables, int node, int servers) {
        Map<String, String> values = describing("", node, variables);
        values.put("servers", Integer.toString(servers));
        return new Placeholders(values, servers);
    }

    static String hostOf(int node) {
        return "node-" + node;
    }

    /**
     * Returns the text with its placeholders replaced.
     *
     * @param option the name of the option that holds the text, for error messages
     * @throws IllegalArgumentException if a placeholder is unknown
     */
    String expand(String option, String text) {
        String joined = JOINED.matcher(text)
                .replaceAll(list -> Matcher.quoteReplacement(
                        list.group(1).contains("${each.")
                                ? forEachServer(option, list.group(1), ",").replace("${", "$${")
                                : list.group()));
        return List.of(joined.split("\n", -1)).stream()
                .map(line -> OF_EACH.matcher(line).find()
                        ? forEachServer(option, line, "\n")
                        : replace(option, line, values))
                .collect(Collectors.joining("\n"));
    }

    /** Expands a list. An element that uses {@code each.*} outside {@code $[...]} becomes one element per server. */
    List<String> expand(String option, List<String> texts) {
        return texts.stream()
                .flatMap(text -> List.of(expand(option, text).split("\n", text.contains("\n") ? 1 : -1)).stream())
                .toList();
    }

    /** Expands the keys and the values of a map. */
    Map<String, String> expand(String option, Map<String, String> texts) {
        Map<String, String> expanded = new TreeMap<>();
        texts.forEach((key, text) -> expanded.put(replace(option, key, values), expand(option + "." + key, text)));
        return expanded;
    }

    private String forEachServer(String option, String text, String separator) {
        return IntStream.range(0, servers)
                .mapToObj(server -> replace(option, text, describing("each.", server, values)))
                .collect(Collectors.joining(separator));
    }

    private static Map<String, String> describing(String prefix, int node, Map<String, String> others) {
        Map<String, String> values = new TreeMap<>(others);
        values.put(prefix + "id", Integer.toString(node));
        values.put(prefix + "id+1", Integer.toString(node + 1));
        values.put(prefix + "host", hostOf(node));
        return values;
    }

    private static String replace(String option, String text, Map<String, String> values) {
        return VARIABLE.matcher(text).replaceAll(match -> {
            String value = match.group(1) == null ? "${" : values.get(match.group(1));
            if (value == null) {
                throw new IllegalArgumentException(option + " has the unknown placeholder " + match.group()
                        + "; define it in options.variables, or write $" + match.group() + " for the text itself"
                        + (values.isEmpty() ? "" : ". Known: " + String.join(", ", values.keySet())));
            }
            return Matcher.quoteReplacement(value);
        });
    }
}
