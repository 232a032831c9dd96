/**
 * PBFT's client (OSDI'99 §4.1). {@link PbftClient} is the node. It counts the matching replies to each
 * {@link OutstandingRequest}, and retransmits according to its {@link RetryPolicy}.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.pbft.client;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
