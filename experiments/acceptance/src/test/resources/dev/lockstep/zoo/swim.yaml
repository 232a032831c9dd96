habitats:
  - scenario: gossip-swim-under-faults
    set: [eventLimit=3000000]
mutants:
  - name: does-not-refute
    fault: a member that is suspected does not say that it lives
    known: model of SWIM §4.2
    edits:
      - in: gossip/swim/Member
        replace: if (leaving || updateIncarnation < incarnation) {
        by: if (leaving || status == Status.SUSPECT || updateIncarnation < incarnation) {
  - name: refutes-with-an-old-incarnation
    fault: a member that is suspected says so in the incarnation that is suspected
    known: model of SWIM §4.2
    edits:
      - in: gossip/swim/Member
        replace: incarnation = updateIncarnation + 1;
        by: incarnation = updateIncarnation;
  - name: old-news-brings-the-dead-back
    fault: believes that a dead member lives because of news of the same incarnation
    known: model of SWIM §4.2
    edits:
      - in: gossip/swim/View
        replace: case ALIVE -> incarnation > known;
        by: case ALIVE -> incarnation >= known;
  - name: suspicion-brings-the-dead-back
    fault: takes a dead member for a suspected one when it hears of a suspicion
    known: atomix/atomix pull 962
    edits:
      - in: gossip/swim/View
        replace: "case SUSPECT -> before.isPresent() && (before == Status.ALIVE ? incarnation >= known : incarnation > known);"
        by: "case SUSPECT -> before == Status.SUSPECT ? incarnation > known : incarnation >= known;"
  - name: an-old-suspicion-kills
    fault: a suspicion of an earlier incarnation ends in the death of a later one
    known: daos-stack/daos pull 18635
    edits:
      - in: gossip/swim/Member
        replace: suspicions.end(member);
        by: ""
  - name: suspects-for-ever
    fault: never declares a suspected member dead
    known: model of SWIM §4.2
    edits:
      - in: gossip/swim/SwimNode
        replace: case SUSPICION -> member.expireSuspicions(context);
        by: "case SUSPICION -> { }"
  - name: passes-nothing-on
    fault: sends no news with its messages
    known: model of SWIM §4.1
    edits:
      - in: gossip/swim/Member
        replace: return dissemination.take(options.piggybackLimit(), transmissions(), first);
        by: return News.NONE;
  - name: forgets-its-incarnation
    fault: a member that starts anew does not ask what is said of it
    known: habitat-sh/habitat issue 5581
    harmless: >-
      whom it probes and who takes it for dead sends all that it knows, so it hears the same within a round of probes
    edits:
      - in: gossip/swim/SwimNode
        replace: requestInitialSync(context); } }
        by: "} }"
  - name: relays-no-ack
    fault: a helper does not forward the ack of an indirect probe
    known: model of SWIM §3.1
    edits:
      - in: gossip/swim/SwimNode
        replace: "context.send(ack.prober(), new Ack(ack.prober(), ack.probe(), member.piggybackFor(ack.prober())));"
        by: ""
  - name: ignores-some-acks
    fault: ignores the ack of every 64th probe
    known: model of SWIM §3.1
    edits:
      - in: gossip/swim/Prober
        replace: "if (sequenceNumber == probe && target != NO_TARGET && !acked) {"
        by: "if (sequenceNumber == probe && (probe & 63) != 0 && target != NO_TARGET && !acked) {"
  - name: counts-a-witness-twice
    fault: repeated confirmations of one member shorten a suspicion
    known: model of Lifeguard, dynamic suspicion
    edits:
      - in: gossip/swim/Suspicion
        replace: "if (witnesses[i] == witness) {"
        by: "if (witnesses[i] < 0) {"
  - name: leaves-silently
    fault: a member leaves without announcing it
    known: model of SWIM §3.2
    edits:
      - in: gossip/swim/Member
        replace: "dissemination.add(Update.of(self, Status.LEFT, incarnation, self));"
        by: ""
  - name: syncs-the-dead-as-departed
    fault: a state sync turns a death into a departure
    known: model of SWIM §3.2
    edits:
      - in: gossip/swim/Member
        replace: "downgraded ? Status.SUSPECT : Update.status(update),"
        by: "downgraded ? Status.LEFT : Update.status(update),"
  - name: joins-once
    fault: does not repeat a join request that got no response
    known: model of SWIM §3.2
    edits:
      - in: gossip/swim/SwimNode
        replace: "context.setTimer(SwimTimer.RECONNECT, options.period());"
        by: ""
