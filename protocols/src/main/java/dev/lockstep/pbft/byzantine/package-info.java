/**
 * Byzantine behaviours of replicas and clients that depend on PBFT's message types.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.pbft.byzantine;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
