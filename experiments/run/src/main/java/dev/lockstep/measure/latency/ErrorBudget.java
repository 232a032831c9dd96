package dev.lockstep.measure.latency;

import dev.lockstep.node.Internal;
import java.util.function.DoubleUnaryOperator;

/**
 * What the requests of the measurement window may cost before a bound is lost, however well the remaining ones do. With at most 1,000
 * requests, {@code latency.p99<5ms} allows 10 that are slower.
 *
 * @param cost maps the latency of a request in milliseconds, which is infinite if it did not succeed, to a cost of at least 0
 */
@Internal
public record ErrorBudget(DoubleUnaryOperator cost, double limit) {}
