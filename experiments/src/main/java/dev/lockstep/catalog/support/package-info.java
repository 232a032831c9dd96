/**
 * What the built-in experiment classes share. They import it, so a copy of such a class compiles in a user's package.
 *
 * <p>Its public types are for users. Those marked as internal are not.
 */
@NullMarked
package dev.lockstep.catalog.support;

import org.jspecify.annotations.NullMarked;
