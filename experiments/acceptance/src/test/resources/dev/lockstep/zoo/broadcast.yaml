habitats:
  - scenario: gossip-broadcast-compare
    set: [eventLimit=3000000, nodes=20]
mutants:
  - name: never-asks-for-what-is-missing
    fault: does not ask for a message that was announced and does not come
    known: model of Plumtree, section 3.4
    edits:
      - in: gossip/broadcast/Tree
        replace: context.send(announcer, new Graft(entry.id));
        by: ""
  - name: announces-nothing
    fault: says nothing over links that are not in the tree
    known: model of Plumtree, section 3.3
    edits:
      - in: gossip/broadcast/Tree
        replace: context.send(neighbour, announce);
        by: ""
  - name: asks-once
    fault: forgets what is missing when the first node that announced it does not send it
    known: model of Plumtree, section 3.4
    harmless: >-
      in good times the first that is asked sends it, and while messages are lost none is promised to arrive
    edits:
      - in: gossip/broadcast/Tree
        replace: byDeadline.put(entry.id, entry);
        by: forget(entry.id);
  - name: keeps-silent-neighbours
    fault: takes neighbours that have failed for neighbours all the same
    known: lasp-lang/partisan issue 48
    edits:
      - in: gossip/broadcast/Overlay
        replace: "if (monitoredIds[i] != NO_NODE && context.monotonicNanos() - lastSeenNanos[i] > timeoutNanos) {"
        by: if (monitoredIds[i] != NO_NODE && lastSeenNanos[i] < 0) {
  - name: takes-no-new-neighbours
    fault: does not look for others in the place of neighbours that have failed
    known: hashicorp/hyparview pull 4
    edits:
      - in: gossip/broadcast/Overlay
        replace: "if (!active.isFull() && pendingNeighbour == NO_NODE) {"
        by: if (active.isFull() && pendingNeighbour == NO_NODE) {
  - name: links-of-one-side
    fault: drops a neighbour for a new one without saying so, and does not mind who takes it for one
    known: lasp-lang/partisan pull 16
    edits:
      - in: gossip/broadcast/Overlay
        replace: "context.send(dropped, new Disconnect());"
        by: ""
      - in: gossip/broadcast/Overlay
        replace: "if (!active.contains(from)) { context.send(from, new Disconnect()); }"
        by: ""
  - name: remembers-the-last-few
    fault: takes a message for new when it has heard some others since
    known: ChainSafe/js-libp2p-gossipsub issue 161
    edits:
      - in: gossip/broadcast/BroadcastNode
        replace: "delivered.put(gossip.id(), gossip.withOwnPayload());"
        by: "if (delivered.size() >= 4) { delivered.clear(); } delivered.put(gossip.id(), gossip.withOwnPayload());"
  - name: acknowledges-without-neighbours
    fault: a node without neighbours acknowledges a message and drops it
    known: model of Plumtree, section 3.3
    edits:
      - in: gossip/broadcast/BroadcastNode
        replace: "if (!hasDelivered(publish.item())) {"
        by: "if (overlay.active().size() == 0) { context.send(client, new Published(publish.item())); } else if (!hasDelivered(publish.item())) {"
  - name: keeps-the-first-neighbour
    fault: the failure detector skips one slot of the active view
    known: model of HyParView, section 4.3
    edits:
      - in: gossip/broadcast/Overlay
        replace: "options.patience(); for (int i = 0;"
        by: "options.patience(); for (int i = 1;"
