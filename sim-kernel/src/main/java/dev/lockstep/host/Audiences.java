package dev.lockstep.host;

import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Which of the observers of a run want the events of each class. For one thread. */
@Internal
public final class Audiences {
    private final List<Observer> observers;
    private final List<Audience> all = new ArrayList<>();
    private final ClassTable<Audience> byClass = new ClassTable<>(this::interestedIn);

    /** A cast to a class is one comparison, one to an array of an interface is a search. */
    private static final class Audience {
        private final Class<?> kind;
        private final Observer[] members;
        private long events;

        Audience(Class<?> kind, Observer[] members) {
            this.kind = kind;
            this.members = members;
        }
    }

    /** Those among these observers. */
    public Audiences(List<Observer> observers) {
        this.observers = List.copyOf(observers);
    }

    /** Counts an event and returns its observers, in order. The array must not be modified. */
    public Observer[] of(ProtocolEvent event) {
        Audience audience = byClass.get(event.getClass());
        audience.events++;
        return audience.members;
    }

    /**
     * The number of events delivered to an observer. Lifecycle events occur in every run, so they count only if the observer
     * wants nothing else.
     */
    public long deliveredTo(Observer observer) {
        boolean wantsOnlyLifecycle = observer.interests().stream().allMatch(NodeLifecycle.class::isAssignableFrom);
        long events = 0;
        for (Audience audience : all) {
            if ((wantsOnlyLifecycle || !NodeLifecycle.class.isAssignableFrom(audience.kind))
                    && Arrays.asList(audience.members).contains(observer)) {
                events += audience.events;
            }
        }
        return events;
    }

    private Audience interestedIn(Class<?> kind) {
        List<Observer> interested = new ArrayList<>();
        for (Observer observer : observers) {
            for (Class<?> wanted : observer.interests()) {
                if (wanted.isAssignableFrom(kind)) {
                    interested.add(observer);
                    break;
                }
            }
        }
        Audience audience = new Audience(kind, interested.toArray(new Observer[0]));
        all.add(audience);
        return audience;
    }
}
