/**
 * Substitutes for the class loaders that a guest creates, and for the ways in which it defines classes at run time.
 *
 * <p>{@link DefinedClasses} receives the bytes and has them rewritten. A class in a guest's own loader is kept by an
 * {@link OwnLoader}, and is collected with the incarnation. A class in the loader of the class path outlives the
 * incarnation, so {@link InjectedClasses} hides it from the others. {@link JdkInjections} does the same job for the JDK's
 * packages.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.threads.defined;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
