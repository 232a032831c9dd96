/**
 * Files that runs write: the result of a finished run, and the {@link dev.lockstep.store.Capsule} that reproduces a
 * failure. Files are written atomically and declare their format and version.
 *
 * <p>{@code DirectoryLock} admits one writer to a directory, and {@code ScenarioIdentity} decides whether two stored
 * scenarios are the same. {@code Arguments} and {@code CommandForm} build every printed command.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.store;

import org.jspecify.annotations.NullMarked;
