/**
 * Records results for the run database without opening it, so that start-up stays fast. Each session (one command
 * invocation) has its own spool file next to the database. A finished run is written as one complete line, which
 * survives if the process is killed later. {@code dev.lockstep.history} imports spool files on demand.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.recording;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
