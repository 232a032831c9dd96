mutants:
- name: death-of-any-incarnation
  fault: a delayed death notice overrides its refutation
  known: model of memberlist deadNode
  edits:
  - in: gossip/swim/View
    replace: DEAD -> before.isPresent() && incarnation >= known
    by: DEAD -> before.isPresent()
- name: reconnects-to-the-same-dead
  fault: always contacts the first dead members of its table, so crashed ones hide partitioned ones
  known: model of Serf reconnect
  edits:
  - in: gossip/swim/View
    replace: (int) (bits >>> 1) & (slots.length - 1)
    by: '0'
- name: suspicion-index-out-of-step
  fault: removing one of several suspicions moves only one of two parallel arrays
  known: model of SWIM §4.2
  edits:
  - in: gossip/swim/Suspicions
    replace: members[position] = members[last];
    by: ''
- name: no-sync-with-strangers
  fault: a ping of an unknown member causes no state exchange, so a missed join stays missed
  known: model of SWIM §3.2
  edits:
  - in: gossip/swim/SwimNode
    replace: '!member.view().status(from).isPresent()'
    by: member.view().status(from) == Status.DEAD
