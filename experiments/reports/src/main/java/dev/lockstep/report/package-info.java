/**
 * What people see of a result.
 *
 * <p>Its types are for users.
 */
@NullMarked
package dev.lockstep.report;

import org.jspecify.annotations.NullMarked;
