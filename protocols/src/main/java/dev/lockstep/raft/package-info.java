/**
 * Raft, as in Ongaro and Ousterhout, "In search of an understandable consensus algorithm (extended version)", 2014, and
 * Ongaro's dissertation, "Consensus: bridging theory and practice", 2014. Below, section numbers with § refer to the
 * paper and the others to the dissertation.
 *
 * <p>{@link RaftNode} dispatches messages and timers to components. Plain Raft needs only the following, for which
 * {@code protocols/README.md} gives a reading order:
 *
 * <ul>
 *   <li>State (Figure 2): {@link Server}, which also performs every role transition, and its {@link RaftLog}.
 *   <li>Elections (§5.2, §5.4.1): {@link Election}.
 *   <li>Log replication (§5.3) and the commit rule (§5.4.2): {@link Replication} on the leader and
 *       {@link AppendEntriesReceiver} on followers. {@link LogApplier} applies committed entries.
 *   <li>Clients (§8, 6.3): {@link ClientRequestHandler} serves the {@link dev.lockstep.raft.client.RaftClient}.
 * </ul>
 *
 * <p>The dissertation's extensions:
 *
 * <ul>
 *   <li>Elections: PreVote (9.6) and leader stickiness (4.2.3) in {@link Election}, {@link QuorumCheck} (6.2) and
 *       {@link LeadershipTransfer} (3.10).
 *   <li>Snapshots (§7, chapter 5): {@link Compaction} takes them and compacts the log. {@link SnapshotSender} and
 *       {@link SnapshotReceiver} implement InstallSnapshot.
 *   <li>Session expiry (6.3): {@link SessionClock}.
 *   <li>Reads (6.4): {@link Reads} and {@link FollowerReads}.
 *   <li>Membership changes (chapter 4): {@link Configurations} tracks the configurations in the log, of which the
 *       latest applies. {@link Reconfiguration} defines the valid transitions (4.1, 4.3), {@link Membership} drives a
 *       change on the leader, including its own removal (4.2.2), and {@link CatchUp} brings new servers up to date
 *       (4.2.1). {@link AdminRequestHandler} receives the requests for changes and transfers.
 * </ul>
 *
 * <p>Further features, mostly from production systems:
 *
 * <ul>
 *   <li>{@link Quiescence} stops the timers of an idle group.
 *   <li>{@link Forwarding} and {@link ReadIndexLoop} serve the clients that are attached to a member, as in etcd.
 *   <li>{@link Witnesses} vote and acknowledge entries, but store no data.
 *   <li>{@link AdaptiveTimeouts} and {@link Prober} fit election timeouts to the network. {@link Ticks} limits the
 *       resolution of timers.
 *   <li>{@link AutomaticTransfers} moves leadership before a graceful stop, and to a voter with a higher priority.
 *   <li>{@link MembershipGuard} rejects the membership changes that etcd rejects.
 *   <li>{@link LostLog} makes a member exit if it has lost its log.
 *   <li>{@link SerialLoop} handles input, sends and syncs in turn, instead of syncing in the background.
 * </ul>
 *
 * <p>Invariants and metrics observe {@link RaftEvent}s.
 * {@link dev.lockstep.raft.invariants.RaftInvariants} lists the safety properties. {@link StepAudit},
 * {@link LeaderAudit}, {@link ReadAudit} and {@link ReadPromises} only assert, and decide nothing.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.raft;

import org.jspecify.annotations.NullMarked;
