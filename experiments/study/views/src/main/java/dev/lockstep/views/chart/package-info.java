/**
 * Turns a table into a chart, for pages and figures.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.views.chart;

import org.jspecify.annotations.NullMarked;
