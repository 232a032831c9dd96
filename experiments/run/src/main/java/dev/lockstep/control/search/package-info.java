/**
 * What offline tuning and the tuning controller share: the {@link dev.lockstep.control.search.Domain} of an option, and
 * the {@link dev.lockstep.control.search.AlphaSpending} that decides which gains are significant.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.control.search;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
