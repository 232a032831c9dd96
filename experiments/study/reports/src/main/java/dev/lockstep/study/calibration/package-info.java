/**
 * The tables of a cost model that was measured or fitted.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.study.calibration;

import org.jspecify.annotations.NullMarked;
