package dev.lockstep.preset;

import com.google.common.base.Splitter;
import dev.lockstep.data.JsonNodes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Extracts etcd's settings from the forms in which operators have them: manifests, argument lists, commands and
 * environment files. A modeled setting in any other place is rejected, so that none is lost. Flattening is idempotent.
 */
final class EtcdForms {

    /** The entry of the result that names the program which adds its own defaults to these settings. */
    static final String LAUNCHER = "launcher";

    /** The entry of the result that names the container's image. */
    static final String IMAGE = "image";

    /** The entries of the result that refer to further settings. */
    static final List<String> REFERENCES = List.of(
            "config-file",
            "EnvironmentFile",
            "envFrom",
            "env_file",
            "extraEnvVarsCM",
            "extraEnvVarsSecret",
            "existingConfigmap");

    // Keys are compared in their normalized form.
    private static final String ENVIRONMENT = "env|environment|extraenv(s|vars)?";
    private static final String COMMAND = "entrypoint|command|args";
    private static final String ARGUMENTS = "etcdargs?|(etcd)?extra(args|flags)|flags";
    private static final String WRAPPERS =
            "spec|template|items|data|services|cluster|local|kubeadmconfigspec|(cluster)?configuration|etcd.*";

    private static final String VARIABLE = "[A-Z0-9_]+";
    private static final String SHELL_OPTIONS = "-[ceilouvx]*c[ceilouvx]*";
    private static final String DASHES = "[-\u2013\u2014]+";
    private static final Pattern YAML =
            Pattern.compile("\\s*(---|\\{|- |\\[(?![A-Z]|\\w+]\\s+\\S)|\"?[\\w.-]+\"?:(\\s|$))");

    private final ObjectNode flat = JsonNodeFactory.instance.objectNode();
    private final Map<String, String> variables = new LinkedHashMap<>();

    private EtcdForms() {}

    /** Returns the settings as one object of names and values. */
    static ObjectNode flatten(JsonNode written) {
        EtcdForms forms = new EtcdForms();
        forms.read(written, false);
        boolean isBlank =
                written.isString() ? withoutComments(JsonNodes.text(written)).isBlank() : written.isEmpty();
        boolean isForeign = forms.flat.isEmpty()
                && !isBlank
                && !normalized(written.toString()).contains("etcd");
        if (written.isNumber() || written.isBoolean() || (isForeign && !written.isObject())) {
            throw new IllegalArgumentException("settings must be an object of names and values, or etcd's arguments,"
                    + " environment or manifest, but no setting was found");
        }
        forms.requirePrefixes(written.toString());
        return forms.flat;
    }

    /** Rejects a variable that is named like a setting, but that neither etcd nor the text reads. */
    private void requirePrefixes(String text) {
        for (String name : variables.keySet()) {
            if (name.matches("(?!ETCD_)" + VARIABLE)
                    && isModeled(name)
                    && !Pattern.compile("\\$[({]?" + name + "\\b").matcher(text).find()) {
                throw new IllegalArgumentException(
                        "settings." + name + " must be ETCD_" + name + ", because etcd reads no other variable");
            }
        }
    }

    /** Reads any form. In a manifest, unknown keys belong to another program, and are dropped instead of reported. */
    private void read(JsonNode node, boolean isManifest) {
        if (node.isObject()) {
            readObject(node, isManifest || node.has("apiVersion"));
        } else if (node.isArray()) {
            readList(node, isManifest);
        } else if (node.isString()) {
            readText(JsonNodes.text(node));
        }
    }

    private void readText(String written) {
        String text = written.replaceAll("\\r\\n?", "\n").replaceAll("(?m)^```.*", "");
        if (!YAML.matcher(withoutComments(text)).lookingAt()) {
            readScript(text);
            return;
        }
        for (String document : Splitter.onPattern("(?m)^---\\h*(#.*)?$").split(text)) {
            if (!withoutComments(document).isBlank()) {
                read(SettingsFiles.parse(document), false);
            }
        }
    }

    private void readScript(String text) {
        ObjectNode found = flat.objectNode();
        List<List<String>> statements = ShellText.statements(text);
        boolean hasBranches = statements.stream().anyMatch(words -> words.contains("fi") || words.contains("esac"));
        for (List<String> words : statements) {
            readWords(words, found);
            // alternatives must agree, whereas in a plain sequence the last value wins
            if (hasBranches) {
                found.forEachEntry(this::put);
            }
        }
        found.forEachEntry(this::put);
    }

