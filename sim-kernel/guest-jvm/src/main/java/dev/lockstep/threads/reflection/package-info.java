/**
 * Substitutes for reflection and Java serialization, which hide the effects of rewriting from a guest.
 *
 * <p>{@link Originals} maps between the JDK's classes and their substitutes. {@link ReflectiveNames} and
 * {@link ReflectiveMembers} show the original names and members, and {@link SerialForms} writes the original bytes.
 * {@link ReflectiveStatics} and {@link EnumConstants} find the static state of the running incarnation.
 * {@link ReflectiveCalls} redirects and rejects reflective calls like direct ones.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.threads.reflection;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
