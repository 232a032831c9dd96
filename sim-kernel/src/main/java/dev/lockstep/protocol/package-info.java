/**
 * The plug-in contract. A {@link dev.lockstep.protocol.Protocol} registered through {@link java.util.ServiceLoader}
 * works with workloads, fault injection, checks, sweeps, replay, real threads and reports without further code.
 *
 * <p>Workloads submit {@link dev.lockstep.protocol.Operation}s: the protocol's client node receives an
 * {@link dev.lockstep.protocol.Invoke} from the environment and emits {@link dev.lockstep.protocol.ClientEvent}s.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.protocol;

import org.jspecify.annotations.NullMarked;