    private void readObject(JsonNode object, boolean isManifest) {
        valuesOf(object, ENVIRONMENT).forEach(this::readEnvironment);
        List<JsonNode> command = new ArrayList<>();
        for (String part : Splitter.on('|').split(COMMAND)) {
            valuesOf(object, part).forEach(value -> (value.isArray() ? value : List.of(value)).forEach(command::add));
        }
        readList(command, false);
        if (object.path("local").isObject()
                || JsonNodes.text(object.path("kind")).equals("ClusterConfiguration")) {
            flat.put(LAUNCHER, "kubeadm");
        }
        object.forEachEntry((name, value) -> {
            boolean isComposeAnchor = name.startsWith("x-") && object.has("services");
            if (!isComposeAnchor
                    && !normalized(name).matches(ENVIRONMENT + "|" + COMMAND + "|metadata|status|initcontainers")) {
                readField(name, value, isManifest || (object.has(IMAGE) && !command.isEmpty()));
            }
        });
    }

    private void readField(String name, JsonNode value, boolean isManifest) {
        String key = normalized(name);
        if (isModeled(name) || name.equals("replicas") || (name.equals(IMAGE) && value.isString())) {
            put(name, value);
        } else if (REFERENCES.contains(name)) {
            put(name, value.isString() && JsonNodes.text(value).isEmpty() ? flat.nullNode() : value);
        } else if (name.equals(IMAGE) && value.isObject()) {
            flat.put(IMAGE, JsonNodes.text(value.path("repository")) + ":" + JsonNodes.text(value.path("tag")));
        } else if (JsonNodes.text(value.path(IMAGE)).matches("(.*/)?etcd(:.*)?")) {
            read(value, isManifest);
        } else if (key.matches(ARGUMENTS)) {
            if (key.equals("etcdarg")) {
                flat.put(LAUNCHER, "k3s");
            }
            read(value, false);
        } else if (key.equals("containers")) {
            readObject(etcdContainer(value), true);
        } else if (key.matches(WRAPPERS)
                && (value.isContainer() || JsonNodes.text(value).matches("(?s)--.*|.*\n.*"))) {
            read(value, isManifest);
        } else if (value.isNull() && name.contains("=")) {
            readScript(name);
        } else {
            requireNoSetting(name, value.toString());
            if (!isManifest || name.startsWith("ETCD_")) {
                put(name, value);
            }
        }
    }

    private static JsonNode etcdContainer(JsonNode containers) {
        List<JsonNode> matching = containers
                .valueStream()
                .filter(container -> containers.size() == 1
                        || JsonNodes.text(container.path("name")).equals("etcd"))
                .toList();
        if (matching.size() != 1) {
            throw new IllegalArgumentException("settings.containers must have one container, or one named etcd");
        }
        return matching.get(0);
    }

    private void readEnvironment(JsonNode environment) {
        ObjectNode found = flat.objectNode();
        environment.forEachEntry(
                (name, value) -> assign(name, value.asString(isModeled(name) ? "<from the shell>" : ""), found));
        found.forEachEntry(this::put);
        if (!environment.isObject()) {
            read(environment, false);
        }
    }

    private void readList(Iterable<JsonNode> items, boolean isManifest) {
        ObjectNode found = flat.objectNode();
        List<String> words = new ArrayList<>();
        for (JsonNode item : items) {
            if (item.has("name") && (item.has("value") || item.has("valueFrom"))) {
                String value = item.has("value") ? item.path("value").asString("") : "<valueFrom>";
                words.add(JsonNodes.text(item.path("name")) + "=" + value);
            } else if (item.isContainer()) {
                read(item, isManifest);
            } else {
                words.add(item.asString("").strip());
            }
        }
        readWords(words, found);
        found.forEachEntry(this::put);
    }

    /** Reads flags and assignments, and skips other words, such as the program. As in etcd, the last value wins. */
    private void readWords(List<String> words, ObjectNode found) {
        Deque<String> rest = new ArrayDeque<>(words);
        String previous = "";
        while (!rest.isEmpty()) {
            String word = rest.remove().replaceFirst("^--env(=|$)", "");
            String bare = word.replaceFirst("^" + DASHES, "");
            int equals = bare.indexOf('=');
            if (isScript(word, previous)) {
                readScript(word.replace('\r', ' '));
            } else if (equals > 0) {
                assign(bare.substring(0, equals), bare.substring(equals + 1), found);
            } else if (bare.matches("[a-z].{3,}")
                    && !word.matches(SHELL_OPTIONS)
                    && (!bare.equals(word) || isModeled(bare))) {
                assign(bare, valueAfter(bare, rest), found);
            } else if (!variables.containsKey(word) && !word.startsWith("$")) {
                requireValue(word);
                requireNoSetting(word, word);
            }
            previous = word;
        }
    }

