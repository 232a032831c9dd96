/**
 * Writes a page as HTML or Markdown, and draws a chart as SVG, PNG or PDF.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.views.page;

import org.jspecify.annotations.NullMarked;
