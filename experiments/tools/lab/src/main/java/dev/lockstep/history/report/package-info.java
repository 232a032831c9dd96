/**
 * Presents the run database as text and as pages: its sessions, runs, trends and query results.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.history.report;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
