/**
 * Enumerates the orders in which a small cluster can handle its first messages and timers.
 *
 * <p>A {@code DeliveryOrder} expresses one order as a fault plan of delayed messages and crashes, so a failure replays
 * like any other. {@code hunt.OrderSearch} tries the orders with the fewest delays first, and uses the state hashes of
 * {@code OrderTrace} to prune those that reach a known state.
 *
 * <p>Its types are internal. Users run {@code lockstep explore}.
 */
@Internal
@NullMarked
package dev.lockstep.explore.exhaustive;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
