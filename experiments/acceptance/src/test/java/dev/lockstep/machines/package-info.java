/** Tests of groups on shared machines against queueing theory, and the benchmark of their simulation. */
@NullMarked
package dev.lockstep.machines;

import org.jspecify.annotations.NullMarked;
