package dev.lockstep.explore.guided;

import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.explore.BranchPoint;
import dev.lockstep.explore.StepType;
import dev.lockstep.explore.Steps;
import dev.lockstep.explore.generate.FaultPhase;
import dev.lockstep.explore.generate.TimeoutScale;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.Observer;
import dev.lockstep.host.TriggerListener;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.hosting.ApplicationEvent;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.node.ContentHash;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.faults.AllowedFaults;
import dev.lockstep.scenario.syntax.ProtocolTypes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the steps that replicas take in the fault-injection phase of one run, and samples one {@link BranchPoint} per
 * context. A context consists of the type of a step, the type of the replica's previous step, and the replica's
 * situation. Contexts measure coverage without instrumentation, and rare ones mark the protocol's transient states.
 */
public final class StepRecorder implements TriggerListener {

    // the bits of a situation
    private static final int UNSYNCED = 1;
    private static final int JUST_RESTARTED = 2;
    private static final int ISOLATED = 4;
    private static final int SITUATIONS = 8;

    private final long untilNanos;
    private final long timeoutNanos;
    private final ProtocolTypes types;
    private final Map<TriggerPoint, Map<String, Counter>> counters = new EnumMap<>(TriggerPoint.class);
    private final List<Counter> all = new ArrayList<>();
    private final List<Sample> samples = new ArrayList<>();
    private final Replica[] replicas;
    private final BitSet background = new BitSet();
    private final Map<String, BranchPoint> assertions = new LinkedHashMap<>();

    /** The replica that took the latest step, or -1 if that step was not recorded. */
    private int activeNode = -1;

    private long activeNanos;

    /** The samples of each kind of log line, if nothing else shows the state of a replica; otherwise null. */
    private final @Nullable Map<Long, Sample> logSamples;

    /**
     * The count of one type of step, and samples of the steps that followed it, indexed by their type and situation.
     */
    private static final class Counter {
        private final StepType type;
        private final int number;
        private final long hash;
        private int count;
        private @Nullable Sample[] followers = {};

        Counter(StepType type, int number) {
            this.type = type;
            this.number = number;
            this.hash = Mix.mix(type.point().ordinal(), ContentHash.hash(type.name()));
        }
    }

    /** A reservoir sample of size one. */
    private static final class Sample {
        private final long context;
        private int count;
        private int node;
        private int peer;
        private long timeNanos;

        Sample(long context) {
            this.context = context;
        }

        void offer(int atNode, int withPeer, long atNanos) {
            if (Draws.below(Mix.mix(atNanos, count), ++count) == 0) {
                node = atNode;
                peer = withPeer;
                timeNanos = atNanos;
            }
        }
    }

    private final class Replica {
        private Counter previous;
        private boolean hasUnsyncedWrites;
        private long justRestartedUntilNanos;
        private long lastReceiveNanos;

        Replica(Counter previous) {
            this.previous = previous;
        }

        /** Returns the replica's situation before a step, and updates it with that step. */
        int situationBefore(TriggerPoint point, Object subject, int peer, long timeNanos) {
            int situation = (hasUnsyncedWrites ? UNSYNCED : 0)
                    | (timeNanos < justRestartedUntilNanos ? JUST_RESTARTED : 0)
                    | (timeNanos - lastReceiveNanos > timeoutNanos ? ISOLATED : 0);
            if (point == TriggerPoint.WRITE || point == TriggerPoint.SYNC) {
                hasUnsyncedWrites = point == TriggerPoint.WRITE;
            } else if (point == TriggerPoint.RECEIVE && peer >= 0 && peer < replicas.length) {
                lastReceiveNanos = timeNanos;
            } else if (subject instanceof NodeLifecycle.Started && timeNanos > 0) {
                justRestartedUntilNanos = timeNanos + timeoutNanos;
            }
            return situation;
        }
    }

