habitats:
  - scenario: gossip-broadcast-compare
    set: [protocol=gossipsub, eventLimit=3000000, nodes=7]
mutants:
  - name: ignores-idontwant
    fault: forwards a copy to a peer that has declined it
    known: model of Gossipsub 1.2, IDONTWANT Message
    edits:
      - in: gossip/gossipsub/GossipsubNode
        replace: if (holders.decliners.contains(peer)) {
        by: if (holders.decliners.contains(peer) && options.validation().isZero()) {
  - name: grafts-during-backoff
    fault: grafts a peer again right after a PRUNE
    known: model of Gossipsub 1.1, PRUNE Backoff and Peer Exchange
    edits:
      - in: gossip/gossipsub/Mesh
        replace: candidates.removeIf(peer -> earlierNanos < peer.backoffEndNanos);
        by: ""
  - name: forgets-what-it-has-seen
    fault: recognizes duplicates only until the next heartbeat
    known: model of Gossipsub 1.0, Message Cache
    edits:
      - in: gossip/gossipsub/SeenCache
        replace: if (Generations.hasEnded(context, generationStartNanos, ttlNanos)) {
        by: recent = new SeenItems(); if (Generations.hasEnded(context, generationStartNanos, ttlNanos)) {
  - name: cache-expires-early
    fault: announces messages that it can no longer send
    known: model of Gossipsub 1.0, Message Cache
    edits:
      - in: gossip/gossipsub/MessageCache
        replace: "return cached == null ? null : cached.item();"
        by: "return cached == null || window - cached.window() > 1 ? null : cached.item();"
  - name: never-repeats-a-graft
    fault: a lost GRAFT leaves a mesh link one-sided for good
    known: model of Gossipsub 1.0, in which mesh links are bidirectional
    edits:
      - in: gossip/gossipsub/PeerTable
        replace: new KeepAlive(peer.isInMesh)
        by: new KeepAlive(false)
  - name: keeps-dead-peers-in-the-mesh
    fault: a peer whose connection has closed keeps its place in the mesh
    known: model of Gossipsub 1.0, Peering State
    edits:
      - in: gossip/gossipsub/PeerTable
        replace: mesh.remove(context, peer);
        by: ""
