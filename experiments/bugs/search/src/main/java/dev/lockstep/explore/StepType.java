package dev.lockstep.explore;

import dev.lockstep.host.TriggerPoint;
import java.util.Comparator;

/** A type of step on which a trigger can fire, such as the emission of one type of event or the expiry of one timer. */
public record StepType(TriggerPoint point, String name, boolean isApplicationEvent) {

    public static final Comparator<StepType> ORDER =
            Comparator.comparing(StepType::point).thenComparing(StepType::name);

    public StepType(TriggerPoint point, String name) {
        this(point, name, false);
    }
}
