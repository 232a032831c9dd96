/**
 * Substitutes that are rewritten like guest code, so that they create the guest's copies of the collection classes.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.threads.jdk.rewritten;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
