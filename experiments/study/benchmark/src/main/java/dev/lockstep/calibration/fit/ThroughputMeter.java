package dev.lockstep.calibration.fit;

import dev.lockstep.calibration.input.BenchmarkPoint.Operation;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import java.util.Arrays;
import java.util.List;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.util.ResizableDoubleArray;

/**
 * Measures the steady throughput of a closed loop in a few rounds, in each of which every client completes at least one
 * request. Batching completes requests in bursts, so a count in a short window would depend on its phase. The distance
 * between the mean completion times of two rounds does not.
 */
final class ThroughputMeter implements Observer {

    private static final int WARM_UP_ROUNDS = 2;
    private static final int ROUNDS = WARM_UP_ROUNDS + 4;
    private static final int MIN_ROUND = 10;

    /** Averages out irregular batches, and the random choice between reads and writes. */
    private static final int MIN_IRREGULAR_ROUND = 400;

    private final int round;
    private final ResizableDoubleArray completionSeconds = new ResizableDoubleArray();
    private Runnable whenEnough = () -> {};

    ThroughputMeter(Benchmark benchmark) {
        boolean isIrregular = benchmark.operation() == Operation.MIXED
                || (benchmark.isConcurrent() && benchmark.writes() && !benchmark.hasLargeValues());
        int least = isIrregular ? MIN_IRREGULAR_ROUND : MIN_ROUND;
        round = Math.ceilDiv(least, benchmark.clients()) * benchmark.clients();
    }

    int neededOperations() {
        return ROUNDS * round;
    }

    void whenEnough(Runnable action) {
        whenEnough = action;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ClientEvent.Succeeded.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof ClientEvent.Succeeded) {
            completionSeconds.addElement(timeNanos / 1e9);
            if (completionSeconds.getNumElements() == neededOperations()) {
                whenEnough.run();
            }
        }
    }

    /** Returns the successes per second of a load between two times. It is positive even without a success. */
    double throughput(long startNanos, long endNanos) {
        double end = endNanos / 1e9;
        double[] times = Arrays.stream(completionSeconds.getElements())
                .filter(time -> time <= end)
                .toArray();
        double overall = Math.max(0.5, times.length) / (end - startNanos / 1e9);
        if (times.length < neededOperations()) {
            return overall;
        }
        int first = WARM_UP_ROUNDS * round;
        int last = times.length - round;
        double steady = (last - first) / (StatUtils.mean(times, last, round) - StatUtils.mean(times, first, round));
        boolean endsStalled = end - times[times.length - 1] > 2 * round / steady;
        return endsStalled || !Double.isFinite(steady) ? overall : steady;
    }
}
