/**
 * Files that runs write: the result of a finished run, and the {@link dev.lockstep.store.Capsule} that reproduces a
 * failure. Files are written atomically and declare their format and version.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.store;

import org.jspecify.annotations.NullMarked;
