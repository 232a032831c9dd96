/**
 * What the built-in experiment classes share. They import it, so a copy of such a class compiles in a user's package.
 *
 * <p>{@link dev.lockstep.catalog.support.CatalogEntries} is for users; the other types are internal.
 */
@NullMarked
package dev.lockstep.catalog.support;

import org.jspecify.annotations.NullMarked;
