/**
 * The tables of an exploration: its failures and its coverage.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.study.explore;

import org.jspecify.annotations.NullMarked;
