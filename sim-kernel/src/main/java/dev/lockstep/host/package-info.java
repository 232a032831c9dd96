/**
 * The interface of a host, and the network, CPU cost and disk models that configure it. Workloads and faults act on a
 * run through {@link dev.lockstep.host.Host}, which has a virtual-time and a real-time implementation.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.host;

import org.jspecify.annotations.NullMarked;
