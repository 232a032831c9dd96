/**
 * {@code lockstep init}, which writes a Maven or Gradle project from the templates among this package's resources.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.cli.init;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
