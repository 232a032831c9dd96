package dev.lockstep.realtime;

import dev.lockstep.check.FailedCode;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.Audiences;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Those who are told of events, and the record. The time that they are told never goes back. */
final class ObserverNotifier {

    private final Audiences audiences;
    private final @Nullable EventRecord kept;
    /** Those of the observers that belong to what is tested. */
    private final List<Observer> underTest;

    private long lastNanos;
    private @Nullable RuntimeException violation;

    ObserverNotifier(List<Observer> observers, List<Observer> underTest, @Nullable EventRecord kept) {
        this.underTest = underTest;
        this.audiences = new Audiences(observers);
        this.kept = kept;
    }

    /** The time that is told for something that happened at the given time. */
    long timeFor(long timeNanos) {
        return Math.max(lastNanos, timeNanos);
    }

    /** Tells of an event. */
    void tell(long timeNanos, int node, ProtocolEvent event) {
        long toldNanos = timeFor(timeNanos);
        lastNanos = toldNanos;
        if (kept != null) {
            kept.add(toldNanos, node, event);
        }
        for (Observer observer : audiences.of(event)) {
            try {
                observer.observe(toldNanos, node, event);
            } catch (InvariantViolation thrown) {
                throw keep(thrown);
            } catch (Throwable thrown) {
                if (underTest.contains(observer)) {
                    throw keep(FailedCode.ofObserver(observer, thrown));
                }
                throw thrown;
            }
        }
    }

    /** Throws the first violation if there was one: an action that led to it may have caught it. */
    void surface() {
        if (violation != null) {
            throw violation;
        }
    }

    private RuntimeException keep(InvariantViolation thrown) {
        if (violation == null) {
            violation = thrown;
        }
        return violation;
    }
}
