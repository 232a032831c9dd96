/**
 * The tables and grades of a benchmark suite.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.study.suite;

import org.jspecify.annotations.NullMarked;
