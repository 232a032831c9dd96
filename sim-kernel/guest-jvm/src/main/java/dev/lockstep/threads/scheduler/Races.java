package dev.lockstep.threads.scheduler;

import java.util.Hashtable;
import java.util.Vector;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides at which race points a thread is preempted. A library passes many more of them than lock acquisitions, so the
 * probability decreases until the thread next waits: the number of switches is logarithmic in the number of points.
 * This also keeps threads that spin on a volatile field from switching at every iteration.
 */
public final class Races {
    /** The inverse of the probability grows by one after this many points. */
    private static final int POINTS_PER_STEP = 4;

    private static final Pattern THREAD_SAFE_NAMES =
            Pattern.compile("(" + Pattern.quote(CallSites.COPY_PREFIX) + ")?java\\.util\\."
                    + "(concurrent\\..*|Collections\\$(Synchronized.*|SetFromMap)|(Vector|Hashtable)\\$.*)");

    private static final ClassValue<Boolean> IS_THREAD_SAFE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return type == Vector.class
                    || type == Hashtable.class
                    || THREAD_SAFE_NAMES.matcher(type.getName()).matches()
                    || (type.getSuperclass() != null && get(type.getSuperclass()));
        }
    };

    private final Scheduler scheduler;
    private final Choices choices;
    private final int preemptOneIn;

    Races(Scheduler scheduler, Choices choices, int preemptOneIn) {
        this.scheduler = scheduler;
        this.choices = choices;
        this.preemptOneIn = preemptOneIn;
    }

    /** Possibly preempts the running thread. */
    public void point() {
        if (scheduler.hasReadyThreads()) {
            long oneIn = preemptOneIn + scheduler.running().racePoints++ / POINTS_PER_STEP;
            if (choices.forScheduler(scheduler.nowNanos()).nextLong(oneIn) == 0) {
                scheduler.preemptAtRace();
            }
        }
    }

    /** A race point if the collection or iterator is thread-safe. */
    public void beforeCollectionCall(@Nullable Object collection) {
        boolean isThreadSafe = collection != null && IS_THREAD_SAFE.get(collection.getClass());
        scheduler.running().calledThreadSafeCollection = isThreadSafe;
        if (isThreadSafe) {
            point();
        }
    }

    /** A race point if the collection that the running thread called last is thread-safe. */
    public void afterCollectionCall() {
        if (scheduler.running().calledThreadSafeCollection) {
            point();
        }
    }
}
