package dev.lockstep.scenario.settings;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.protocol.ExtraOptions;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.syntax.ExtraReads;
import dev.lockstep.scenario.syntax.FieldPaths;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The options of a protocol and their defaults, by paths such as {@code options.replication.batchDelay}. A nested record is a section of
 * options. Any other value, such as a list or a distribution, is one option.
 */
final class OptionFields {
    private static final String EXTRA = FieldPaths.OPTIONS + ".extra";

    /** The protocol, if its options may have extra parameters. */
    private @Nullable Protocol<?> withExtras;

    private final Map<String, JsonNode> defaults = new LinkedHashMap<>();
    private final Set<String> sections = new LinkedHashSet<>();

    /** Describes a protocol. An unknown one, given as null, has no options. */
    OptionFields(@Nullable Protocol<?> protocol) {
        if (protocol != null) {
            Record options = protocol.defaultOptions();
            add(FieldPaths.OPTIONS, options.getClass(), LockstepMapper.json().toTree(options));
            if (options instanceof ExtraOptions) {
                withExtras = protocol;
                defaults.remove(EXTRA);
                sections.add(EXTRA);
            }
        }
    }

    private void add(String path, Class<?> type, JsonNode value) {
        defaults.put(path, value);
        if (ChangedParts.isSection(type, value)) {
            sections.add(path);
            ChangedParts.partsOf(type).forEach((name, part) -> add(path + "." + name, part, value.path(name)));
        }
    }

    /** Returns whether there is such an option. The parts of an option that has no default are not known, and count as present. */
    boolean has(String path) {
        if (withExtras != null && FieldPaths.isWithin(path, EXTRA)) {
            return path.equals(EXTRA) || ExtraReads.of(withExtras).reads(path.substring(EXTRA.length() + 1));
        }
        return defaults.containsKey(path)
                || defaults.entrySet().stream()
                        .anyMatch(option -> (option.getValue().isMissingNode()
                                        || option.getValue().isNull())
                                && FieldPaths.isWithin(path, option.getKey()));
    }

    /** Returns whether a path is that of an option, or leads into the value of one. */
    boolean covers(String path) {
        return has(path) || paths().anyMatch(option -> !sections.contains(option) && FieldPaths.isWithin(path, option));
    }

    /** Returns the paths of all options and sections. */
    Stream<String> paths() {
        return defaults.keySet().stream();
    }

    boolean hasAllOf(OptionFields other) {
        return other.defaults.keySet().stream().allMatch(this::has);
    }

    /** Removes the options of a scenario or an override whose paths match, and the sections that are then empty. */
    void removeIf(JsonNode owner, Predicate<String> matches) {
        if (owner.get(FieldPaths.OPTIONS) instanceof ObjectNode options) {
            removeBelow(FieldPaths.OPTIONS, options, matches);
        }
    }

    private void removeBelow(String section, ObjectNode fields, Predicate<String> matches) {
        fields.properties().removeIf(field -> {
            String path = section + "." + field.getKey();
            if (sections.contains(path) && field.getValue() instanceof ObjectNode inner) {
                removeBelow(path, inner, matches);
                return inner.isEmpty();
            }
            return matches.test(path);
        });
    }
}
