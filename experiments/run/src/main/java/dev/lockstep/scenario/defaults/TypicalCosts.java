package dev.lockstep.scenario.defaults;

import dev.lockstep.host.CostModel;
import java.time.Duration;

/**
 * CPU cost models of typical machines. They are order-of-magnitude estimates; {@code lockstep calibrate} measures the
 * actual costs.
 */
public final class TypicalCosts {

    /**
     * A replicated store on a cloud server. The costs of a byte and of an operation are chosen on published benchmarks of
     * etcd, and include the storage engine. A message costs a few microseconds for the system call. A hash or MAC of a
     * short message takes about a microsecond, and state is serialized at 1 GB/s. Ed25519 signatures take tens of
     * microseconds (Bernstein et al., "High-speed high-security signatures", 2012, scaled to 3 GHz).
     */
    public static final CostModel SERVER = new CostModel(
            Duration.ofNanos(5_000),
            3,
            Duration.ofNanos(5_000),
            3,
            Duration.ofNanos(1_000),
            Duration.ofNanos(40_000),
            Duration.ofNanos(1_000),
            Duration.ofNanos(1_000),
            Duration.ofNanos(1_000),
            Duration.ofNanos(1_000),
            Duration.ofNanos(30_000),
            Duration.ofNanos(90_000),
            null);

    private TypicalCosts() {}
}
