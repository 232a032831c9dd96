package dev.lockstep.kernel;

import dev.lockstep.check.CheckActivity;
import dev.lockstep.check.FailedCode;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.Audiences;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Those who watch the run, each told of the kinds of events that it wants. A violation that one of them throws gets its
 * place in the run here, and is kept: it ends the run whatever becomes of the exception on its way.
 */
final class Observers implements CheckActivity {

    private final long seed;
    private final Fingerprint fingerprint;
    private final Audiences audiences;
    private final List<Invariant> invariants;
    /** Those of the observers that belong to what is tested. What the others throw is no violation. */
    private final List<Observer> underTest;

    private final Breach breach;

    /** Whether {@link #lastProgressNanos} is needed, which costs a call for each event. */
    private final boolean watchesProgress;

    private long lastProgressNanos;
    private @Nullable Observer thrower;

    /** Where events wait for the deferrable observers, or null if all observers see them at once. */
    private @Nullable ObserverLog log;

    Observers(SimulationBuilder builder, Fingerprint fingerprint, Breach breach) {
        this.seed = builder.seed;
        this.fingerprint = fingerprint;
        this.breach = breach;
        this.audiences = new Audiences(builder.observers, builder.isDeferrable);
        this.invariants = List.copyOf(builder.invariants);
        this.underTest = List.copyOf(builder.underTest);
        this.watchesProgress = builder.watchdogNanos < Long.MAX_VALUE;
    }

    /** Appends events to this log instead of passing them to the deferrable observers; null ends that. */
    void deferTo(@Nullable ObserverLog later) {
        log = later;
    }

    void publish(long nowNanos, int node, ProtocolEvent event) {
        if (breach.isOpen()) {
            // a node that caught the violation goes on, and may try until nothing is thrown any more
            return;
        }
        if (watchesProgress && event.isProgress()) {
            lastProgressNanos = nowNanos;
        }
        Audiences.Audience interested = audiences.audienceOf(event);
        Observer[] audience = interested.all;
        if (log != null && interested.immediate.length < audience.length) {
            log.add(nowNanos, node, event);
            audience = interested.immediate;
        }
        int told = 0;
        try {
            while (told < audience.length) {
                audience[told].observe(nowNanos, node, event);
                told++;
            }
        } catch (Throwable thrown) {
            throw breach.end(located(audience[told], thrown, nowNanos, node));
        }
    }

    @Override
    public long deliveredTo(Invariant invariant) {
        return audiences.deliveredTo(invariant);
    }

    @Override
    public boolean hasThrown(Invariant invariant) {
        return invariant.equals(thrower);
    }

    /** What ends the run before its time, if anything does. */
    Breach breach() {
        return breach;
    }

    /** A violation with its place in the run; what a tool of those who test threw stays as it is. */
    private Throwable located(Observer observer, Throwable thrown, long nowNanos, int node) {
        if (thrower == null) {
            thrower = observer;
        }
        if (thrown instanceof InvariantViolation violation) {
            return at(violation, nowNanos, node);
        }
        boolean isUnderTest = observer instanceof Invariant || underTest.contains(observer);
        return isUnderTest && FailedCode.outOfMemory(thrown) == null
                ? at(FailedCode.ofObserver(observer, thrown), nowNanos, node)
                : thrown;
    }

    /** A violation with its place in the run. */
    InvariantViolation at(InvariantViolation violation, long nowNanos, int node) {
        return violation.at(seed, nowNanos, fingerprint.events(), node);
    }

    long lastProgressNanos() {
        return lastProgressNanos;
    }

    void finish(long nowNanos) {
        for (Invariant invariant : invariants) {
            try {
                invariant.finish(nowNanos);
            } catch (Throwable thrown) {
                throw breach.end(located(invariant, thrown, nowNanos, -1));
            }
        }
    }
}
