/**
 * The file system of a guest, stored on the node's {@link dev.lockstep.node.Storage}.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.threads.files;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
