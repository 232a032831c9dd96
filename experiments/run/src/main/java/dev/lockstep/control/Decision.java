package dev.lockstep.control;

import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.data.Default;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a controller decided at the end of one window. Results list the decisions, and capsules replay them.
 *
 * @param at the time of the run
 * @param controller the name of the controller
 * @param options the new values of options in scenario syntax, by path
 * @param leaders the replicas to which it requested a transfer of leadership
 * @param actions the other administrative actions that it requested
 * @param loadFactor the new factor of the workload's rate, or null if that is unchanged
 * @param note the controller's reason; may be empty
 * @param failure why the controller failed the run, or null if it did not
 */
public record Decision(
        Duration at,
        String controller,
        @Default("{}") SortedMap<String, String> options,
        @Default("[]") List<Integer> leaders,
        @Default("[]") List<Action> actions,
        @Nullable Double loadFactor,
        String note,
        @Nullable String failure)
        implements ProtocolEvent {

    /** Copies the collections. */
    @Internal
    public Decision {
        options = ImmutableSortedMap.copyOf(options);
        leaders = List.copyOf(leaders);
        actions = List.copyOf(actions);
    }

    /** An administrative action in scenario syntax, and the group to which it was submitted. */
    public record Action(int group, ObjectNode action) {}

    /** Returns a decision that changes nothing and fails the run. */
    @Internal
    public static Decision failed(Duration at, String controller, String failure) {
        return new Decision(at, controller, ImmutableSortedMap.of(), List.of(), List.of(), null, "", failure);
    }

    /** Returns whether the decision changes anything, as opposed to only stating a reason. */
    public boolean isChange() {
        return !options.isEmpty() || !leaders.isEmpty() || !actions.isEmpty() || loadFactor != null;
    }

    /** Describes the changes in one line, such as {@code replication.maxBatchEntries=64}. */
    public String changes() {
        if (failure != null) {
            return "failed";
        }
        List<String> parts = new ArrayList<>();
        options.forEach((path, value) -> parts.add(path + "=" + value));
        if (leaders.size() == 1) {
            parts.add("transfer leadership to node " + leaders.get(0));
        } else if (!leaders.isEmpty()) {
            parts.add("transfer " + NumberFormats.counted(leaders.size(), "leader"));
        }
        if (actions.size() == 1) {
            parts.add(actions.get(0).action() + " in group " + actions.get(0).group());
        } else if (!actions.isEmpty()) {
            parts.add(NumberFormats.counted(actions.size(), "administrative action"));
        }
        if (loadFactor != null) {
            parts.add("load factor " + NumberFormats.significant(loadFactor, 3));
        }
        return parts.isEmpty() ? "no change" : String.join(", ", parts);
    }
}
