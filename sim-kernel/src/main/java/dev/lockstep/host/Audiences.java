package dev.lockstep.host;

import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import java.util.ArrayList;
import java.util.List;

/** Which of the observers of a run want the events of each class. For one thread. */
@Internal
public final class Audiences {
    private final List<Observer> observers;
    private final ClassTable<Audience> byClass = new ClassTable<>(this::interestedIn);

    /** A cast to a class is one comparison, one to an array of an interface is a search. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Audience(Observer[] members) {}

    /** Those among these observers. */
    public Audiences(List<Observer> observers) {
        this.observers = List.copyOf(observers);
    }

    /** Who is told of an event, in their order. Not to be changed. */
    public Observer[] of(ProtocolEvent event) {
        return byClass.get(event.getClass()).members;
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
        return new Audience(interested.toArray(new Observer[0]));
    }
}
