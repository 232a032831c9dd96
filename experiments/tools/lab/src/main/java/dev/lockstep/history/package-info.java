/**
 * The run database: one DuckDB file, into which recorded sessions are imported on demand.
 *
 * <p>Importing is crash-safe. One transaction inserts the rows of a session and marks it as imported; its spool file is
 * deleted afterwards. One process uses the database at a time, and the others wait. All database code is in this
 * package, and only commands that query the database load it.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.history;

import org.jspecify.annotations.NullMarked;
