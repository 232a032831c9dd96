/**
 * Says what was run, and where: the first line of every summary, and the origin of a result.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.report.setup;

import org.jspecify.annotations.NullMarked;
