package dev.lockstep.preset;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.primitives.Ints;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.Suggestions;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a real system as its user wrote them. Case, dashes and underscores in names do not matter, so the spellings of
 * flags, environment variables, files and source code are all found. It records which settings were read.
 */
final class Settings {
    private final Map<String, JsonNode> unread = new LinkedHashMap<>();
    private final Map<String, JsonNode> given = new LinkedHashMap<>();
    private final String environmentPrefix;

    /** The values in effect of the settings that were read, each in all of its notations. */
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

    /** A duration with a unit, or a bare number of milliseconds if the system takes that. */
    Duration duration(String name, Duration byDefault, boolean allowsBareMillis) {
        Duration duration = parseDuration(name, byDefault, allowsBareMillis);
        String text = DurationText.format(duration);
        effective.put(name, allowsBareMillis ? List.of(Long.toString(duration.toMillis()), text) : List.of(text));
        return duration;
    }

    private Duration parseDuration(String name, Duration byDefault, boolean allowsBareMillis) {
        JsonNode value = read(name);
        if (value == null) {
            return byDefault;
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

    /** An integer of at least {@code min}. */
    int integer(String name, int byDefault, int min) {
        JsonNode value = read(name);
        int result = byDefault;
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

    boolean flag(String name, boolean byDefault) {
        JsonNode value = read(name);
        if (value != null && !value.asText().matches("(?i)true|false")) {
            throw invalid(name, value, "true or false");
        }
        // as on a command line, --flag without a value means true
        String spelling = spellingOf(name);
        boolean result = value == null
                ? byDefault || (spelling != null && spelling.startsWith("-"))
                : Boolean.parseBoolean(value.asText());
        effective.put(name, List.of(Boolean.toString(result)));
        return result;
    }

    /** The names that were read, whether or not the user gave them. */
    List<String> known() {
        return List.copyOf(effective.keySet());
    }

    /** The notations of the value in effect; empty if the setting was not read. */
    List<String> valueOf(String name) {
        return effective.entrySet().stream()
                .filter(setting -> isSameName(setting.getKey(), name))
                .flatMap(setting -> setting.getValue().stream())
                .toList();
    }

    /** The user's settings that were not read, in the user's spelling. */
    List<String> unread() {
        return List.copyOf(unread.keySet());
    }

    boolean isSameName(String one, String other) {
        return Suggestions.isSameName(withoutPrefix(one), withoutPrefix(other));
    }

    /** The name of an environment variable without the system's prefix; any other name as it is. */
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
