/**
 * The tables of queries, with a row for each period or request of a run.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.study.query;

import org.jspecify.annotations.NullMarked;
