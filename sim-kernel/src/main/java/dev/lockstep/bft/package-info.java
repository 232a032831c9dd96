/**
 * A kit for Byzantine fault-tolerant replication. A protocol extends {@link dev.lockstep.bft.BftProtocol} and implements
 * only the replica, which signs its messages with a {@link dev.lockstep.bft.SignatureScheme}, collects
 * {@link dev.lockstep.bft.Votes} into a {@link dev.lockstep.bft.QuorumCertificate}, and serves clients through a
 * {@link dev.lockstep.bft.RequestPool}.
 *
 * <p>Cryptography is modeled, not computed: it has a size and a CPU cost, and a node can sign only as itself. Whatever a
 * {@link dev.lockstep.bft.Signature} does not cover, a Byzantine node may change.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.bft;

import org.jspecify.annotations.NullMarked;
