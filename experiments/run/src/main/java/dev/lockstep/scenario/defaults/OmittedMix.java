package dev.lockstep.scenario.defaults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.syntax.FieldAssignment;
import dev.lockstep.scenario.syntax.JsonTrees;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Renewals;
import dev.lockstep.workload.Workload;
import dev.lockstep.workload.Workloads;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The kinds of operations in the loops that Java code built without any, as in {@code Workloads.openLoop(50)}. They follow the protocol,
 * like the {@link OmittedLoad} of a file. Unlike those, they stay written out wherever that has the same effect, so that the stored
 * sweeps of a scenario do not change.
 */
@Internal
public final class OmittedMix {
    /** Distinguishes these paths from those of a file among the {@link UnsetFields}. */
    private static final String MARK = ".inJava";

    private OmittedMix() {}

    /** Returns the unset fields after Java code has passed a workload. */
    public static UnsetFields after(Workload workload, UnsetFields unset) {
        return marked(unset.without(DefaultWorkload.FIELD), in(workload, DefaultWorkload.FIELD));
    }

    /** Returns the unset fields after an assignment, which leaves the kinds of operations unset unless it names them. */
    public static UnsetFields after(FieldAssignment assignment, UnsetFields unset) {
        String path = String.join(".", assignment.path());
        UnsetFields rest = unset.without(path);
        // removing a phase renumbers the later ones
        boolean renumbers = assignment.value().isNull() && path.matches(".*\\.\\d+");
        return renumbers
                ? rest
                : marked(rest, paths(unset).stream().filter(part -> !SettingOrigin.overlaps(part, List.of(path))));
    }

    /** Returns the unset fields as those of the equivalent file, for {@link OmittedLoad}. */
    public static UnsetFields asInFile(UnsetFields unset) {
        return unset.withParts(paths(unset));
    }

    /** Removes the omitted parts in which one of these scenarios differs from the written-out fields that it was derived from. */
    public static ObjectNode removeVarying(ObjectNode fields, List<Scenario> derived) {
        for (Scenario scenario : derived) {
            List<String> paths = paths(scenario.unset());
            JsonNode own = JsonTrees.emptyObject()
                    .set(
                            DefaultWorkload.FIELD,
                            paths.isEmpty() ? null : LockstepMapper.json().toTree(scenario.workload()));
            for (String part : paths) {
                List<String> path = List.of(part.split("\\."));
                if (JsonTrees.at(fields, path.subList(0, path.size() - 1)) instanceof ObjectNode mix
                        && !JsonTrees.at(fields, path).equals(JsonTrees.at(own, path))) {
                    mix.remove(path.getLast());
                }
            }
        }
        return fields;
    }

    private static Stream<String> in(Workload workload, String path) {
        if (workload instanceof Phases all) {
            return IntStream.range(0, all.phases().size())
                    .boxed()
                    .flatMap(i -> in(all.phases().get(i), path + ".phases." + i));
        } else if (workload instanceof Renewals renewals && renewals.load() != null) {
            return in(renewals.load(), path + ".renewals.load");
        } else if (workload instanceof ClosedLoop closed && Workloads.isUnset(closed.operations())) {
            return OmittedLoad.kindsOf(path + ".closedLoop");
        }
        return workload instanceof OpenLoop open && Workloads.isUnset(open.operations())
                ? OmittedLoad.kindsOf(path + ".openLoop")
                : Stream.empty();
    }

    private static UnsetFields marked(UnsetFields unset, Stream<String> paths) {
        return unset.withParts(paths.map(path -> path + MARK).toList());
    }

    private static List<String> paths(UnsetFields unset) {
        return unset.partsOf(DefaultWorkload.FIELD).stream()
                .filter(path -> path.endsWith(MARK))
                .map(path -> path.substring(0, path.length() - MARK.length()))
                .toList();
    }
}
