/**
 * Commands that run one scenario, in virtual time or on real threads.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.cli.run;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
