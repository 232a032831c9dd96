/**
 * Loads guest classes, and private copies of some JDK classes, rewritten to run under the scheduler.
 *
 * <p>A {@link GuestLoader} defines the bytes that {@link GuestClasses} caches for all workers. {@link ClassPath} reads a
 * class with its types renamed, and answers questions about other classes without loading them. {@link ClassRewriter}
 * then applies the passes. The largest, {@link CallRewriter}, redirects calls to their {@link Substitutions}, adapts
 * them, or replaces them with a rejection from {@link RejectedCalls}. {@link DefinitionRewriter} applies the same passes
 * to the classes that a guest defines at run time.
 *
 * <p>Rewritten bytes are shared between runs, so they may depend only on class files and {@link LoadSettings}.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.threads.loader;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
