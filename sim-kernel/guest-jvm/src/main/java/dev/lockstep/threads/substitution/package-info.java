/**
 * Annotations that declare which parts of the JDK a class or method replaces in guest code.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.threads.substitution;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
