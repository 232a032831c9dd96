/**
 * What the studies share. Each subpackage fills the tables of one study.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.study;

import org.jspecify.annotations.NullMarked;
