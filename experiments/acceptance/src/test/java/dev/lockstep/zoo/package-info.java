/**
 * The bug zoo: our protocols with bugs that real systems had, to measure how soon each way of searching finds them. A
 * {@link dev.lockstep.zoo.Mutant} is data, in the YAML files beside the test resources of this package. Its types are
 * internal.
 */
@NullMarked
package dev.lockstep.zoo;

import org.jspecify.annotations.NullMarked;
