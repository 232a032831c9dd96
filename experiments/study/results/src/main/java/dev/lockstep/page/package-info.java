/**
 * The blocks of a {@link dev.lockstep.page.Page}, as plain values without markup. Each view decides how they look.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.page;

import org.jspecify.annotations.NullMarked;
