package dev.lockstep.scenario.settings;

import static dev.lockstep.scenario.syntax.FieldPaths.ADMINISTRATION;
import static dev.lockstep.scenario.syntax.FieldPaths.OPTIONS;
import static dev.lockstep.scenario.syntax.FieldPaths.RANDOM_ADMINISTRATION;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.Suggestions;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.syntax.AdministrationParser;
import dev.lockstep.scenario.syntax.FieldAssignment;
import dev.lockstep.scenario.syntax.FieldPaths;
import dev.lockstep.scenario.syntax.JsonTrees;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Moves the settings of a scenario to another protocol. Two protocols are variants if one has all options of the other. A variant gets
 * the options and actions that the user has set; another protocol gets only the assigned ones. Each step modifies the fields, and
 * returns the paths that it has removed.
 */
@Internal
public final class ProtocolChange {
    private final @Nullable Protocol<?> from;
    private final @Nullable Protocol<?> to;
    private final OptionFields before;
    private final OptionFields after;

    /** Either name may be unknown: a sweep's base needs no protocol, and binding reports a wrong new one. */
    public ProtocolChange(String from, String to) {
        this.from = find(from);
        this.to = find(to);
        before = new OptionFields(this.from);
        after = new OptionFields(this.to);
    }

    private static @Nullable Protocol<?> find(String name) {
        return Protocols.find(Protocols.all(), name).orElse(null);
    }

    /** Returns whether both names are spellings of one protocol. */
    public boolean isNone() {
        return from != null && to != null && from.name().equals(to.name());
    }

    /** Returns whether the second protocol has all options of the first. */
    public static boolean keepsAllOptions(String from, String to) {
        return new OptionFields(find(to)).hasAllOf(new OptionFields(find(from)));
    }

    private boolean isVariant() {
        return after.hasAllOf(before) || before.hasAllOf(after);
    }

    /** Removes what was meant only for the old protocol. Call it before applying further assignments. */
    public List<String> begin(ObjectNode fields, List<String> assigned) {
        boolean isVariant = isVariant();
        return drop(
                fields,
                path -> !FieldPaths.overlaps(path, assigned)
                        && (from == null ? !accepts(to, after, path, fields) : !isVariant));
    }

    /** Removes what only the old protocol has. What neither has remains, so that binding rejects it. */
    public List<String> finish(ObjectNode fields) {
        Predicate<String> isLost = path -> accepts(from, before, path, fields) && !accepts(to, after, path, fields);
        List<String> removed = drop(fields, isLost);
        JsonNode overrides = fields.path("overrides");
        for (int i = 0; i < overrides.size(); i++) {
            for (String path : removeOptions(overrides.path(i), isLost)) {
                removed.add("overrides." + i + "." + path);
            }
        }
        return removed;
    }

    /** Removes the assigned options that only the old protocol has. */
    public List<String> dropAssigned(ObjectNode fields, List<String> assigned) {
        return drop(fields, path -> FieldPaths.overlaps(path, assigned) && before.has(path) && !after.has(path));
    }

    /**
     * Rejects an assigned option that no protocol of a study has, if the nearest name is one of another protocol. Binding reports the
     * other unknown options, but knows only the names of its own protocol.
     */
    public static void rejectMisspelledOptions(String own, Collection<String> protocols, List<String> assigned) {
        if (find(own) == null || protocols.stream().allMatch(own::equals)) {
            return;
        }
        List<OptionFields> all = Stream.concat(Stream.of(own), protocols.stream())
                .distinct()
                .map(name -> new OptionFields(find(name)))
                .toList();
        for (String path : assigned) {
            if (FieldPaths.isWithin(path, OPTIONS) && all.stream().noneMatch(options -> options.covers(path))) {
                Optional<String> nearest = Suggestions.closest(
                                path.substring(OPTIONS.length()),
                                all.stream()
                                        .flatMap(OptionFields::paths)
                                        .map(name -> name.substring(OPTIONS.length()))
                                        .toList())
                        .map(OPTIONS::concat);
                if (nearest.isPresent() && !all.get(0).has(nearest.get())) {
                    throw new InvalidInputException(
                            path + " is not an option of any of these protocols, did you mean " + nearest.get() + "?");
                }
            }
        }
    }

    /** Returns whether a protocol has the option at a path. */
    public static boolean hasOption(String protocol, String path) {
        return new OptionFields(find(protocol)).has(path);
    }

    private List<String> drop(ObjectNode fields, Predicate<String> isDropped) {
        List<String> removed = removeOptions(fields, isDropped);
        for (String field : List.of(ADMINISTRATION, RANDOM_ADMINISTRATION)) {
            JsonNode actions = fields.path(field);
            if ((actions.isObject() || !actions.isEmpty()) && isDropped.test(field)) {
                fields.remove(field);
                removed.add(field);
            }
        }
        return removed;
    }

    private List<String> removeOptions(JsonNode owner, Predicate<String> isDropped) {
        List<String> removed = new ArrayList<>();
        before.removeIf(owner, path -> isDropped.test(path) && removed.add(path));
        return removed;
    }

    private static boolean accepts(@Nullable Protocol<?> protocol, OptionFields options, String path, JsonNode fields) {
        if (protocol == null) {
            return options.has(path);
        }
        try {
            if (path.startsWith(OPTIONS)) {
                // two protocols may have an option of one name, which only one of them can derive
                if (JsonNodes.text(fields.at("/" + path.replace('.', '/'))).equals(UnsetFields.AUTO)) {
                    ObjectNode alone = JsonTrees.emptyObject();
                    FieldAssignment.of(path, UnsetFields.AUTO).applyTo(alone);
                    JsonTrees.bindOptions(protocol.defaultOptions(), alone.path(OPTIONS));
                }
                return options.has(path);
            }
            return path.equals(ADMINISTRATION)
                    ? !AdministrationParser.read(fields.path(path), protocol).isEmpty()
                    : protocol.actions() != null;
        } catch (InvalidInputException rejected) {
            return false;
        }
    }
}
