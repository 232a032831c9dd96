package dev.lockstep.gossip.antientropy;

import dev.lockstep.node.ProtocolEvent;

/** A replica retired death certificates when its own clock, which may be wrong, showed this time. */
record CertificatesExpired(long clockNanos) implements ProtocolEvent {}
