/**
 * Step tests: a test drives a simulated cluster of any protocol one step at a time, with all invariants on.
 *
 * <p>Start with {@link dev.lockstep.cluster.TestCluster}. {@link dev.lockstep.cluster.ClusterTest} repeats a JUnit test over
 * seeds.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.cluster;

import org.jspecify.annotations.NullMarked;
