mutants:
- name: counts-acks-of-older-terms
  fault: a re-elected leader counts an acknowledgment from its earlier term
  known: model of Raft §5.1
  edits:
  - in: raft/Replication
    replace: reply.term() != server.term() || !leader.sendsTo(follower) || !leader.progress
    by: '!leader.sendsTo(follower) || !leader.progress'
- name: restart-forgets-the-lease
  fault: a restarted server votes at once, although a lease may depend on it
  known: model of dissertation 6.4.1
  edits:
  - in: raft/RaftNode
    replace: server.grantLease(context);
    by: ''
- name: read-joins-a-request-in-flight
  fault: a follower read uses a read index that was requested before it arrived
  known: model of dissertation 6.4
  edits:
  - in: raft/FollowerReads
    replace: lastRequestId + 1
    by: 'isRequestInFlight ? lastRequestId : lastRequestId + 1'
- name: snapshot-of-uncommitted-members
  fault: a snapshot stores the latest configuration, not that of its last index
  known: model of Raft §7
  edits:
  - in: raft/Compaction
    replace: configurations().asOf(index)
    by: configurations().latest()
- name: retires-before-removal-commits
  fault: a server stops campaigning as soon as its removal is in its log
  known: model of dissertation 4.2.2
  edits:
  - in: raft/Server
    replace: log.configurations().mayNeedVoter(id, commitIndex)
    by: log.configurations().latest().isVoter(id)
- name: truncation-keeps-durable-index
  fault: entries that replace truncated ones count as synced
  known: model of Raft Figure 2
  edits:
  - in: raft/RaftLog
    replace: durableIndex = Math.min(durableIndex, lastIndex);
    by: ''
- name: session-restored-up-to-a-gap
  fault: restoring a session stops at the first operation without an outcome
  known: model of dissertation 6.3
  edits:
  - in: statemachine/Session
    replace: i < state.outcomes().length;
    by: i < state.outcomes().length && state.outcomes()[i] != null;
- name: lease-returns-after-a-failed-transfer
  fault: a leader reads under its lease again once a transfer has timed out, although TimeoutNow may still arrive
  known: model of the dissertation, 6.4.1
  edits:
    - in: raft/LeadershipTransfer
      replace: context.emit(new RaftEvent.TransferGivenUp(server.term(), expired.to()));
      by: >-
        context.emit(new RaftEvent.TransferGivenUp(server.term(), expired.to()));
        if (leaderRole != null) { leaderRole.leaseRevoked = false; }