    public StepRecorder(Scenario scenario) {
        this.untilNanos =
                FaultPhase.end(scenario.faults()).orElse(Duration.ZERO).toNanos();
        this.timeoutNanos = TimeoutScale.of(scenario.deployment()).shortest().toNanos();
        this.types = ProtocolTypes.of(scenario.protocol());
        this.logSamples = scenario.deployment().capabilities().isStateVisible() ? null : new HashMap<>();
        this.replicas = new Replica[scenario.nodes()];
        Counter none = new Counter(new StepType(TriggerPoint.EMIT, ""), -1);
        Arrays.setAll(replicas, node -> new Replica(none));
        IntStream.range(0, replicas.length)
                .filter(new AllowedFaults(scenario)::isBackground)
                .forEach(background::set);
    }

    /** Returns whether the scenario has a fault-injection phase to record. */
    public boolean hasPhase() {
        return untilNanos > 0;
    }

    @Override
    public void reached(TriggerPoint point, String type, Object subject, int node, int peer, long timeNanos) {
        if (!isRecorded(node, timeNanos)) {
            activeNode = -1;
            return;
        }
        activeNode = node;
        activeNanos = timeNanos;
        Counter counter = counter(point, type, subject);
        counter.count++;
        Replica replica = replicas[node];
        int situation = replica.situationBefore(point, subject, peer, timeNanos);
        sample(replica.previous, counter, situation).offer(node, peer, timeNanos);
        replica.previous = counter;
    }

    /** Returns the observer that adds log lines, which are not trigger points. */
    public Observer logObserver() {
        return new Observer() {
            @Override
            public List<Class<? extends ProtocolEvent>> interests() {
                return List.of(LogLine.class);
            }

            @Override
            public void observe(long timeNanos, int node, ProtocolEvent event) {
                if (event instanceof LogLine line) {
                    logged(line, node, timeNanos);
                }
            }
        };
    }

    private void logged(LogLine line, int node, long timeNanos) {
        if (logSamples != null && isRecorded(node, timeNanos)) {
            int situation = replicas[node].situationBefore(TriggerPoint.EMIT, line, NO_PEER, timeNanos);
            logSamples
                    .computeIfAbsent(Mix.mix(ContentHash.hash(line.kind()), situation), this::newSample)
                    .offer(node, NO_PEER, timeNanos);
        }
    }

    private boolean isRecorded(int node, long timeNanos) {
        return timeNanos < untilNanos && node >= 0 && node < replicas.length && !background.get(node);
    }

    /** Records that the current step has satisfied a "sometimes" assertion. */
    public void satisfied(String assertion) {
        if (activeNode >= 0 && !assertions.containsKey(assertion)) {
            assertions.put(
                    assertion, new BranchPoint(ContentHash.hash(assertion), activeNode, NO_PEER, activeNanos, true));
        }
    }

    private Counter counter(TriggerPoint point, String name, Object subject) {
        Map<String, Counter> byName = counters.computeIfAbsent(point, _ -> new HashMap<>());
        Counter counter = byName.get(name);
        if (counter == null) {
            counter = new Counter(
                    new StepType(point, types.accepted(point, name), subject instanceof ApplicationEvent), all.size());
            byName.put(name, counter);
            all.add(counter);
        }
        return counter;
    }

    private Sample sample(Counter before, Counter next, int situation) {
        int index = next.number * SITUATIONS + situation;
        if (index >= before.followers.length) {
            before.followers = Arrays.copyOf(before.followers, 2 * all.size() * SITUATIONS);
        }
        Sample sample = before.followers[index];
        if (sample == null) {
            sample = newSample(Mix.mix(Mix.mix(before.hash, next.hash), situation));
            before.followers[index] = sample;
        }
        return sample;
    }

    private Sample newSample(long context) {
        Sample sample = new Sample(context);
        samples.add(sample);
        return sample;
    }

    /** Returns the steps recorded so far. */
    public Steps steps() {
        Map<StepType, Integer> counts = new HashMap<>();
        all.forEach(counter -> counts.put(counter.type, counter.count));
        return new Steps(
                ImmutableSortedMap.copyOf(counts, StepType.ORDER),
                Stream.concat(
                                samples.stream()
                                        .map(sample -> new BranchPoint(
                                                sample.context, sample.node, sample.peer, sample.timeNanos, false)),
                                assertions.values().stream())
                        .toList());
    }
}
