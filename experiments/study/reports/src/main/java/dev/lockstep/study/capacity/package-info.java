/**
 * The tables of a capacity search.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.study.capacity;

import org.jspecify.annotations.NullMarked;
