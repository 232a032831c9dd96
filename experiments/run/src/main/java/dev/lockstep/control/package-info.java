/**
 * Controllers, which change a cluster while it runs. A {@link dev.lockstep.control.Controller} reads a
 * {@link dev.lockstep.control.Window} of metrics and acts through {@link dev.lockstep.control.Controls}. A scenario
 * lists its controllers as {@link dev.lockstep.control.ControllerConfig}s.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.control;

import org.jspecify.annotations.NullMarked;
