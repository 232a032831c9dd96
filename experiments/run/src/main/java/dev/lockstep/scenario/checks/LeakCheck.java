package dev.lockstep.scenario.checks;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.memory.FieldSize;
import dev.lockstep.memory.MemoryMetrics;
import dev.lockstep.memory.NodeSizes;
import dev.lockstep.memory.Trend;
import dev.lockstep.node.Node;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Storage;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.OperationKinds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code leaks} check: no field of a node grows without bound under steady load. Growth must last throughout a
 * longer repeat of the run.
 *
 * <p>Samples the size of the nodes' state in virtual time, and fails if a field grows throughout a longer repeat of the
 * run. A sample is taken at the first client event after it is due, so it adds no event to the run.
 */
public final class LeakCheck implements Invariant {

    public static final String NAME = "leaks";

    /** The time under load that decides the check, with a margin. */
    public static final Duration ENOUGH = Duration.ofMinutes(5);

    private static final int SAMPLES = 160;
    private static final int MAX_REPLICAS = 256;
    private static final int MAX_CLIENTS = 64;
    private static final int MAX_LEADERS = 8;
    private static final int MAX_KEYS = 1 << 20;

    /** A step test has no known end, so its samples have this interval. */
    private static final Duration STEPPED_INTERVAL = Duration.ofSeconds(5);

    /** While the references followed so far exceed this budget, only the samples that a verdict needs are taken. */
    private static final long FREE_WORK = 5_000_000;

    private static final long WORK_PER_EVENT = 16;

    /** The number of runs that have shared the static fields of a protocol. */
    private static final ClassValue<AtomicLong> RUNS = new ClassValue<>() {
        @Override
        protected AtomicLong computeValue(Class<?> type) {
            return new AtomicLong();
        }
    };

    private final Scenario scenario;
    private final Suspicions suspicions;
    private final Object protocol;
    private final Cluster cluster;
    private final IntSupplier leader;
    private final BooleanSupplier hasActiveFault;
    private final long fromNanos;
    private final long untilNanos;
    private final long intervalNanos;
    private final NodeSizes sizes = new NodeSizes();
    private final SortedSet<Integer> sampled = new TreeSet<>();
    private final SortedSet<Integer> tooLarge = new TreeSet<>();
    private final SortedMap<Integer, String> unread = new TreeMap<>();
    private final SortedMap<Integer, Lifetime> running = new TreeMap<>();
    private final List<Lifetime> lifetimes = new ArrayList<>();
    private final Lifetime shared = new Lifetime(Lifetime.SHARED, false);
    private final SortedMap<Integer, Long> lastBytes = new TreeMap<>();
    private final Set<String> keys = new HashSet<>();
    private @Nullable Simulation simulation;
    private @Nullable LeakVerdict verdict;
    private long dueNanos;
    private long lastSlot;
    private long samples;
    private long invoked;
    private long abandoned;
    private long ended;
    private long appends;
    private boolean isDecorated;
    private long faults;
    private long maxBytes;

    /**
     * Creates the check.
     *
     * @param protocol the instance that creates the nodes
     * @param leader returns the current leader, or a negative number
     */
    public LeakCheck(
            CheckedRun run, Object protocol, Duration loadEnd, IntSupplier leader, BooleanSupplier hasActiveFault) {
        this.scenario = run.scenario();
        this.cluster = run.cluster();
        this.suspicions = run.suspicions();
        this.protocol = protocol;
        this.leader = leader;
        this.hasActiveFault = hasActiveFault;
        boolean hasLoad = cluster.clients() > 0 && !scenario.workload().equals(OperationKinds.IDLE);
        this.fromNanos = hasLoad ? scenario.workload().start().toNanos() : 0;
        this.untilNanos = (hasLoad || run.isStepped() ? loadEnd : scenario.duration()).toNanos();
        this.intervalNanos =
                run.isStepped() ? STEPPED_INTERVAL.toNanos() : Math.max(1, (untilNanos - fromNanos) / SAMPLES);
        this.dueNanos = fromNanos;
        IntStream.range(0, cluster.replicas()).limit(MAX_REPLICAS).forEach(sampled::add);
        IntStream.range(cluster.replicas(), cluster.size()).limit(MAX_CLIENTS).forEach(sampled::add);
    }

    /** Records a run, with or without this check, because it may leave keys in static fields. */
    public static void countRun(Object protocol) {
        RUNS.get(protocol.getClass()).incrementAndGet();
    }

    public void watch(Simulation watched) {
        simulation = watched;
    }

