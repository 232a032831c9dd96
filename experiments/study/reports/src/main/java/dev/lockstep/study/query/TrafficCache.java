package dev.lockstep.study.query;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.lockstep.measure.recording.RunRecorder;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * The requests and messages of the runs that the queries of one result have executed, so that later queries need not repeat them. Its
 * size is limited, and the garbage collector may drop a run. Thread-safe.
 */
@Internal
public final class TrafficCache {
    private static final long MAX_BYTES = 128 << 20;
    private static final int PARTS_OF_HEAP = 16;

    /** An estimate of the memory of a {@link RunResult}. */
    private static final long RESULT_BYTES = 32 << 10;

    private static final long RESULT_BYTES_PER_NODE = 100;

    private record Key(Scenario scenario, long seed) {}

    private record Kept(RunResult result, TrafficLog log) {}

    private final Cache<Key, Kept> runs = CacheBuilder.newBuilder().softValues().build();
    private final AtomicLong freeBytes;

    public TrafficCache() {
        this(Math.min(MAX_BYTES, Runtime.getRuntime().maxMemory() / PARTS_OF_HEAP));
    }

    TrafficCache(long maxBytes) {
        freeBytes = new AtomicLong(maxBytes);
    }

    /** Returns how much each of this many runs may add. The parts are equal, so that the messages of one displace no requests. */
    public long bytesForEach(int runs) {
        return freeBytes.get() / runs;
    }

    /**
     * Passes a run to a recorder, and returns its result.
     *
     * @param maxBytes how much of the run may be kept
     * @param simulation executes the run with these recorders. It is not called if all that the recorder reads was kept
     */
    public RunResult record(
            Scenario scenario,
            long seed,
            RunRecorder recorder,
            long maxBytes,
            Function<List<RunRecorder>, RunResult> simulation) {
        Key key = new Key(scenario, seed);
        Kept kept = runs.getIfPresent(key);
        if (kept != null && kept.log.suffices(recorder)) {
            kept.log.replay(recorder);
            return kept.result;
        }
        long resultBytes =
                RESULT_BYTES + RESULT_BYTES_PER_NODE * scenario.cluster().size();
        if (kept != null || resultBytes >= maxBytes) {
            return simulation.apply(List.of(recorder));
        }
        TrafficLog.Writer writer = new TrafficLog.Writer(maxBytes - resultBytes);
        RunResult result = simulation.apply(List.of(recorder, writer));
        writer.log().ifPresent(log -> {
            runs.put(key, new Kept(result, log));
            freeBytes.addAndGet(-resultBytes - log.sizeBytes());
        });
        return result;
    }
}
