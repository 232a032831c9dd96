package dev.lockstep.fault;

import dev.lockstep.node.Internal;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A role as one step of a rolling restart, written {@code follower 2/3}. The steps are adjacent in the fault plan, and
 * the role resolves to a replica that none of the others targets.
 *
 * @param step the position in the rolling restart, from 1
 */
@Internal
public record RestartTurn(String role, int step, int steps) {

    private static final Pattern TEXT = Pattern.compile("(.+) ([1-9]\\d{0,6})/([1-9]\\d{0,6})");

    /** Returns the targets of a rolling restart, with each role marked with its step. */
    public static List<NodeTarget> numbered(List<NodeTarget> targets) {
        int steps = targets.size();
        return IntStream.range(0, steps)
                .mapToObj(i -> steps > 1
                                && MachineTargets.isUnresolved(targets.get(i))
                                && !Trigger.isRelative(targets.get(i))
                                && !NodeSet.isNumeric(targets.get(i))
                        ? NodeTarget.role(plainRole(targets.get(i)) + " " + (i + 1) + "/" + steps)
                        : targets.get(i))
                .toList();
    }

    /** Returns the text of a target without its step, if it has one. */
    public static String plainRole(NodeTarget target) {
        RestartTurn turn = of(target);
        return turn == null ? target.toString() : turn.role();
    }

    /** Returns the step that a target denotes, or null for an id or a plain role. */
    static @Nullable RestartTurn of(NodeTarget target) {
        String text = target.role();
        if (text == null || text.indexOf('/') < 0) {
            return null;
        }
        Matcher matcher = TEXT.matcher(text);
        if (!matcher.matches()) {
            return null;
        }
        int step = Integer.parseInt(matcher.group(2));
        int steps = Integer.parseInt(matcher.group(3));
        return step <= steps ? new RestartTurn(matcher.group(1), step, steps) : null;
    }
}
