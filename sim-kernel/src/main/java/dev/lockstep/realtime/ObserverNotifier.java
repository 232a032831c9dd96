package dev.lockstep.realtime;

import dev.lockstep.check.FailedCode;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.Audiences;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Delivers events to the observers and to the event record, with non-decreasing timestamps. */
final class ObserverNotifier {

    private Audiences audiences;
    private final @Nullable EventRecord record;
    /** The observers that are part of the code under test. */
    private final List<Observer> underTest;

    private long lastNanos;
    private @Nullable Observer recorder;
    private @Nullable RuntimeException violation;

    ObserverNotifier(List<Observer> observers, List<Observer> underTest, @Nullable EventRecord record) {
        this.underTest = underTest;
        this.audiences = new Audiences(observers);
        this.record = record;
    }

    /** Returns the timestamp to report for an event that occurred at the given time. */
    long timeFor(long timeNanos) {
        return Math.max(lastNanos, timeNanos);
    }

    /** Delivers all further events to these observers alone, and to the event record. */
    void replace(List<Observer> remaining) {
        audiences = new Audiences(remaining);
        recorder = null;
    }

    void recordTo(Observer target) {
        recorder = target;
    }

    /** Records an event and delivers it to the interested observers. */
    void publish(long timeNanos, int node, ProtocolEvent event) {
        long reportedNanos = timeFor(timeNanos);
        lastNanos = reportedNanos;
        if (record != null) {
            record.add(reportedNanos, node, event);
        }
        if (recorder != null) {
            recorder.observe(reportedNanos, node, event);
        }
        for (Observer observer : audiences.of(event)) {
            try {
                observer.observe(reportedNanos, node, event);
            } catch (InvariantViolation thrown) {
                throw firstViolation(thrown);
            } catch (Throwable thrown) {
                if (underTest.contains(observer)) {
                    throw firstViolation(FailedCode.ofObserver(observer, thrown));
                }
                throw thrown;
            }
        }
    }

    /** Rethrows the first violation, if any, because the action that triggered it may have swallowed it. */
    void rethrowViolation() {
        if (violation != null) {
            throw violation;
        }
    }

    private RuntimeException firstViolation(InvariantViolation thrown) {
        if (violation == null) {
            violation = thrown;
        }
        return violation;
    }
}
