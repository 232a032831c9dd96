/**
 * The steps that apply an assignment, a change of protocol or a call of the builder to the fields that a user has written.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.scenario.settings;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
