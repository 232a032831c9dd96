/**
 * Substitutes that are rewritten like guest code, so that the collections they create are those of the guest.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.threads.jdk.rewritten;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
