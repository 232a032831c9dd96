package dev.lockstep.probe;

import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the suspicious calls of foreign classes in a run, and says in which event and at which node each was made. Calls of other
 * threads are counted with the event that runs meanwhile.
 */
public final class Probes {

    private static final int LATEST = 1 << 16;

    private final long clockShiftSeconds;
    private final Orders orders = new Orders();
    private final SuspiciousCalls suspicious = new SuspiciousCalls();
    private final List<Place> places = new ArrayList<>();
    private final Map<Place, Counter> counters = new LinkedHashMap<>();
    /** The latest calls: in which event, and which. */
    private final long[] latestEvents = new long[LATEST];

    private final @Nullable Place[] latestPlaces = new Place[LATEST];
    private long calls;
    private long event;
    private int node = -1;

    private static final class Counter {
        private final long firstEvent;
        private long times;
        private final BitSet nodes = new BitSet();

        Counter(long firstEvent) {
            this.firstEvent = firstEvent;
        }
    }

    /**
     * Probes that have counted nothing.
     *
     * @param clockShiftSeconds how far the clocks that the classes read are put forward
     */
    public Probes(long clockShiftSeconds) {
        this.clockShiftSeconds = clockShiftSeconds;
    }

    /**
     * A class whose suspicious calls count themselves. One that was compiled for Java 6 or older stays as it is: it cannot.
     *
     * @param type the bytes of its class file
     */
    public byte[] into(byte[] type) {
        return Suspects.probed(type, suspicious, this::add, clockShiftSeconds);
    }

    private synchronized int add(Place place) {
        places.add(place);
        return places.size() - 1;
    }

    /** Forgets what was counted: another run begins. */
    public synchronized void begin() {
        counters.clear();
        calls = 0;
        at(0, -1);
    }

    /** What happens from now on belongs to this event. */
    public void at(long event, int node) {
        this.event = event;
        this.node = node;
    }

    /**
     * All calls that were made, in the order in which that first happened.
     *
     * @param until number of an event: what was first called after it is left out
     * @param cause number of an event: those made in it are said to be of the event
     * @param causeNode the node of that event
     */
    public synchronized List<Made> made(long until, long cause, int causeNode) {
        List<Place> inCause = new ArrayList<>();
        for (long i = Math.max(0, calls - LATEST); i < calls; i++) {
            Place place = latestPlaces[(int) (i % LATEST)];
            if (latestEvents[(int) (i % LATEST)] == cause && cause > 0 && place != null) {
                inCause.add(place);
            }
        }
        List<Made> made = new ArrayList<>();
        counters.forEach((place, counter) -> {
            if (counter.firstEvent <= until) {
                boolean isByNode = causeNode >= 0 && counter.nodes.get(causeNode);
                made.add(new Made(place, counter.times, inCause.contains(place), isByNode));
            }
        });
        return made;
    }

    /**
     * A call that was made.
     *
     * @param times how often
     * @param isInCause whether the event made it that was asked for
     * @param isByNode whether the node of that event ever made it
     */
    public record Made(Place place, long times, boolean isInCause, boolean isByNode) {}

    /** Links a suspicious call of a class to the probes of its loader. Only classes that were changed call this. */
    public static CallSite link(MethodHandles.Lookup caller, String kind, MethodType type, int place)
            throws ReflectiveOperationException {
        if (!(caller.lookupClass().getClassLoader() instanceof Probed loader)) {
            throw new IllegalStateException(caller.lookupClass() + " was moved to another class loader");
        }
        MethodHandle counts =
                MethodHandles.lookup().findVirtual(Probes.class, kind, type.insertParameterTypes(0, int.class));
        return new ConstantCallSite(MethodHandles.insertArguments(counts, 0, loader.probes(), place));
    }

    /** The call at a place is made. */
    void called(int place) {
        count(place(place));
    }

    /** A hash code is asked for: suspicious if it is not the object's own. */
    void hashed(int place, @Nullable Object object) {
        if (object != null && orders.hasIdentityHash(object)) {
            count(place(place));
        }
    }

    /** Something is started: suspicious if it is a thread. */
    void started(int place, @Nullable Object object) {
        if (object instanceof Thread) {
            count(place(place));
        }
    }

    /** A collection or map is gone through: suspicious if another JVM has another order. */
    void ordered(int place, @Nullable Object collection) {
        Orders.Doubt doubt = collection == null ? null : orders.doubt(collection);
        if (doubt != null) {
            Place known = place(place);
            count(new Place(
                    doubt.leak(), known.className(), known.method(), known.line(), "order of a " + doubt.collection()));
        }
    }

    /** The same, if an argument lies above it on the stack. */
    void orderedFor(int place, @Nullable Object collection, @Nullable Object unused) {
        ordered(place, collection);
    }

    private synchronized Place place(int number) {
        return places.get(number);
    }

    private synchronized void count(Place place) {
        Counter counter = counters.computeIfAbsent(place, first -> new Counter(event));
        counter.times++;
        if (node >= 0) {
            counter.nodes.set(node);
        }
        latestEvents[(int) (calls % LATEST)] = event;
        latestPlaces[(int) (calls % LATEST)] = place;
        calls++;
    }
}
