package dev.lockstep.scenario.settings;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.scenario.defaults.DefaultWorkload;
import dev.lockstep.scenario.syntax.JsonTrees;
import dev.lockstep.scenario.syntax.ShortFields;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A call of the builder that passes a whole field, such as {@code network(...)}, and its effect on earlier assignments. */
public final class LaterCall {
    /** What the argument says about the path of an earlier assignment, from the weakest statement to the strongest. */
    public enum Effect {
        /** It only has the default there. */
        LEAVES,
        /** It has the default there, and evidently means it. */
        RESETS,
        /** It has another value there. */
        REPLACES;
    }

    /** Every open loop is created with a rate, so its argument states it even if it equals the default. */
    private static final String RATE = "workload(\\.openLoop)?\\.rate(\\..*)?";

    /** The paths that every topology states. A mesh may leave its other fields, such as {@code clientDelay}. */
    private static final String DELAY = "network\\.(latency|roundTrip|topology\\.mesh\\.delay)(\\..*)?";

    private static final String TOPOLOGY = "topology";

    private final String field;
    private final List<String> stated;
    private final JsonNode given;
    private final JsonNode defaults;

    /** Describes a call, given the fields of a scenario that sets only its protocol. */
    public LaterCall(String field, @Nullable Object argument, JsonNode usual) {
        this.field = field;
        stated = argument instanceof Record value ? UnsetFields.statedBy(value) : List.of();
        given = ShortFields.readable(JsonTrees.emptyObject()
                .set(field, argument == null ? null : LockstepMapper.json().toTree(argument)));
        defaults = ShortFields.readable(usual);
    }

    public Effect effectOn(List<String> path) {
        if (path.size() == 1
                || !given.path(field).isObject()
                || !JsonTrees.at(given, path).equals(JsonTrees.at(defaults, path))) {
            return Effect.REPLACES;
        }
        return isWhollyDefault() || states(path) || selectsOtherKind(path) ? Effect.RESETS : Effect.LEAVES;
    }

    /** An argument that states a field is not the default: {@code openLoop(1000)} must keep what {@code openLoop(900)} keeps. */
    private boolean isWhollyDefault() {
        return stated.isEmpty()
                && !field.equals(DefaultWorkload.FIELD)
                && given.path(field).equals(defaults.path(field));
    }

    private boolean states(List<String> path) {
        String name = String.join(".", path);
        if (name.matches(DELAY)) {
            return stated.contains(TOPOLOGY);
        }
        return name.matches(RATE) || (stated.contains(path.get(1)) && !name.startsWith("network.topology.mesh."));
    }

    /** Returns whether a path leads into another kind of workload, topology or distribution than the argument has chosen. */
    private boolean selectsOtherKind(List<String> path) {
        return IntStream.range(1, path.size()).anyMatch(depth -> {
            List<String> above = path.subList(0, depth);
            JsonNode value = JsonTrees.at(given, above);
            boolean isChosen = above.equals(List.of(DefaultWorkload.FIELD))
                    || ((value.isString() || path.get(depth - 1).equals(TOPOLOGY))
                            && !value.equals(JsonTrees.at(defaults, above)));
            return isChosen && !value.has(path.get(depth));
        });
    }
}
