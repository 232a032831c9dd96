package dev.lockstep.server;

import dev.lockstep.data.Suggestions;
import dev.lockstep.protocol.NodeKinds.Kind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Replaces the placeholders in the options, for one node. {@code ${name}} is a variable, and a doubled dollar sign
 * escapes it. The variables {@code each.*} describe every server in turn: {@code $[text]} joins the copies of the text
 * with commas, and any other line that uses them is repeated. With kinds of node, ids and {@code each.*} refer to the
 * node's own kind, and a client's to the service.
 */
final class Placeholders {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\$\\{|\\$\\{([^}]*)}");

    /** A list. Its text may contain pairs of brackets, as in {@code host[7800]}. */
    private static final Pattern JOINED = Pattern.compile("\\$\\[((?:[^\\[\\]]++|\\[[^\\[\\]]*+])*+|[^\\]]*)]");

    private static final Pattern OF_EACH = Pattern.compile("(?<!\\$)\\$\\{each\\.");

    private final Map<String, String> values;
    private final Kind servers;

    private Placeholders(Map<String, String> values, Kind servers) {
        this.values = values;
        this.servers = servers;
    }

    /** Returns the placeholders that are the same on all nodes: only the user's variables. */
    static Placeholders of(Map<String, String> variables) {
        return new Placeholders(variables, alike(1));
    }

    /** Returns the placeholders of a server or client. */
    static Placeholders of(ServerOptions options, int node, int replicas) {
        Kinds kinds = new Kinds(options);
        Map<String, String> values = new TreeMap<>(options.variables());
        for (Kind kind : kinds.ids().all()) {
            values.put(kind.name() + ".nodes", Integer.toString(kind.nodes()));
            values.put(kind.name() + ".hosts", String.join(",", hostsOf(kind)));
            values.compute(kind.name() + ".address", (name, variable) -> kinds.addressOf(kind));
        }
        Kind own = kinds.ids().of(node).orElse(alike(replicas));
        Kind servers = kinds.ids().of(node < replicas ? node : 0).orElse(own);
        return within(servers, describing("", own, node, values));
    }

    /** Returns the placeholders that are the same on all nodes of a kind. */
    static Placeholders within(Kind servers, Map<String, String> variables) {
        Map<String, String> values = new TreeMap<>(variables);
        values.put("servers", Integer.toString(servers.nodes()));
        values.putIfAbsent("majority", Integer.toString(servers.nodes() / 2 + 1));
        return new Placeholders(values, servers);
    }

    private static Kind alike(int replicas) {
        return new Kind("node", 0, replicas);
    }

    private static List<String> hostsOf(Kind kind) {
        return kind.ids().stream().map(kind::nameOf).toList();
    }

    /** Returns the field of the scenario that has the options of these servers. */
    String owner() {
        return servers.equals(alike(servers.nodes())) ? "options" : "options.kinds." + servers.name();
    }

    /** Returns the host names for which {@code ${each.host}} stands. */
    List<String> hosts() {
        return hostsOf(servers);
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
        return servers.ids().stream()
                .map(server -> replace(option, text, describing("each.", servers, server, values)))
                .collect(Collectors.joining(separator));
    }

    private static Map<String, String> describing(String prefix, Kind kind, int node, Map<String, String> others) {
        Map<String, String> values = new TreeMap<>(others);
        values.put(prefix + "id", Integer.toString(node - kind.first()));
        values.put(prefix + "id+1", Integer.toString(node - kind.first() + 1));
        values.put(prefix + "host", kind.nameOf(node));
        return values;
    }

    private static String replace(String option, String text, Map<String, String> values) {
        return VARIABLE.matcher(text).replaceAll(match -> {
            String value = match.group(1) == null ? "${" : values.get(match.group(1));
            if (value == null) {
                throw new IllegalArgumentException(option + " has the unknown placeholder " + match.group()
                        + Suggestions.closest(match.group(1), List.copyOf(values.keySet()))
                                .map(name -> " (did you mean ${" + name + "}?)")
                                .orElse("")
                        + "; define it in options.variables, or write $" + match.group() + " for the text itself"
                        + (values.isEmpty() ? "" : ". Known: " + String.join(", ", values.keySet())));
            }
            return Matcher.quoteReplacement(value);
        });
    }
}
