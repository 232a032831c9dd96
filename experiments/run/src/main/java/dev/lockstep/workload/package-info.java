/**
 * Client load. A {@link dev.lockstep.workload.Workload} describes it as data. An
 * {@link dev.lockstep.workload.OperationSource} generates each operation as a function of the seed, the client and the
 * operation's number, and a {@link dev.lockstep.workload.WorkloadDriver} submits operations to the clients at their
 * scheduled times.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.workload;

import org.jspecify.annotations.NullMarked;
