package dev.lockstep.scenario.settings;

import static dev.lockstep.scenario.ScenarioTree.ADMINISTRATION;
import static dev.lockstep.scenario.ScenarioTree.OPTIONS;
import static dev.lockstep.scenario.ScenarioTree.PROTOCOL;
import static dev.lockstep.scenario.ScenarioTree.RANDOM_ADMINISTRATION;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Suggestions;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.defaults.DefaultOrdering;
import dev.lockstep.scenario.defaults.SettingOrigin;
import dev.lockstep.scenario.syntax.AdministrationParser;
import dev.lockstep.scenario.syntax.FieldAssignment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves the settings of a scenario to another protocol. Two protocols are variants if one has all options of the other. A variant gets
 * the options and actions that the user has set; another protocol gets only the assigned ones. All that is removed is recorded in the
 * {@link SettingOrigin}, and becomes a note.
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

    /** Returns an unvalidated scenario of a protocol that has only the options which it gets from another scenario. */
    public static Scenario ofOptions(Scenario scenario, String protocol) {
        return Scenario.builder(scenario.protocol())
                .options(scenario.options())
                .origin(SettingOrigin.of(scenario.unset()))
                .set(PROTOCOL, protocol)
                .unvalidated();
    }

    /** Returns the note that names the settings which a scenario lost when its protocol changed. */
    public static Optional<String> note(Scenario scenario) {
        return SettingOrigin.of(scenario.unset()).note(scenario.protocol());
    }

    /** Returns the assignments that produced a scenario, without the settings that its protocol did not get. */
    public static List<String> applied(List<String> assignments, Scenario scenario) {
        List<String> dropped = SettingOrigin.of(scenario.unset()).dropped();
        if (dropped.isEmpty()) {
            return assignments;
        }
        JsonNode fields = ScenarioTree.of(scenario).toJson();
        List<String> applied = new ArrayList<>();
        for (String assignment : assignments) {
            String path = String.join(".", FieldAssignment.parse(assignment).path());
            JsonNode rest = fields.at("/" + path.replace('.', '/'));
            if (!SettingOrigin.overlaps(path, dropped)) {
                applied.add(assignment);
            } else if (!rest.isMissingNode()) {
                applied.add(path + "=" + rest);
            }
        }
        return applied;
    }

    /** Removes the options and the link ordering that the user has not set from a scenario whose fields are all written out. */
    public static void removeDefaults(ObjectNode fields, SettingOrigin origin) {
        Protocol<?> protocol = find(fields.path(PROTOCOL).asText());
        DefaultOrdering.removeOrdering(fields, protocol, origin);
        OptionFields options = new OptionFields(protocol);
        options.removeIf(fields, (path, value) -> options.isDefault(path, value) && !origin.isSet(path));
    }

    /** Returns whether both names are spellings of one protocol. */
    public boolean isNone() {
        return from != null && to != null && from.name().equals(to.name());
    }

    boolean keepsAllOptions() {
        return after.hasAllOf(before);
    }

    private boolean isVariant() {
        return keepsAllOptions() || before.hasAllOf(after);
    }

    /**
     * Removes what was meant only for the old protocol. Call it before applying further assignments.
     *
     * @param isWrittenOut whether the fields include the old protocol's defaults
     */
    public SettingOrigin begin(ObjectNode fields, SettingOrigin origin, boolean isWrittenOut) {
        boolean isVariant = isVariant();
        if (isWrittenOut) {
            DefaultOrdering.removeOrdering(fields, from, origin);
            OptionFields written = new OptionFields(from);
            // a common default remains, so that an assignment can address a part of it
            before.removeIf(
                    fields,
                    (path, value) -> written.isDefault(path, value)
                            && !origin.isSet(path)
                            && !(isVariant && after.isDefault(path, value)));
        }
        if (from == null) {
            return drop(fields, origin, path -> !origin.isAssigned(path) && !accepts(to, after, path, fields));
        }
        return drop(fields, origin, path -> !isVariant && !origin.isAssigned(path));
    }

    /** Removes what only the old protocol has. What neither has remains, so that binding rejects it. */
    public SettingOrigin finish(ObjectNode fields, SettingOrigin origin) {
        Predicate<String> isLost = path -> accepts(from, before, path, fields) && !accepts(to, after, path, fields);
        SettingOrigin result = drop(fields, origin, isLost);
        JsonNode overrides = fields.path("overrides");
        for (int i = 0; i < overrides.size(); i++) {
            for (String path : removeOptions(overrides.path(i), isLost)) {
                result = result.drop("overrides." + i + "." + path);
            }
        }
        return result;
    }

    /** Removes the assigned options that only the old protocol has. */
    public SettingOrigin dropAssigned(ObjectNode fields, SettingOrigin origin) {
        return drop(fields, origin, path -> origin.isAssigned(path) && before.has(path) && !after.has(path));
    }

    /**
     * Rejects an assigned option that no protocol of a study has, if the nearest name is one of another protocol. Binding reports the
     * other unknown options, but knows only the names of its own protocol.
     */
    public static void rejectMisspelledOptions(String own, Collection<String> protocols, SettingOrigin origin) {
        if (find(own) == null || protocols.stream().allMatch(own::equals)) {
            return;
        }
        List<OptionFields> all = Stream.concat(Stream.of(own), protocols.stream())
                .distinct()
                .map(name -> new OptionFields(find(name)))
                .toList();
        for (String path : origin.assigned()) {
            if (SettingOrigin.isWithin(path, OPTIONS) && all.stream().noneMatch(options -> options.covers(path))) {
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

    /** Returns whether a scenario runs without an option that one of these protocols has. */
    public static boolean leavesTo(List<String> protocols, Scenario scenario, String path) {
        return SettingOrigin.of(scenario.unset()).dropped().stream()
                .filter(dropped -> SettingOrigin.overlaps(path, List.of(dropped)))
                .anyMatch(dropped -> protocols.stream().anyMatch(name -> new OptionFields(find(name)).has(dropped)));
    }

    /** Moves the preset and the former values of options to a variant, and removes them otherwise. */
    public UnsetFields applyTo(UnsetFields unset) {
        if (to == null || !isVariant()) {
            return unset.withSource(null)
                    .without(OPTIONS)
                    .without(ADMINISTRATION)
                    .without(RANDOM_ADMINISTRATION);
        }
        ObjectNode source = unset.source();
        if (source != null) {
            finish(source.put(PROTOCOL, to.name()), SettingOrigin.NONE);
        }
        return unset.withSource(source);
    }

    private SettingOrigin drop(ObjectNode fields, SettingOrigin origin, Predicate<String> isDropped) {
        SettingOrigin result = origin;
        for (String path : removeOptions(fields, isDropped)) {
            result = result.drop(path);
        }
        for (String field : List.of(ADMINISTRATION, RANDOM_ADMINISTRATION)) {
            JsonNode actions = fields.path(field);
            if ((actions.isObject() || !actions.isEmpty()) && isDropped.test(field)) {
                fields.remove(field);
                result = result.drop(field);
            }
        }
        return result;
    }

    private List<String> removeOptions(JsonNode owner, Predicate<String> isDropped) {
        List<String> removed = new ArrayList<>();
        before.removeIf(owner, (path, value) -> isDropped.test(path) && removed.add(path));
        return removed;
    }

    private static boolean accepts(@Nullable Protocol<?> protocol, OptionFields options, String path, JsonNode fields) {
        if (protocol == null) {
            return options.has(path);
        }
        try {
            if (path.startsWith(OPTIONS)) {
                // two protocols may have an option of one name, which only one of them can derive
                if (fields.at("/" + path.replace('.', '/')).asText().equals(UnsetFields.AUTO)) {
                    ScenarioTree.options(protocol.defaultOptions(), List.of(path + "=" + UnsetFields.AUTO));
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
