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
