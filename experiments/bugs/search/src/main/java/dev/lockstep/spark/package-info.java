/**
 * Executes the runs of a sweep or exploration on Apache Spark, for {@code --on}. Spark is not a dependency: it is
 * loaded from the user's installation.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.spark;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
