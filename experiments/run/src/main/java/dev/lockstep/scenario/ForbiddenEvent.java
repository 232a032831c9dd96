package dev.lockstep.scenario;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.data.Suggestions;
import dev.lockstep.hosting.ApplicationEvent;
import dev.lockstep.node.ProtocolEvent;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * An invariant that an event never occurs. It passes only if the source of that event has emitted others, because
 * otherwise it may be watching the wrong protocol, or an application that never started.
 */
public abstract class ForbiddenEvent implements Invariant {

    private final String name;
    private final Class<? extends ProtocolEvent> type;
    private final @Nullable String eventName;
    private final Set<String> otherNames = new TreeSet<>();
    private long otherEvents;

    /**
     * Forbids a type of event. To pass, the run needs another event from the package of that type.
     *
     * @param name the name of the check
     */
    protected ForbiddenEvent(String name, Class<? extends ProtocolEvent> type) {
        this.name = name;
        this.type = type;
        this.eventName = null;
    }

    /**
     * Forbids an application's event. To pass, the run needs another event of the application, and none with nearly the
     * same name, unless that is among the {@link #requiredEvents}.
     *
     * @param name the name of the check
     */
    protected ForbiddenEvent(String name, String eventName) {
        this.name = name;
        this.type = ApplicationEvent.class;
        this.eventName = eventName;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final void observe(long timeNanos, int node, ProtocolEvent event) {
        if (eventName != null
                && event instanceof ApplicationEvent named
                && !named.name().equals(eventName)) {
            otherNames.add(named.name());
            otherEvents++;
        } else if (type.isInstance(event)) {
            throw violation("node " + node + " emitted " + event)
                    .rule("forbidden-event")
                    .nodes(node);
        } else if (eventName == null && event.getClass().getPackageName().equals(type.getPackageName())) {
            otherEvents++;
        }
    }

    @Override
    public final Examined examined() {
        for (String other : otherNames) {
            if (eventName != null
                    && Suggestions.isMisspelling(eventName, other)
                    && !requiredEvents().contains(other)) {
                return Examined.nothing("it forbids " + eventName + "; did you mean " + other
                        + "? If not, list that in requiredEvents()");
            }
        }
        if (otherEvents > 0) {
            return Examined.of(otherEvents, "events");
        }
        return Examined.nothing(
                eventName == null
                        ? "there was no event from the package of " + type.getName()
                        : "the application emitted no events");
    }
}
