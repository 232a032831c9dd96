habitats:
  - scenario: gossip-rumor
    set: [eventLimit=3000000]
mutants:
  - name: delivers-again
    fault: takes a rumor for new when it has lost interest in it
    known: ChainSafe/js-libp2p-gossipsub issue 161
    edits:
      - in: gossip/rumor/HotRumors
        replace: '!seen.add(rumor.id())) {'
        by: (!seen.add(rumor.id()) && position(rumor.id()) >= 0)) {
  - name: sleeps-on-news
    fault: does not begin to tell what it has just heard
    known: model of Demers et al. 1987, section 1.4
    edits:
      - in: gossip/rumor/RumorNode
        replace: "context.emit(new RumorEvent.Delivered(rumor.id(), contactCycle())); scheduleCycle(context);"
        by: "context.emit(new RumorEvent.Delivered(rumor.id(), contactCycle()));"
  - name: somebody-is-never-chosen
    fault: draws whom to contact from one too few
    known: model of Demers et al. 1987, section 1.3
    edits:
      - in: gossip/PeerChoice
        replace: case UNIFORM -> other(context.id(), (int) Draws.below(bits, cluster.replicas() - 1L));
        by: case UNIFORM -> other(context.id(), (int) Draws.below(bits, Math.max(1, cluster.replicas() - 2L)));
  - name: tells-nothing-when-asked
    fault: takes rumors from those that it asks, and answers nobody who asks
    known: model of Demers et al. 1987, section 1.4
    edits:
      - in: gossip/rumor/RumorNode
        replace: "RumorBatch rumors = contact.asks() ? toSend(contact.cycle(), contact.told()) : RumorBatch.EMPTY;"
        by: "RumorBatch rumors = RumorBatch.EMPTY;"
  - name: never-loses-interest
    fault: counts no contact in vain where both sides had the rumor
    known: model of Demers et al. 1987, section 1.4
    edits:
      - in: gossip/rumor/HotRumors
        replace: "tallies[position] = useful ? tallies[position] | 1 : tallies[position] + 2;"
        by: "tallies[position] |= 1;"
  - name: only-node-picks-a-peer
    fault: picks a peer although it is the only node
    known: model of a cluster of one
    edits:
      - in: gossip/rumor/RumorNode
        replace: options.fanOut() == 1 && cluster.replicas() > 1
        by: options.fanOut() == 1
