package dev.lockstep.scenario;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.preset.Presets;
import dev.lockstep.preset.SettingsFiles;
import dev.lockstep.scenario.defaults.DefaultSize;
import dev.lockstep.scenario.settings.ExpandedPaths;
import dev.lockstep.scenario.settings.FeatureSwitches;
import dev.lockstep.scenario.settings.NamedValues;
import dev.lockstep.scenario.settings.ProtocolChange;
import dev.lockstep.scenario.syntax.FaultExpansion;
import dev.lockstep.scenario.syntax.FieldAssignment;
import dev.lockstep.scenario.syntax.FieldPaths;
import dev.lockstep.scenario.syntax.JsonTrees;
import dev.lockstep.scenario.syntax.KindExpansion;
import dev.lockstep.scenario.syntax.ShortFields;
import dev.lockstep.workload.OpenLoop;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The fields that a user has written, and the assignments to them.
 *
 * @param root the fields, without defaults. They are never modified
 * @param file the file next to which the files that they name are searched first
 * @param assigned the paths that were assigned since the scenario was read or built. Another protocol gets those options
 * @param dropped the paths of the settings that a change of protocol has removed
 * @param ofScenario the attachments of the scenario for which the fields were written; null if they have just been read
 * @param isStored whether a run has stored the fields, so that a missing workload is {@link OpenLoop#defaults} for any cluster
 */
record UserFields(
        ObjectNode root,
        @Nullable Path file,
        List<String> assigned,
        List<String> dropped,
        @Nullable UnsetFields ofScenario,
        boolean isStored) {

    private static final String TOPOLOGY = "network.topology";

    static UserFields ofFile(ObjectNode root) {
        return new UserFields(root, null, List.of(), List.of(), null, false);
    }

    static UserFields of(Scenario scenario, Written written) {
        return new UserFields(
                written.fieldsOf(scenario), written.file(), List.of(), written.dropped(), scenario.unset(), false);
    }

    UserFields with(ObjectNode fields) {
        return new UserFields(fields, file, assigned, dropped, ofScenario, isStored);
    }

    UserFields readFrom(Path scenarioFile) {
        return new UserFields(root, scenarioFile, assigned, dropped, ofScenario, isStored);
    }

    UserFields stored() {
        return new UserFields(root, file, assigned, dropped, ofScenario, true);
    }

    /** Returns only some fields, so that they can be bound while others are not yet consistent with them. */
    UserFields only(Collection<String> names) {
        return with(root.deepCopy().retain(names));
    }

    /** Returns the name of the protocol, or the empty string. It need not be valid. */
    String protocol() {
        return root.hasNonNull(FieldPaths.PROTOCOL)
                ? JsonNodes.text(root.path(FieldPaths.PROTOCOL))
                : Presets.protocolOf(root);
    }

    /** Applies assignments in order, except that {@code protocol} is applied first. */
    UserFields apply(List<FieldAssignment> assignments) {
        String next = assignments.stream()
                .filter(field -> field.path().equals(List.of(FieldPaths.PROTOCOL)))
                .map(field -> field.value().isNull() ? Presets.protocolOf(root) : JsonNodes.text(field.value()))
                .reduce(protocol(), (_, later) -> later);
        ProtocolChange change = protocol().equals(next) ? null : new ProtocolChange(protocol(), next);
        if (change == null || change.isNone()) {
            return assign(assignments, next);
        }
        return withPresetFor(next)
                .dropping(fields -> change.begin(fields, assigned))
                .assign(assignments, next)
                .dropping(change::finish);
    }

    /** A file must fit its preset. A scenario has already been built, so it keeps the network and the costs that its preset gave it. */
    private UserFields withPresetFor(String protocol) {
        return ofScenario != null
                        && root.hasNonNull(Presets.PRESET)
                        && !ProtocolChange.keepsAllOptions(Presets.protocolOf(root), protocol)
                ? withoutPreset()
                : this;
    }

    /** Returns the fields with their preset expanded. */
    UserFields withoutPreset() {
        return with(Presets.expand(SettingsFiles.embed(root, file), ProtocolChange::keepsAllOptions));
    }

    /** Returns the fields without the assigned options that their protocol lacks, but one of these has. */
    UserFields amongProtocols(Collection<String> protocols) {
        ProtocolChange.rejectMisspelledOptions(protocol(), protocols, assigned);
        UserFields rest = this;
        for (String other : protocols) {
            if (!other.equals(protocol()) && FieldPaths.overlaps(FieldPaths.OPTIONS, assigned)) {
                rest = rest.dropping(fields -> new ProtocolChange(other, protocol()).dropAssigned(fields, assigned));
            }
        }
        return rest;
    }

    /** Applies a step that removes settings from the fields, and returns their paths. */
    private UserFields dropping(Function<ObjectNode, List<String>> step) {
        ObjectNode fields = root.deepCopy();
        List<String> removed = step.apply(fields);
        List<String> rest = assigned.stream()
                .filter(path -> removed.stream().noneMatch(field -> FieldPaths.isWithin(path, field)))
                .toList();
        return new UserFields(fields, file, rest, union(dropped, removed.stream()), ofScenario, isStored);
    }

    private UserFields assign(List<FieldAssignment> assignments, String protocol) {
        UserFields changed = with(root.deepCopy());
        if (ofScenario != null) {
            ExpandedPaths.writeOut(changed.root, assignments, () -> writtenOut(this));
        }
        NamedValues names = new NamedValues(
                protocol, fields -> writtenOut(new UserFields(fields, file, List.of(), List.of(), null, false)));
        FeatureSwitches features = new FeatureSwitches(protocol);
        for (FieldAssignment written :
                assignments.stream().map(features::expand).flatMap(List::stream).toList()) {
            FieldAssignment field = ShortFields.expand(written, changed.root);
            changed.prepareFor(field);
            names.spellOut(changed.root, field);
            features.spellOut(changed.root, field);
            FaultExpansion.removeOtherSpelling(changed.root, field.path());
            field.applyTo(changed.root);
            changed = changed.recording(field);
        }
        return changed;
    }

    private static ObjectNode writtenOut(UserFields fields) {
        return (ObjectNode) LockstepMapper.json().toTree(new TreeBinder(fields).bindThen(UnaryOperator.identity()));
    }

    /** Removes or expands whatever would contradict an assignment. It modifies the root, which must be a copy. */
    private void prepareFor(FieldAssignment field) {
        String path = String.join(".", field.path());
        MeasuredParts.FIELDS.stream()
                .filter(part -> path.startsWith(part + "."))
                .forEach(part -> MeasuredParts.resolve(root, part, file));
        if (path.equals(ScenarioTree.REVISION)) {
            rejectEarlierRevision(field);
        }
        if (path.equals(ScenarioTree.SEED)) {
            throw new InvalidInputException(field.text() + " must not be set as a field; use --seed or --seeds");
        }
        if (field.path().subList(0, field.path().size() - 1).contains(Presets.SETTINGS)) {
            root.setAll(SettingsFiles.embed(root, file));
        }
        Presets.unset(root, field.path());
        if ((ofScenario != null || isStored) && KindExpansion.changesSize(root, field.path())) {
            root.remove(DefaultSize.NODES);
        }
        // the preset of a scenario has had its effect, which a later change may replace
        if (ofScenario != null && assigned.stream().noneMatch(earlier -> Presets.isAssignment(earlier + "="))) {
            if (path.equals(DefaultSize.NODES)) {
                Presets.unlistNodes(root);
            } else if (FieldPaths.overlaps(path, List.of(TOPOLOGY))) {
                Presets.expandRtt(root);
            }
        }
        ShortFields.selectLoop(root, field.path());
    }

    /** A file only records its revision, but an assignment requests one. */
    private static void rejectEarlierRevision(FieldAssignment field) {
        int revision = ScenarioTree.revisionOf(JsonTrees.emptyObject().set(ScenarioTree.REVISION, field.value()))
                .orElse(RuntimeRevision.LATEST);
        if (revision < RuntimeRevision.LATEST) {
            throw new InvalidInputException(field.text() + " must be removed: this release simulates only revision "
                    + RuntimeRevision.LATEST + ", not " + RuntimeRevision.text(revision));
        }
    }

    private UserFields recording(FieldAssignment field) {
        String path = String.join(".", field.path());
        return new UserFields(
                root,
                file,
                union(FieldPaths.outside(path, assigned), leaves(path, field.value())),
                FieldPaths.outside(path, dropped),
                ofScenario == null ? null : ofScenario.without(path),
                isStored);
    }

    private static Stream<String> leaves(String path, JsonNode value) {
        // an empty object of options sets none, but randomAdministration={} enables the defaults
        return value.isObject() && FieldPaths.isWithin(path, FieldPaths.OPTIONS)
                ? value.properties().stream().flatMap(field -> leaves(path + "." + field.getKey(), field.getValue()))
                : Stream.of(path);
    }

    private static List<String> union(List<String> paths, Stream<String> more) {
        return Stream.concat(paths.stream(), more).distinct().toList();
    }
}
