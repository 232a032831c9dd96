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
 * Counts the suspicious calls that third-party classes make during a run, and records the event and node of each. Calls
 * from other threads are attributed to the event in progress.
 */
public final class Probes {

    private static final int LATEST = 1 << 16;

    private final long clockShiftSeconds;
    private final IterationOrders orders = new IterationOrders();
    private final SuspiciousCalls suspicious = new SuspiciousCalls();
    private final List<CallLocation> places = new ArrayList<>();
    private final Map<CallLocation, Counter> counters = new LinkedHashMap<>();
    /** A ring buffer of the most recent calls: the event and the call site of each. */
    private final long[] latestEvents = new long[LATEST];

    private final @Nullable CallLocation[] latestPlaces = new CallLocation[LATEST];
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
     * Creates probes with no counts.
     *
     * @param clockShiftSeconds how far to shift the clocks that instrumented classes read
     */
    public Probes(long clockShiftSeconds) {
        this.clockShiftSeconds = clockShiftSeconds;
    }

    /**
     * Instruments a class to count its suspicious calls. A class compiled for Java 6 or earlier is returned unchanged,
     * because it cannot use {@code invokedynamic}.
     *
     * @param type the bytes of the class file
     */
    public byte[] instrument(byte[] type) {
        return CallScanner.probed(type, suspicious, this::add, clockShiftSeconds);
    }

    private synchronized int add(CallLocation place) {
        places.add(place);
        return places.size() - 1;
    }

    /** Clears the counts for a new run. */
    public synchronized void begin() {
        counters.clear();
        calls = 0;
        at(0, -1);
    }

    /** Attributes subsequent calls to the given event and node. */
    public void at(long event, int node) {
        this.event = event;
        this.node = node;
    }

    /**
     * Returns the executed call sites in order of their first call.
     *
     * @param until an event number; sites first called after it are omitted
     * @param cause an event number; sites called during it are flagged
     * @param causeNode the node that handled {@code cause}
     */
    public synchronized List<ExecutedCall> executed(long until, long cause, int causeNode) {
        List<CallLocation> inCause = new ArrayList<>();
        for (long i = Math.max(0, calls - LATEST); i < calls; i++) {
            CallLocation place = latestPlaces[(int) (i % LATEST)];
            if (latestEvents[(int) (i % LATEST)] == cause && cause > 0 && place != null) {
                inCause.add(place);
            }
        }
        List<ExecutedCall> executed = new ArrayList<>();
        counters.forEach((place, counter) -> {
            if (counter.firstEvent <= until) {
                boolean isByNode = causeNode >= 0 && counter.nodes.get(causeNode);
                executed.add(new ExecutedCall(place, counter.times, inCause.contains(place), isByNode));
            }
        });
        return executed;
    }

    /**
     * An executed call site.
     *
     * @param times the number of calls
     * @param isInCause whether it was called during the flagged event
     * @param isByNode whether that event's node ever called it
     */
    public record ExecutedCall(CallLocation place, long times, boolean isInCause, boolean isByNode) {}

    /**
     * The bootstrap method that links a probe to the {@code Probes} of its class loader. Only instrumented classes call
     * this.
     */
    public static CallSite link(MethodHandles.Lookup caller, String kind, MethodType type, int place)
            throws ReflectiveOperationException {
        if (!(caller.lookupClass().getClassLoader() instanceof Probed loader)) {
            throw new IllegalStateException(caller.lookupClass() + " was moved to another class loader");
        }
        MethodHandle counts =
                MethodHandles.lookup().findVirtual(Probes.class, kind, type.insertParameterTypes(0, int.class));
        return new ConstantCallSite(MethodHandles.insertArguments(counts, 0, loader.probes(), place));
    }

    /** Counts a call unconditionally. */
    void called(int place) {
        count(place(place));
    }

    /** Counts a {@code hashCode} call if the receiver uses an identity hash code. */
    void hashed(int place, @Nullable Object object) {
        if (object != null && orders.hasIdentityHash(object)) {
            count(place(place));
        }
    }

    /** Counts a {@code start} call if the receiver is a thread. */
    void started(int place, @Nullable Object object) {
        if (object instanceof Thread) {
            count(place(place));
        }
    }

    /** Counts an iteration if the order of the collection or map can differ between JVMs. */
    void ordered(int place, @Nullable Object collection) {
        IterationOrders.Instability instability = collection == null ? null : orders.instability(collection);
        if (instability != null) {
            CallLocation known = place(place);
            count(new CallLocation(
                    instability.leak(),
                    known.className(),
                    known.method(),
                    known.line(),
                    "order of a " + instability.collection()));
        }
    }

    /** Like {@link #ordered}, for a call that has one argument above the collection on the stack. */
    void orderedFor(int place, @Nullable Object collection, @Nullable Object unused) {
        ordered(place, collection);
    }

    private synchronized CallLocation place(int number) {
        return places.get(number);
    }

    private synchronized void count(CallLocation place) {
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
