package dev.lockstep.peers;

import dev.lockstep.peers.WriteLoad.Variant;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.TrafficByKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;

/** Lockstep's side of both comparisons: ordinary scenarios, timed from their setup to their complete result. */
final class LockstepRaft {

    /** The peers offer load only while there is a leader, so Lockstep's load waits this long for each election. */
    private static final int ELECTION_MILLIS = 2_500;

    /** The time for the last writes to complete. */
    private static final int DRAIN_MILLIS = 300;

    /** The mean interval at which a Kafka leader is polled, and so closes a batch. */
    private static final int KAFKA_BATCH_MILLIS = 5;

    private static final String CLUSTER = "{protocol: raft, network: {topology: {mesh: {delay: 1ms}}}}";

    private LockstepRaft() {}

    static LongFunction<Work> writes(WriteLoad load) {
        Scenario scenario = scenario(settings(load));
        return seed -> {
            RunResult result = runOnOneThread(scenario, seed);
            long acknowledged = result.operations().succeeded();
            require(result, acknowledged >= load.entries(), "only " + acknowledged + " writes were acknowledged");
            require(result, metric(result, "committedEntries") >= acknowledged, "a write has no committed entry");
            if (load.variant() == Variant.LEADER_CRASH) {
                require(result, metric(result, "elections") > 1, "no election followed the crash");
            }
            return load.variant() == Variant.UNCHECKED ? work(result) : checkedWork(result);
        };
    }

    static LongFunction<Work> busy(int seconds) {
        Scenario scenario = busyScenario(seconds);
        return seed -> checkedWork(runOnOneThread(scenario, seed));
    }

    /** The peers use one thread too. */
    private static RunResult runOnOneThread(Scenario scenario, long seed) {
        return Runner.prepare(scenario, seed).threads(1).execute(ProgressListener.NONE);
    }

    private static Scenario busyScenario(int seconds) {
        return scenario(List.of(
                "workload={openLoop: {rate: 10000, start: " + ELECTION_MILLIS + "ms}}",
                "duration=" + (ELECTION_MILLIS + 1_000 * seconds) + "ms"));
    }

    private static Scenario scenario(List<String> settings) {
        return ScenarioTree.parse(CLUSTER).with(settings).bind();
    }

    private static List<String> settings(WriteLoad load) {
        List<String> settings = new ArrayList<>(List.of("nodes=" + WriteLoad.VOTERS));
        int loadMillis = load.entries() / load.writesPerTick() * WriteLoad.TICK_MILLIS;
        int stopMillis = ELECTION_MILLIS + loadMillis;
        if (load.variant() == Variant.LEADER_CRASH) {
            int crashMillis = ELECTION_MILLIS + loadMillis / 2;
            stopMillis += ELECTION_MILLIS;
            settings.add("workload={phases: [" + openLoop(load, ELECTION_MILLIS, crashMillis) + ", "
                    + openLoop(load, crashMillis + ELECTION_MILLIS, stopMillis) + "]}");
            settings.add("faults=[crash: {node: leader, at: " + crashMillis + "ms, restartAfter: "
                    + WriteLoad.RESTART_AFTER_MILLIS + "ms}]");
        } else {
            settings.add("workload=" + openLoop(load, ELECTION_MILLIS, stopMillis));
        }
        if (load.variant() == Variant.UNCHECKED) {
            settings.add("checks={invariants: false, linearizability: false, watchdog: null}");
        }
        if (load.writesPerTick() > 1) {
            settings.add("options.replication.batchDelay=" + KAFKA_BATCH_MILLIS + "ms");
        }
        settings.add("duration=" + (stopMillis + DRAIN_MILLIS) + "ms");
        return settings;
    }

    private static String openLoop(WriteLoad load, int startMillis, int stopMillis) {
        return String.format(
                Locale.ROOT,
                "{openLoop: {rate: %f, arrivals: CONSTANT, start: %dms, stop: %dms,"
                        + " operations: {readShare: 0, valueSize: 4B}}}",
                Math.ceil(1_000.0 * load.writesPerTick() / WriteLoad.TICK_MILLIS),
                startMillis,
                stopMillis);
    }

    private static Work checkedWork(RunResult result) {
        boolean passed = result.held() && result.checked().containsAll(List.of("raft-safety", "linearizability"));
        require(result, passed, "not all checks passed: " + result.verdicts());
        return work(result);
    }

    private static Work work(RunResult result) {
        long messages = result.messages().values().stream()
                .mapToLong(TrafficByKind::messages)
                .sum();
        double batches = metric(result, "batches");
        long entries = Math.round(batches * metric(result, "entriesPerBatchMean"));
        return new Work(result.operations().succeeded(), result.events(), messages, entries, Math.round(batches));
    }

    private static double metric(RunResult result, String name) {
        Number value = result.measures().get(name);
        if (value == null) {
            throw new IllegalStateException("Lockstep did not measure " + name);
        }
        return value.doubleValue();
    }

    private static void require(RunResult result, boolean condition, String problem) {
        if (!condition) {
            throw new IllegalStateException("Lockstep, seed " + result.seed() + ": " + problem);
        }
    }
}
