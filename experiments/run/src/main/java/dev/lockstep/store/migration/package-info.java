/**
 * Turns what earlier releases stored into the current form, so that the records of a file know only that form.
 *
 * <p>{@link dev.lockstep.store.migration.Migrations} lists the steps of each JSON format. When a default of scenarios
 * changes, see {@link dev.lockstep.store.migration.OmittedFields}. Test each step with a file that the old release
 * wrote. The run database's schema and the binary storage of real threads have their own readers.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.store.migration;

import org.jspecify.annotations.NullMarked;
