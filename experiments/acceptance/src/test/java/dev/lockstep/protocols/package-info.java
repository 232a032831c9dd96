/** Tests of the built-in protocols in whole scenarios, with their checks and metrics. */
@NullMarked
package dev.lockstep.protocols;

import org.jspecify.annotations.NullMarked;
