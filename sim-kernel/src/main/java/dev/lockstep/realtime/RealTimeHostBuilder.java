package dev.lockstep.realtime;

import dev.lockstep.host.Network;
import dev.lockstep.host.NodeFailures;
import dev.lockstep.host.Observer;
import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Describes a run in real time; {@link RealTimeHost#builder()} begins. */
public final class RealTimeHostBuilder {

    long seed;
    Network network = transmission -> transmission.deliver(transmission.sentNanos());
    final List<Observer> observers = new ArrayList<>();
    final List<Observer> underTest = new ArrayList<>();
    Threads threads = Threads.perReplica();
    Transport transport = Transport.memory();
    int networkThreads;
    int inboxLimit = Integer.MAX_VALUE;
    FullInbox whenFull = FullInbox.DROP_NEWEST;
    boolean deliversDirectly;
    IntFunction<TurnProbe> probes = node -> TurnProbe.NONE;
    LongSupplier operations = () -> 0;

    @Nullable
    StackSamples stacks;

    @Nullable
    Consumer<ResourceSample> sampleListener;

    @Nullable
    Disks disks;

    @Nullable
    NodeFailures nodeFailures;

    long restartAfterNanos = Long.MAX_VALUE;
    boolean keepsRecord;

    @Nullable
    Observer recordObserver;

    @Nullable
    Predicate<Object> isWorkloadData;

    boolean watchesGarbage;
    long measureFromNanos;

    RealTimeHostBuilder() {}

    /** The seed of every random draw; 0 if not set. It decides the draws of a run, but not when what happens. */
    public RealTimeHostBuilder seed(long seed) {
        this.seed = seed;
        return this;
    }

    /** What carries messages; if not set, they arrive at once. It is asked by one thread at a time. */
    public RealTimeHostBuilder network(Network network) {
        this.network = network;
        return this;
    }

    /** Adds somebody who is told of all events, on the thread that runs the host. Told in the order added. */
    public RealTimeHostBuilder observer(Observer observer) {
        observers.add(observer);
        return this;
    }

    /**
     * Adds somebody who is told of all events and belongs to what is tested, such as a measure of a protocol: if it throws,
     * that is a violation, and comes out of {@link RealTimeHost#run} as one.
     */
    @Internal
    public RealTimeHostBuilder observerUnderTest(Observer observer) {
        underTest.add(observer);
        return observer(observer);
    }

    /**
     * What it means when the code of a node throws. If not set, the run ends with an {@link IllegalStateException} that has
     * what was thrown as its cause.
     */
    public RealTimeHostBuilder nodeFailures(NodeFailures failures) {
        nodeFailures = failures;
        return this;
    }

    /**
     * Starts nodes again that crashed because their code threw, after this time; if not set, they stay down.
     *
     * @throws IllegalArgumentException if it is not positive
     */
    public RealTimeHostBuilder restartFailedAfter(Duration delay) {
        if (delay.isNegative() || delay.isZero()) {
            throw new IllegalArgumentException("restartFailedAfter=" + delay + " must be positive");
        }
        restartAfterNanos = delay.toNanos();
        return this;
    }

    /** What brings messages from node to node; in memory if not set. It is opened and closed by the run. */
    public RealTimeHostBuilder transport(Transport transport) {
        this.transport = transport;
        return this;
    }

    /**
     * Looks at what the run uses once a second, for {@link RealTimeHost#samples()}; not if not set.
     *
     * @param listener is told of each sample as it is taken, on a thread of its own
     */
    public RealTimeHostBuilder sample(Consumer<ResourceSample> listener) {
        sampleListener = listener;
        return this;
    }

    /**
     * The disks of replicas; if not set, storage is in memory and takes as long as its model says. They are closed by the run, and what
     * is on them from earlier ones is there when nodes begin.
     */
    public RealTimeHostBuilder disks(Disks disks) {
        this.disks = disks;
        return this;
    }

    /**
     * How much mail may lie at a node; messages of other nodes that come then are lost, and counted as
     * {@link dev.lockstep.host.DropReason#QUEUE_FULL}. There is no limit if not set.
     *
     * @throws IllegalArgumentException if it is not positive
     */
    public RealTimeHostBuilder inboxLimit(int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("inboxLimit=" + limit + " must be at least 1");
        }
        inboxLimit = limit;
        return this;
    }

    /**
     * How many threads bring messages to nodes, and tell them when timers have expired. None if not set: then the thread that runs
     * the host does it, in one order with all else. So what an observer or an action does takes effect before anything that is due
     * later; but all messages wait while observers are told.
     *
     * @throws IllegalArgumentException if the number is negative
     */
    public RealTimeHostBuilder networkThreads(int threads) {
        if (threads < 0) {
            throw new IllegalArgumentException("networkThreads=" + threads + " must not be negative");
        }
        networkThreads = threads;
        return this;
    }

    /** Which message is lost at an inbox that is full; the one that comes if not set. */
    public RealTimeHostBuilder whenInboxIsFull(FullInbox policy) {
        whenFull = policy;
        return this;
    }

    /**
     * Lets messages go straight to the thread of their receiver, which waits for their time and for its timers itself; only a pool of
     * several threads still needs {@link #networkThreads}. Observers are told what replicas did up to 2 ms later, in the same order and
     * with the same times. Both save most of the wake-ups of threads, which cost more than callbacks do.
     */
    public RealTimeHostBuilder deliverDirectly() {
        deliversDirectly = true;
        return this;
    }

    /** Who tells, on any thread, how many operations have succeeded: for what samples say per operation. */
    @Internal
    public RealTimeHostBuilder operations(LongSupplier succeeded) {
        operations = succeeded;
        return this;
    }

    /** Who is told what each node does, and {@link TurnProbe#CONDUCTOR}; asked once for each. */
    @Internal
    public RealTimeHostBuilder probes(IntFunction<TurnProbe> ofNode) {
        probes = ofNode;
        return this;
    }

    /** Where the flight recorder's samples of stacks go, if garbage is watched; null if none are taken. */
    @Internal
    public RealTimeHostBuilder stacks(@Nullable StackSamples samples) {
        stacks = samples;
        return this;
    }

    /** Which threads run the replicas; one for each if not set. */
    public RealTimeHostBuilder threads(Threads threads) {
        this.threads = threads;
        return this;
    }

    /** Whether all events are kept, for {@link RealTimeHost#record()}; they are not if not set. */
    public RealTimeHostBuilder keepRecord(boolean keep) {
        keepsRecord = keep;
        return this;
    }

    /**
     * Streams all events to an observer on a separate thread instead of retaining them. It lags behind the run, and has seen
     * every event when {@link RealTimeHost#run} returns. {@link RealTimeHost#record()} then only counts events.
     */
    @Internal
    public RealTimeHostBuilder streamRecordTo(Observer observer) {
        recordObserver = observer;
        return this;
    }

    /**
     * Whether each garbage collection is followed by JFR event streaming, which takes a second to start when the JVM has
     * not used it before; it is not if not set, and the figures are those of the platform beans.
     */
    public RealTimeHostBuilder watchGarbage(boolean watch) {
        watchesGarbage = watch;
        return this;
    }

    /**
     * Leaves out of resources, lateness and work what comes before this time of the run, such as the time in which the JVM
     * warms up; all is measured if not set.
     *
     * @throws IllegalArgumentException if it is negative
     */
    public RealTimeHostBuilder measureFrom(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("measureFrom=" + time + " must not be negative");
        }
        measureFromNanos = time.toNanos();
        return this;
    }

    /**
     * Adds the live heap to some {@linkplain #sample samples} of a run that is long enough to show a leak. The run is suspended for
     * each of these probes, and their cost is left out of its measurements.
     *
     * @param isData recognizes the objects in nodes that hold the workload's data, whose growth is no leak
     */
    @Internal
    public RealTimeHostBuilder probeHeap(Predicate<Object> isData) {
        isWorkloadData = isData;
        return this;
    }

    /** Builds the host, without nodes. It has no threads before it is run. */
    public RealTimeHost build() {
        return new RealTimeHost(this);
    }
}
