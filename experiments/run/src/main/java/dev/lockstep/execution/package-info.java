/**
 * Parallel execution of independent runs. Trials, sweeps, exploration, shrinking and the saturation search all use
 * {@link dev.lockstep.execution.OrderedExecutor}, so their results do not depend on the number of workers.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.execution;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
