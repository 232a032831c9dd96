/**
 * PBFT, as in Castro and Liskov, "Practical Byzantine fault tolerance", OSDI 1999 (cited as OSDI'99), and "Practical
 * Byzantine fault tolerance and proactive recovery", ACM Transactions on Computer Systems 20(4), 2002 (TOCS). Details
 * that the articles omit follow Castro's thesis, "Practical Byzantine fault tolerance", MIT, 2001. Unqualified section
 * numbers below refer to OSDI'99.
 *
 * <p>{@link dev.lockstep.pbft.PbftNode} dispatches messages and timers to these components:
 *
 * <ul>
 *   <li>Clients (§4.1): {@link dev.lockstep.pbft.client.PbftClient} and, on the replica, {@link dev.lockstep.pbft.RequestHandler}.
 *       {@link dev.lockstep.pbft.RequestPool} adds one defence against faulty clients that is not in the papers.
 *   <li>Normal case (§4.2): {@link dev.lockstep.pbft.Proposer} forms batches, {@link dev.lockstep.pbft.Ordering} runs
 *       the three phases, and {@link dev.lockstep.pbft.Execution} executes the batches.
 *   <li>Checkpoints (§4.3): {@link dev.lockstep.pbft.Checkpoints}.
 *   <li>Catching up: {@link dev.lockstep.pbft.MessageRetransmission} and {@link dev.lockstep.pbft.StateTransfer}, with
 *       {@link dev.lockstep.pbft.PartitionFetcher} and {@link dev.lockstep.pbft.StateTransferServer} for the parts of a state
 *       (thesis §5.3). On datagram links, {@link dev.lockstep.pbft.GapRepair} requests lost messages sooner.
 *   <li>View changes (§4.4): {@link dev.lockstep.pbft.ViewChanges}. With signatures,
 *       {@link dev.lockstep.pbft.SignedNewViews} justifies a new view and {@link dev.lockstep.pbft.CertificateRule}
 *       selects its initial batches. MACs prove nothing to a third party, so with them
 *       {@link dev.lockstep.pbft.AcknowledgedNewViews} and {@link dev.lockstep.pbft.QuorumRule} are used instead (TOCS
 *       §4.5).
 *   <li>Crash recovery: {@link dev.lockstep.pbft.Journal} and {@link dev.lockstep.pbft.CrashRecovery} let a crashed
 *       replica restart as a correct one.
 *   <li>Proactive recovery (TOCS §5): {@link dev.lockstep.pbft.ProactiveNode}. A rebooted replica does not trust its
 *       disk.
 *   <li>{@link dev.lockstep.pbft.Quorums} computes quorum sizes, and {@link dev.lockstep.pbft.Authenticator} models
 *       cryptography.
 * </ul>
 *
 * <p>Invariants and metrics observe {@link dev.lockstep.pbft.PbftEvent}s.
 * {@link dev.lockstep.pbft.invariants.PbftInvariants} lists the safety properties,
 * {@link dev.lockstep.pbft.invariants.Evidence} identifies provably faulty replicas, and
 * {@link dev.lockstep.pbft.LivenessBound} bounds the latency of a request.
 *
 * <p>{@link dev.lockstep.pbft.byzantine.PbftBehaviours} lists the Byzantine behaviours. Each is a
 * {@link dev.lockstep.pbft.byzantine.Attack} that builds its messages with a {@link dev.lockstep.pbft.byzantine.Forger}.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.pbft;

import org.jspecify.annotations.NullMarked;
