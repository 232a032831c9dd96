habitats:
  - scenario: gossip-swim-under-faults
    set: [eventLimit=3000000]
mutants:
  - name: does-not-refute
    fault: a member that is suspected does not say that it lives
    known: model of SWIM §4.2
    edits:
      - in: gossip/swim/Member
        replace: if (leaving || newsIncarnation < incarnation) {
        by: if (leaving || status == Status.SUSPECT || newsIncarnation < incarnation) {
  - name: refutes-with-an-old-incarnation
    fault: a member that is suspected says so in the incarnation that is suspected
    known: model of SWIM §4.2
    edits:
      - in: gossip/swim/Member
        replace: incarnation = newsIncarnation + 1;
        by: incarnation = newsIncarnation;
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
        replace: case SUSPICION -> member.endSuspicions(context);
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
        replace: askAnother(context); } }
        by: "} }"
  - name: relays-no-ack
    fault: a helper does not forward the ack of an indirect probe
    known: model of SWIM §3.1
    edits:
      - in: gossip/swim/SwimNode
        replace: "context.send(ack.prober(), new Ack(ack.prober(), ack.probe(), member.newsFor(ack.prober())));"
        by: ""
  - name: ignores-some-acks
    fault: ignores the ack of every 64th probe
    known: model of SWIM §3.1
    edits:
      - in: gossip/swim/Prober
        replace: "if (ofProbe == probe && target != NOBODY && !answered) {"
        by: "if (ofProbe == probe && (probe & 63) != 0 && target != NOBODY && !answered) {"
  - name: counts-a-witness-twice
    fault: repeated confirmations of one member shorten a suspicion
    known: model of Lifeguard, dynamic suspicion
    edits:
      - in: gossip/swim/Suspicion
        replace: "if (by[i] == another) {"
        by: "if (by[i] < 0) {"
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
        replace: "doubted ? Status.SUSPECT : Update.status(update),"
        by: "doubted ? Status.LEFT : Update.status(update),"
  - name: joins-once
    fault: does not repeat a join request that got no response
    known: model of SWIM §3.2
    edits:
      - in: gossip/swim/SwimNode
        replace: "context.setTimer(SwimTimer.RECONNECT, options.period());"
        by: ""
