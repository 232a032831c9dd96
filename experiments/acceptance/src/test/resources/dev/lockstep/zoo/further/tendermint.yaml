mutants:
- name: relock-keeps-the-old-round
  fault: locking the same block again does not raise the round of the lock
  known: model of Algorithm 1, line 39
  edits:
  - in: Replica
    replace: locked = prevoted;
    by: if (locked == null || isLockedOnOther(prevoted.block())) locked = prevoted;
- name: restart-repeats-only-last-message
  fault: after a restart only the last signed message is gossiped
  known: model of the gossip property
  edits:
  - in: Replica
    replace: own.value().round() == round
    by: own.value().equals(last)
- name: votes-not-bound-to-the-block
  fault: a certificate is not compared with the block that it accompanies
  known: model of Algorithm 1, lines 28 and 49
  edits:
  - in: Messages
    replace: Digest.of(block).equals(vote.block())
    by: vote.block() != null
- name: waits-for-precommit-of-who-left
  fault: a replica in a later round does not count towards the precommit timeout
  known: model of Algorithm 1, line 47, with loss
  edits:
  - in: Round
    replace: pastPrecommit.set(replica);
    by: ''
