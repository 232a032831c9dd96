package dev.lockstep.calibration;

import dev.lockstep.host.CostModel;
import dev.lockstep.hosting.DelegatedCpu;
import dev.lockstep.node.CpuWork;
import dev.lockstep.realtime.Cryptography;
import java.time.Duration;
import org.apache.commons.math3.stat.descriptive.rank.Median;

/** Times the {@link Cryptography} that real threads execute on request. The runs of a calibration omit it. */
final class Authenticators {

    private static final int BATCHES = 10;

    private final Cryptography cryptography = Cryptography.create();
    private final Duration each;

    private Authenticators(Duration each) {
        this.each = each;
    }

    /**
     * Returns the costs with cryptography measured on this machine, timing each primitive for the duration
     * {@code each}.
     */
    static CostModel measured(CostModel costs, Duration each) {
        Authenticators timer = new Authenticators(each);
        return new CostModel(
                costs.receiveMessage(),
                costs.receiveByteNanos(),
                costs.sendMessage(),
                costs.sendByteNanos(),
                costs.timeout(),
                costs.apply(),
                costs.snapshotKib(),
                timer.time(CpuWork.DIGEST),
                timer.time(CpuWork.MAKE_MAC),
                timer.time(CpuWork.CHECK_MAC),
                timer.time(CpuWork.SIGN),
                timer.time(CpuWork.CHECK_SIGNATURE),
                costs.handle());
    }

    /**
     * Returns the median time per call in the later half of several batches. Early batches run before JIT compilation,
     * and the fastest is faster than a run.
     */
    private Duration time(CpuWork kind) {
        double[] nanos = new double[BATCHES];
        for (int batch = 0; batch < BATCHES; batch++) {
            long untilNanos = System.nanoTime() + each.toNanos() / BATCHES;
            long beforeNanos = DelegatedCpu.includingOwnNanos();
            int times = 0;
            do {
                cryptography.execute(kind);
                times++;
            } while (System.nanoTime() < untilNanos);
            nanos[batch] = (double) (DelegatedCpu.includingOwnNanos() - beforeNanos) / times;
        }
        return Rounded.duration(new Median().evaluate(nanos, BATCHES / 2, BATCHES / 2));
    }
}
