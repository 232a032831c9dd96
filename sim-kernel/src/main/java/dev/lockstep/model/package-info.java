/**
 * Sequential specifications of common data types, against which {@link dev.lockstep.check.Linearizability} checks
 * operation histories.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.model;

import org.jspecify.annotations.NullMarked;
