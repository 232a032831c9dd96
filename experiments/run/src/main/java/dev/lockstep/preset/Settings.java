package dev.lockstep.preset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.Suggestions;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a real system, as the user wrote them. Names are matched ignoring case, dashes and underscores, so
 * the spellings of flags, environment variables, configuration files and source code all work. This class also records
 * which settings were read.
 */
final class Settings {
    private final Map<String, JsonNode> unread = new LinkedHashMap<>();
    private final Map<String, JsonNode> given = new LinkedHashMap<>();
    private final String environmentPrefix;

    /** The effective value of each setting that was read, in all of its notations. */
    private final Map<String, List<String>> effective = new LinkedHashMap<>();

    Settings(JsonNode settings, String environmentPrefix) {
        this.environmentPrefix = environmentPrefix;
        settings.properties().forEach(setting -> {
            if (spellingOf(setting.getKey()) != null) {
                throw new IllegalArgumentException("settings." + setting.getKey() + " must not be given twice");
            }
            given.put(setting.getKey(), setting.getValue());
        });
        unread.putAll(given);
    }

    /** Reads a duration with a unit or, if {@code allowsBareMillis} is set, a bare number of milliseconds. */
    Duration duration(String name, Duration defaultValue, boolean allowsBareMillis) {
        Duration duration = parseDuration(name, defaultValue, allowsBareMillis);
        String text = DurationText.format(duration);
        effective.put(name, allowsBareMillis ? List.of(Long.toString(duration.toMillis()), text) : List.of(text));
        return duration;
    }

    private Duration parseDuration(String name, Duration defaultValue, boolean allowsBareMillis) {
        JsonNode value = read(name);
        if (value == null) {
            return defaultValue;
        }
        try {
            String text = value.asText().strip();
            Duration duration = DurationText.parse(allowsBareMillis && text.matches("\\d+") ? text + "ms" : text);
            if (!duration.isNegative()) {
                return duration;
            }
        } catch (IllegalArgumentException reportedBelow) {
            // the parser's message does not name the setting
        }
        throw invalid(
                name, value, (allowsBareMillis ? "a number of milliseconds or " : "") + "a duration, such as 500ms");
    }

    /** Reads an integer of at least {@code min}. */
    int integer(String name, int defaultValue, int min) {
        JsonNode value = read(name);
        int result = defaultValue;
        if (value != null) {
            Integer number = Ints.tryParse(value.asText().strip());
            if (number == null || number < min) {
                throw invalid(name, value, "an integer of at least " + min);
            }
            result = number;
        }
        effective.put(name, List.of(Integer.toString(result)));
        return result;
    }

    /** Reads a number of bytes, which may be negative. */
    long bytes(String name, long defaultValue) {
        JsonNode value = read(name);
        long result = defaultValue;
        if (value != null) {
            Long number = Longs.tryParse(value.asText().strip());
            if (number == null) {
                throw invalid(name, value, "an integer number of bytes");
            }
            result = number;
        }
        effective.put(name, List.of(Long.toString(result)));
        return result;
    }

    boolean flag(String name, boolean defaultValue) {
        JsonNode value = read(name);
        if (value != null && !value.asText().matches("(?i)true|false|[tf10]")) {
            throw invalid(name, value, "true or false");
        }
        // as on a command line, --flag without a value means true
        String spelling = spellingOf(name);
        boolean result = value == null
                ? defaultValue || (spelling != null && spelling.startsWith("-"))
                : value.asText().matches("(?i)true|t|1");
        effective.put(name, List.of(Boolean.toString(result)));
        return result;
    }

    /** Reads a string, or a list of strings as if it were separated by commas. A blank one counts as absent. */
    Optional<String> text(String name) {
        JsonNode value = read(name);
        if (value != null && value.isObject()) {
            throw invalid(name, value, "a string");
        }
        Optional<String> text = Optional.ofNullable(value)
                .map(node -> node.isArray()
                        ? JsonNodes.values(node).map(JsonNode::asText).collect(Collectors.joining(","))
                        : node.asText())
                .filter(string -> !string.isBlank());
        effective.put(
                name,
                text.map(TextNode::valueOf).map(JsonNode::toString).stream().toList());
        return text;
    }

    /** Returns whether the user gave a value for this setting. */
    boolean has(String name) {
        return given.entrySet().stream()
                .anyMatch(setting -> isSameName(setting.getKey(), name)
                        && !setting.getValue().isNull());
    }

    /** Returns the names that were read, whether or not the user set them. */
    List<String> known() {
        return List.copyOf(effective.keySet());
    }

    /** Returns the effective value in each notation, or an empty list if the setting was not read. */
    List<String> valueOf(String name) {
        return effective.entrySet().stream()
                .filter(setting -> isSameName(setting.getKey(), name))
                .flatMap(setting -> setting.getValue().stream())
                .toList();
    }

    /** Returns the user's settings that were never read, in the user's spelling. */
    List<String> unread() {
        return List.copyOf(unread.keySet());
    }

    boolean isSameName(String one, String other) {
        return Suggestions.isSameName(withoutPrefix(one), withoutPrefix(other));
    }

    /** Strips the system's environment variable prefix from a name, if present. */
    String withoutPrefix(String name) {
        return name.regionMatches(true, 0, environmentPrefix, 0, environmentPrefix.length())
                ? name.substring(environmentPrefix.length())
                : name;
    }

    private @Nullable JsonNode read(String name) {
        String spelling = spellingOf(name);
        if (spelling == null) {
            return null;
        }
        unread.remove(spelling);
        JsonNode value = given.get(spelling);
        return value == null || value.isNull() ? null : value;
    }

    private @Nullable String spellingOf(String name) {
        return given.keySet().stream()
                .filter(key -> isSameName(key, name))
                .findFirst()
                .orElse(null);
    }

    private static IllegalArgumentException invalid(String name, JsonNode value, String allowed) {
        return new IllegalArgumentException("settings." + name + "=" + value + " must be " + allowed);
    }
}
