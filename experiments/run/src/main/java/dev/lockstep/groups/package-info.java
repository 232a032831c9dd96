/**
 * Runs many clusters of one protocol in a single simulation. {@link dev.lockstep.groups.GroupedProtocol} presents them
 * as one protocol.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.groups;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
