package dev.lockstep.explore;

import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.host.TriggerListener;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.node.ContentHash;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the steps that replicas take in the fault-injection phase of one run, and samples one {@link Moment} for each pair of
 * consecutive step types. The pairs are coverage that needs no instrumentation, and the rare ones are the short protocol windows.
 */
final class StepRecorder implements TriggerListener {

    private final long untilNanos;
    private final Map<TriggerPoint, Map<String, Counter>> counters = new EnumMap<>(TriggerPoint.class);
    private final List<Counter> all = new ArrayList<>();
    private final List<Sample> samples = new ArrayList<>();
    private final Counter[] previous;

    /** The steps of one type, and samples of the steps that followed them, by the number of their type. */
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

    /** A reservoir of size one. */
    private static final class Sample {
        private final long context;
        private int count;
        private int node;
        private int peer;
        private long timeNanos;

        Sample(long context) {
            this.context = context;
        }
    }

    StepRecorder(Scenario scenario) {
        this.untilNanos =
                FaultPhase.end(scenario.faults()).orElse(Duration.ZERO).toNanos();
        this.previous = new Counter[scenario.nodes()];
        Arrays.fill(previous, new Counter(new StepType(TriggerPoint.EMIT, ""), -1));
    }

    /** Whether the scenario has a fault-injection phase to record. */
    boolean hasPhase() {
        return untilNanos > 0;
    }

    @Override
    public void reached(TriggerPoint point, String type, Object subject, int node, int peer, long timeNanos) {
        if (timeNanos >= untilNanos || node < 0 || node >= previous.length) {
            return;
        }
        Counter counter = counter(point, type);
        counter.count++;
        Sample sample = sample(previous[node], counter);
        previous[node] = counter;
        if (Draws.below(Mix.mix(timeNanos, sample.count), ++sample.count) == 0) {
            sample.node = node;
            sample.peer = peer;
            sample.timeNanos = timeNanos;
        }
    }

    private Counter counter(TriggerPoint point, String name) {
        Map<String, Counter> byName = counters.computeIfAbsent(point, unused -> new HashMap<>());
        Counter counter = byName.get(name);
        if (counter == null) {
            counter = new Counter(new StepType(point, name), all.size());
            byName.put(name, counter);
            all.add(counter);
        }
        return counter;
    }

    private Sample sample(Counter before, Counter next) {
        if (next.number >= before.followers.length) {
            before.followers = Arrays.copyOf(before.followers, 2 * all.size());
        }
        Sample sample = before.followers[next.number];
        if (sample == null) {
            sample = new Sample(Mix.mix(before.hash, next.hash));
            before.followers[next.number] = sample;
            samples.add(sample);
        }
        return sample;
    }

    /** What has been recorded. */
    Steps steps() {
        Map<StepType, Integer> counts = new HashMap<>();
        all.forEach(counter -> counts.put(counter.type, counter.count));
        return new Steps(
                ImmutableSortedMap.copyOf(counts, StepType.ORDER),
                samples.stream()
                        .map(sample -> new Moment(sample.context, sample.node, sample.peer, sample.timeNanos))
                        .toList());
    }
}