    /** Records that a decorator has replaced a node. A repeat has no decorator, so it cannot clear this run. */
    public void nodeIsDecorated() {
        isDecorated = true;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ClientEvent.class, NodeLifecycle.Crashed.class, FaultEvent.Began.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof NodeLifecycle.Crashed) {
            running.remove(node);
            faults++;
            return;
        } else if (event instanceof FaultEvent.Began) {
            faults++;
            return;
        } else if (event instanceof ClientEvent.Invoked invocation) {
            invoked++;
            if (invocation.operation() instanceof KeyValueOperation write && !write.isReadOnly()) {
                appends += write instanceof KeyValueOperation.Append ? 1 : 0;
                if (keys.size() < MAX_KEYS) {
                    keys.add(write.key());
                }
            }
        } else {
            ended++;
            abandoned += event instanceof ClientEvent.Abandoned ? 1 : 0;
        }
        sampleIfDue(timeNanos);
    }

    /** Takes a sample if one is due. The run also calls this between events, for protocols without operations. */
    public void sampleIfDue(long nowNanos) {
        if (nowNanos < dueNanos || nowNanos > untilNanos) {
            return;
        }
        // regular samples of a sawtooth could form a slow ramp
        long slot = (nowNanos - fromNanos) / intervalNanos + 1;
        dueNanos = fromNanos + slot * intervalNanos + Draws.below(Mix.mix(slot, SAMPLES), intervalNanos);
        Simulation source = Objects.requireNonNull(simulation);
        long budget = FREE_WORK / SAMPLES * slot + WORK_PER_EVENT * source.events();
        if (sizes.work() <= budget || slot - lastSlot >= SAMPLES / (Trend.MIN_VALUES + 8)) {
            lastSlot = slot;
            sample(source, nowNanos);
        }
    }

    private void sample(Simulation source, long nowNanos) {
        samples++;
        int current = leader.getAsInt();
        if (current >= 0 && sampled.size() < MAX_REPLICAS + MAX_CLIENTS + MAX_LEADERS) {
            sampled.add(current);
        }
        boolean isDisturbed = hasActiveFault.getAsBoolean() || sampled.stream().anyMatch(id -> !source.isUp(id));
        // once the set is full, every write may have a new key
        long keyCount = keys.size() < MAX_KEYS ? keys.size() : invoked;
        Lifetime.Load load =
                new Lifetime.Load(invoked, abandoned, invoked - ended, keyCount, appends, faults, isDisturbed);
        for (int id : sampled) {
            Node node = source.node(id);
            if (node != null && !tooLarge.contains(id)) {
                sampleNode(source, id, node, load);
            }
        }
        Optional<FieldSize> statics = sizes.ofShared(protocol);
        statics.ifPresent(fields -> shared.add(nowNanos, fields, load, 0, 0, 0));
        noteUnread(Lifetime.SHARED, statics);
    }

    private void noteUnread(int node, Optional<FieldSize> fields) {
        if (fields.isEmpty()) {
            unread.put(
                    node,
                    String.format(
                            Locale.ROOT,
                            "it cannot be measured, or has more than %,d objects",
                            NodeSizes.MAX_REFERENCES));
        }
        fields.flatMap(FieldSize::unread).ifPresent(reason -> unread.putIfAbsent(node, reason));
    }

    private void sampleNode(Simulation source, int id, Node node, Lifetime.Load load) {
        Storage storage = source.hooks().storage(id);
        long earlierWork = sizes.work();
        Optional<FieldSize> fields = sizes.of(node, storage);
        noteUnread(id, fields);
        if (fields.isEmpty()) {
            tooLarge.add(id);
            return;
        }
        if (!running.containsKey(id)) {
            running.put(id, new Lifetime(id, NodeSizes.hasThreads(node)));
            lifetimes.add(running.get(id));
        }
        Objects.requireNonNull(running.get(id))
                .add(
                        source.nowNanos(),
                        fields.get(),
                        load,
                        storage.endPosition() - storage.firstPosition(),
                        source.hooks().storedBytes(id),
                        sizes.work() - earlierWork);
        if (!cluster.isClient(id)) {
            lastBytes.put(id, fields.get().totalBytes());
            maxBytes = Math.max(maxBytes, fields.get().totalBytes());
        }
    }

    @Override
    public void finish(long endNanos) {
        IntStream.range(0, cluster.size())
                .filter(id -> !sampled.contains(id))
                .findFirst()
                .ifPresent(id -> unread.put(
                        id,
                        "only " + sampled.size() + " of " + cluster.size()
                                + " nodes were sampled; use a smaller cluster"));
        for (int id : sampled) {
            if (!tooLarge.contains(id) && lifetimes.stream().noneMatch(life -> life.node() == id)) {
                lifetimes.add(new Lifetime(id, false)); // it was down at every sample
            }
        }
        // the second half of a repeat has keys that the run before it did not have
        if (!suspicions.isRepeat() && RUNS.get(protocol.getClass()).get() > 1) {
            shared.sizes()
                    .prefilledField()
                    .ifPresent(field -> unread.putIfAbsent(
                            Lifetime.SHARED,
                            field + " may hold the keys of an earlier run; clear it, or use a new JVM"));
        }
        verdict = new LeakVerdict(scenario, suspicions, lifetimes, shared, unread);
        verdict.conclude();
        if (isDecorated) {
            verdict.keepSuspicions();
        }
    }

    @Override
    public List<Undecided> undecided() {
        return verdict == null ? List.of() : verdict.undecided();
    }

    @Override
    public Examined examined() {
        return new Examined(samples, "samples", verdict == null ? "" : verdict.caveat());
    }

    public void report(Map<String, Number> metrics) {
        if (lastBytes.isEmpty()) {
            return;
        }
        boolean isPartial = !unread.subMap(0, cluster.replicas()).isEmpty();
        metrics.put(MemoryMetrics.MAX, LowerBound.when(isPartial, maxBytes));
        metrics.put(
                MemoryMetrics.MEAN,
                LowerBound.when(
                        isPartial,
                        lastBytes.values().stream().mapToLong(Long::longValue).sum() / lastBytes.size()));
        lifetimes.stream()
                .filter(life -> !cluster.isClient(life.node()) && life.sizes().samples() >= Trend.MIN_VALUES)
                .mapToDouble(life -> life.sizes().total().growthPerMinute())
                .max()
                .ifPresent(growth -> metrics.put(MemoryMetrics.GROWTH, LowerBound.when(isPartial, growth)));
    }
}
