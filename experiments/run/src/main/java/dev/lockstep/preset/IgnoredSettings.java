package dev.lockstep.preset;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.Suggestions;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Explains why a preset ignores a setting, and keeps its value out of stored files. */
final class IgnoredSettings {

    static final String REDACTED = "(not stored)";

    private IgnoredSettings() {}

    /** Returns a copy with a placeholder for each value that is not needed. */
    static ObjectNode redacted(ObjectNode settings, Predicate<String> isNeeded) {
        ObjectNode copy = settings.objectNode();
        JsonNodes.forEachField(
                settings,
                (name, value) ->
                        copy.set(name, isNeeded.test(name) || value.isNull() ? value : copy.textNode(REDACTED)));
        return copy;
    }

    /**
     * Returns the preset that has the setting, or the name that was probably meant, in parentheses after a space. Returns
     * the empty string for a valid setting that is not modelled.
     *
     * @param settings settings that the preset has read
     */
    static String hint(String name, Preset preset, Settings settings) {
        List<String> valid = Stream.concat(settings.known().stream(), preset.unmodeledSettings().stream())
                .toList();
        Optional<String> hint = preset.otherVersions(known -> settings.isSameName(known, name));
        if (hint.isEmpty() && valid.stream().noneMatch(known -> settings.isSameName(known, name))) {
            String bare = settings.withoutPrefix(name).replaceFirst("^-+", "");
            hint = Suggestions.closest(bare, valid).map(known -> "did you mean " + known + "?");
        }
        return hint.map(text -> " (" + text + ")").orElse("");
    }
}
