/**
 * Fits a protocol's cost model to the local machine. {@link dev.lockstep.calibration.Calibrator} runs the protocol on
 * real threads at several load levels ({@code Stage}), with a {@code NodeProbe} on each node. {@code CallbackFit}
 * estimates the cost coefficients of callbacks, and {@code ProcessFit} the thread overhead outside them. The fit uses
 * only CPU times, counts and wake-up delays. Throughput and latency are excluded, because the model has to predict
 * them.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.calibration;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
