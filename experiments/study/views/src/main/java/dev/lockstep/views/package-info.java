/**
 * Shows a result as text, JSON, a page, CSV or LaTeX. No view knows a study.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.views;

import org.jspecify.annotations.NullMarked;