    /** Returns whether a word consists of several, like the argument of {@code sh -c}. */
    private static boolean isScript(String word, String previous) {
        if (word.matches("(?s)" + VARIABLE + "=.*")) {
            return previous.matches(SHELL_OPTIONS) && word.matches("(?s).*\\s.*");
        }
        return word.matches("(?s)[^=]*\\s.*|.*\n.*|[^=]*=(?!-).*\\s--.*");
    }

    private static String valueAfter(String flag, Deque<String> rest) {
        String next = rest.isEmpty() ? "--" : rest.element();
        if (EtcdFlags.BOOLEANS.contains(flag) && next.matches("(?i)true|false|[01tf]")) {
            throw new IllegalArgumentException(
                    "settings." + flag + " must be written as --" + flag + "=" + next + ", as etcd requires");
        }
        boolean isValue = !EtcdFlags.BOOLEANS.contains(flag)
                && !next.matches("(?s)" + DASHES + "(\\D.*)?")
                && !isModeled(next.replaceFirst("=.*", ""));
        return isValue || (flag.equals("etcd-arg") && !rest.isEmpty()) ? rest.remove() : "true";
    }

    private void assign(String name, String written, ObjectNode found) {
        String literal = written.replaceFirst("^([\"'])(.*)\\1$", "$2");
        String value = ShellText.substitute(literal, variables);
        variables.put(name, value);
        if (name.equals("etcd-arg")) {
            flat.put(LAUNCHER, "k3s");
            readWords(List.of(literal), found);
        } else if (!isModeled(name) && hasFlags(literal)) {
            ShellText.statements(literal).forEach(words -> readWords(words, found));
        } else if (name.startsWith("ETCD_") && value.isEmpty()) {
            found.remove(name);
        } else {
            if (!isModeled(name)) {
                requireNoSetting(name, name + " " + value.replaceAll("\\$[({]?\\w+", ""));
            }
            if (name.startsWith("ETCD_") || (name.matches("[\\w.+-]+") && !name.matches(VARIABLE))) {
                found.put(name, value);
            }
        }
    }

    /** Returns whether a value consists of arguments. Any other value is not split, because it may be a secret. */
    private static boolean hasFlags(String value) {
        return value.matches("(?s)\\s*--[a-z].*")
                || Splitter.onPattern("[\\s=]").splitToList(value).stream()
                        .anyMatch(word -> word.startsWith("-") && isModeled(word));
    }

    private void put(String name, JsonNode value) {
        JsonNode before = flat.replace(name, value);
        if (before != null && isModeled(name) && !JsonNodes.text(before).equals(JsonNodes.text(value))) {
            throw new IllegalArgumentException(
                    "settings." + name + " must not be given twice, as " + before + " and " + value);
        }
    }

    /** Compose takes the value of a variable that has none from the shell. */
    private static void requireValue(String word) {
        if (isModeled(word)) {
            throw new IllegalArgumentException("settings." + word + " must have a value, as in " + word + "=VALUE");
        }
    }

    private static void requireNoSetting(String place, String text) {
        for (String word : Splitter.onPattern("\\\\n|[^\\w/.-]").split(text)) {
            if (isModeled(word)) {
                throw new IllegalArgumentException("settings." + place + " contains " + word
                        + " in a form that is not read; it must be NAME: VALUE directly under settings");
            }
        }
    }

    private static List<JsonNode> valuesOf(JsonNode object, String keys) {
        return object.properties().stream()
                .filter(field -> normalized(field.getKey()).matches(keys))
                .map(Map.Entry::getValue)
                .toList();
    }

    static boolean isModeled(String name) {
        String key = normalized(name).replaceFirst("^etcd", "");
        return EtcdFlags.MODELED.stream()
                .anyMatch(setting -> setting.replace("-", "").equals(key));
    }

    private static String normalized(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[-_+]", "");
    }

    private static String withoutComments(String text) {
        return text.replaceAll("(?m)^\\h*#.*", "");
    }
}
