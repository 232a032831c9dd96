mutants:
  - name: sync-covers-replaced-entries
    fault: a sync that began before a truncation counts for the entries that replace the truncated ones
    known: cockroachdb/cockroach issue 124440
    edits:
      - in: raft/RaftLog
        replace: syncingIndex = Math.min(syncingIndex, lastIndex);
        by: ""
  - name: longer-log-needs-no-snapshot
    fault: a follower skips a snapshot if its log is as long, without comparing terms
    known: RedisLabs/raft issue 49
    edits:
      - in: raft/SnapshotReceiver
        replace: server.log.matches(message.lastIndex(), message.lastTerm())
        by: message.lastIndex() <= server.log.lastIndex()
  - name: learner-does-not-vote
    fault: a server that has not learned of its promotion rejects every candidate
    known: tikv/raft-rs issue 57
    edits:
      - in: raft/Election
        replace: boolean granted = request.term() == server.term() && mayVoteFor(request);
        by: boolean granted = request.term() == server.term() && server.isVoter(server.id) && mayVoteFor(request);
  - name: follower-reads-before-the-leaders-term
    fault: a new leader gives followers its commit index before it has committed an entry of its term
    known: tikv/tikv pull 6340
    edits:
      - in: raft/Reads
        replace: long readIndex = Math.max(server.commitIndex, leader.firstIndex);
        by: >-
          long readIndex = request == null && leader.reads.isEmpty()
          ? server.commitIndex : Math.max(server.commitIndex, leader.firstIndex);
  - name: read-ids-repeat-after-a-restart
    fault: a restarted follower reuses the ids of its read index requests, so a late response matches a new request
    known: etcd-io/etcd issue 20418, where a repeated id matches a late response
    edits:
      - in: raft/FollowerReads
        replace: lastRequestId = context.draw(RaftPurpose.FIRST_QUESTION) >>> 1;
        by: lastRequestId = 0;
  - name: rejects-a-repeated-vote-request
    fault: a server rejects the candidate for which it has voted, if the request arrives again
    known: vesoft-inc/nebula pull 2419
    edits:
      - in: raft/Election
        replace: (votedFor == NOBODY || votedFor == request.candidate())
        by: votedFor == NOBODY
