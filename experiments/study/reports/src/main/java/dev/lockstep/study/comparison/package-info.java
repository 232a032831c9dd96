/**
 * The paired differences between arms, as tables and findings.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.study.comparison;

import org.jspecify.annotations.NullMarked;
