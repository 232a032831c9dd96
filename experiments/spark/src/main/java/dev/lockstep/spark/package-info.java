/**
 * Executes the runs of a sweep on Apache Spark, for {@code lockstep sweep --on}. The module is not part of the default
 * build, because Spark adds 230 MB of dependencies.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.spark;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
