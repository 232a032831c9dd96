package dev.lockstep.scenario;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.lockstep.data.Default;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.Quantities;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.protocol.KeyedDraw;
import java.time.Duration;

/**
 * An administrative action and the time at which it is requested. The group's client with the lowest id that is up at
 * that time submits it.
 *
 * @param at the time since the start of the run
 * @param action one of the protocol's actions. Node ids in it are relative to the group
 * @param group the group that executes the action
 */
public record ScheduledAction(
        Duration at,
        AdministrativeAction action,

        @Default("0") @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        int group) {

    /** Creates an action for the first or only group. */
    public ScheduledAction(Duration at, AdministrativeAction action) {
        this(at, action, 0);
    }

    /**
     * Validates the time and the group.
     *
     * @throws IllegalArgumentException if either is negative
     */
    @Internal
    public ScheduledAction {
        Quantities.requireNotNegative("at", at);
        if (group < 0) {
            throw new IllegalArgumentException("group=" + group + " must be at least 0");
        }
    }

    /** Returns an action for a random group. */
    @Internal
    public static ScheduledAction inRandomGroup(Duration at, AdministrativeAction action, int groups, KeyedDraw draw) {
        return new ScheduledAction(at, action, groups == 1 ? 0 : (int) draw.below("group", groups));
    }

    /** Returns the action, its group and its time as they are printed. */
    @Internal
    public String text() {
        return action + (group == 0 ? "" : " in group " + group) + " at " + DurationText.format(at);
    }

    /** Returns the same action at another time. */
    @Internal
    public ScheduledAction movedTo(Duration time) {
        return new ScheduledAction(time, action, group);
    }
}
