habitats:
  - scenario: raft-everything
    set: [eventLimit=500000, checks.synchronousHop=70ms]
  - scenario: raft-under-faults
    set: [eventLimit=500000, checks.synchronousHop=70ms]
  - scenario: raft-everything
    set:
      - eventLimit=500000
      - checks.synchronousHop=70ms
      - options.membership.changes=SINGLE_SERVER
      - options.reads.mode=FOLLOWER_READ_INDEX
  - scenario: raft-under-faults
    set:
      - eventLimit=500000
      - checks.synchronousHop=70ms
      - options.elections.preVote=false
      - options.elections.checkQuorum=false
      - options.elections.stickiness=false
mutants:
  # elections
  - name: votes-twice
    fault: gives its vote to every candidate of a term that asks
    known: model of Raft §5.2
    edits:
      - in: raft/Election
        replace: (votedFor == NOBODY || votedFor == request.candidate()) &&
        by: ""
      - in: raft/TermAndVote
        replace: if (votedFor != NOBODY && votedFor != candidate) {
        by: if (candidate == NOBODY) {
  - name: forgets-its-vote-when-stepping-down
    fault: forgets its vote when it becomes a follower, although the term is the same
    known: etcd-io/etcd pull 2461, microsoft/CCF issue 5891
    edits:
      - in: raft/Server
        replace: RoleName from = role.name();
        by: RoleName from = role.name(); if (next instanceof Follower) { persistent.forgetVote(); }
      - in: raft/TermAndVote
        replace: "/** Casts the single vote of this term (§5.2). */"
        by: "void forgetVote() { votedFor = NOBODY; }"
  - name: votes-for-others-as-a-candidate
    fault: a candidate does not note the vote that it gave itself, and gives another one
    known: vesoft-inc/nebula pull 3415
    edits:
      - in: raft/Election
        replace: voteFor(context, server.id);
        by: context.emit(new RaftEvent.VoteGranted(server.term(), server.id));
  - name: votes-for-any-log
    fault: votes without comparing logs
    known: model of Raft §5.4.1
    edits:
      - in: raft/RaftLog
        replace: return otherLastTerm > lastTerm() || (otherLastTerm == lastTerm() && otherLastIndex >= lastIndex);
        by: return true;
  - name: votes-for-the-longer-log
    fault: compares only how long logs are, and not the terms of their last entries
    known: model of Raft §5.4.1
    edits:
      - in: raft/RaftLog
        replace: return otherLastTerm > lastTerm() || (otherLastTerm == lastTerm() && otherLastIndex >= lastIndex);
        by: return otherLastIndex >= lastIndex;
  - name: votes-for-the-newer-term
    fault: compares only the terms of the last entries, and not how long logs are
    known: model of Raft §5.4.1
    edits:
      - in: raft/RaftLog
        replace: return otherLastTerm > lastTerm() || (otherLastTerm == lastTerm() && otherLastIndex >= lastIndex);
        by: return otherLastTerm >= lastTerm();
  - name: counts-votes-of-older-terms
    fault: counts a vote that was given in an earlier election
    known: model of Raft §5.2
    edits:
      - in: raft/Election
        replace: if (vote.granted() && vote.term() == server.term() && server.role() instanceof Candidate candidate) {
        by: if (vote.granted() && server.role() instanceof Candidate candidate) {
  - name: half-is-a-majority
    fault: takes half of the voters for a majority
    known: model of Raft §5.2
    edits:
      - in: raft/Quorum
        replace: return counted.cardinality() >= size(options, voters.cardinality());
        by: return 2 * counted.cardinality() >= voters.cardinality() - 1;
  - name: vote-without-the-term-on-disk
    fault: writes its term to the disk only with a vote
    known: wenweihu86/raft-java issue 57
    edits:
      - in: raft/TermAndVote
        replace: if (saved.term != term || saved.votedFor != votedFor) {
        by: if (votedFor != NOBODY && (saved.term != term || saved.votedFor != votedFor)) {
  - name: term-without-the-vote-on-disk
    fault: writes its vote to the disk only with a new term
    known: hashicorp/raft issue 661
    edits:
      - in: raft/TermAndVote
        replace: if (saved.term != term || saved.votedFor != votedFor) {
        by: if (saved.term != term) {
  - name: vote-not-synced
    fault: answers a candidate before term and vote are synced
    known: robustmq/robustmq pull 2039
    edits:
      - in: raft/TermAndVote
        replace: log.syncWithTerm(context);
        by: ""
  - name: leads-on-in-a-higher-term
    fault: a leader that hears of a higher term enters it as its leader
    known: model of Raft §5.1
    edits:
      - in: raft/Server
        replace: become(context, new Follower(NOBODY), RoleChange.HIGHER_TERM);
        by: "if (!(role instanceof Leader)) { become(context, new Follower(NOBODY), RoleChange.HIGHER_TERM); }"
  - name: pre-vote-raises-the-term
    fault: enters a new term to ask whether an election is worth its while
    known: model of the dissertation, 9.6
    edits:
      - in: raft/Election
        replace: PreCandidate candidate = new PreCandidate();
        by: server.enterTerm(context, server.term() + 1); PreCandidate candidate = new PreCandidate();
  - name: elections-at-the-same-time
    fault: all servers have the same election timeout
    known: model of Raft §5.2
    edits:
      - in: raft/Server
        replace: context.drawBetween(RaftPurpose.ELECTION_TIMEOUT, electionMinNanos, electionMaxNanos));
        by: electionMinNanos);
  - name: leads-without-a-quorum
    fault: a leader that no majority answers goes on to lead
    known: model of the dissertation, 6.2
    edits:
      - in: raft/QuorumCheck
        replace: if (!Quorum.REPLICATION.isMet(server.options, server.configuration(), leader.recentActive)) {
        by: if (leader.recentActive.isEmpty()) {
  - name: deposes-a-leader-that-is-heard
    fault: gives pre-votes and votes although it hears the leader
    known: model of the dissertation, 4.2.3
    edits:
      - in: raft/Server
        replace: return role instanceof Leader
        by: return role instanceof Leader && role.name() == null
  - name: pre-vote-waits-for-every-voter
    fault: starts an election only when all voters have granted their pre-vote, so never while one stays down
    known: model of the dissertation, 9.6
    edits:
      - in: raft/Election
        replace: campaign(context, RoleChange.MAJORITY_OF_PRE_VOTES);
        by: if (candidate.votes.cardinality() >= server.configuration().voters().cardinality()) { campaign(context, RoleChange.MAJORITY_OF_PRE_VOTES); }
  - name: client-stays-with-a-silent-server
    fault: a client repeats its requests to a server that does not respond, instead of trying another
    known: model of Raft §8
    edits:
      - in: raft/client/RequestChannel
        replace: if (isSilentSince(overdue.sentNanos)) {
        by: if (lastResponseNanos < 0) {
      - in: raft/client/RequestChannel
        replace: silenceDeadlineNanos = lastResponseNanos + timeoutNanos + setup.searchNanos;
        by: silenceDeadlineNanos = Long.MAX_VALUE;
  # replication
  - name: commits-older-terms-by-counting
    fault: a leader counts replicas of entries of older terms, and commits them
    known: model of Raft §5.4.2 and Figure 8
    edits:
      - in: raft/Replication
        replace: if (index > server.commitIndex && server.log.termAt(index) == server.term()) {
        by: if (index > server.commitIndex) {
  - name: commits-what-was-not-compared
    fault: a follower commits up to the leader's index, although its log was compared only up to an earlier one
    known: scylladb/scylladb issue 9965, atomix/copycat issue 265
    edits:
      - in: raft/AppendEntriesReceiver
        replace: applier.commitTo(context, Math.min(message.leaderCommit(), message.lastIndex()), false); // 5.
        by: applier.commitTo(context, Math.min(message.leaderCommit(), server.log.lastIndex()), false);
  - name: acknowledges-all-it-has
    fault: a follower acknowledges its whole log, although only a part of it was compared
    known: microsoft/CCF pull 6016
    edits:
      - in: raft/AppendEntriesReceiver
        replace: follower.verifiedIndex = Math.max(follower.verifiedIndex, message.lastIndex());
        by: follower.verifiedIndex = server.log.lastIndex();
  - name: truncates-what-matches
    fault: a follower cuts its log before entries that it has already
    known: hashicorp/raft pull 113
    edits:
      - in: raft/AppendEntriesReceiver
        replace: "while (known < entries.size() && server.log.matches(previous + known + 1, entries.get(known).term())) {"
        by: while (entries.size() == 0 && known > 0) {
  - name: keeps-conflicting-entries
    fault: a follower keeps entries that conflict with those of the leader
    known: mofa-org/mofa pull 1151
    edits:
      - in: raft/AppendEntriesReceiver
        replace: "while (known < entries.size() && server.log.matches(previous + known + 1, entries.get(known).term())) {"
        by: while (known < entries.size() && previous + known + 1 <= server.log.lastIndex()) {
  - name: compares-no-terms
    fault: a follower takes entries behind one of another term
    known: model of Raft §5.3
    edits:
      - in: raft/AppendEntriesReceiver
        replace: if (!server.log.matches(previous, message.prevLogTerm())) { // 2.
        by: if (previous > server.log.lastIndex()) {
  - name: counts-itself-before-its-disk
    fault: a leader counts itself for entries that are not on its disk
    known: model of the dissertation, 10.2.1
    edits:
      - in: raft/Replication
        replace: leader.matchIndexes.raise(server.id, server.log.durableIndex()); advanceCommitIndex(context, leader);
        by: leader.matchIndexes.raise(server.id, server.log.lastIndex()); advanceCommitIndex(context, leader);
  - name: acknowledges-before-its-disk
    fault: a follower acknowledges entries that are not on its disk, when a heartbeat asks
    known: yugabyte/yugabyte-db issue 32875, cloud-software-foundation/c5 issue 263
    edits:
      - in: raft/AppendEntriesReceiver
        replace: long index = Math.min(follower.verifiedIndex, server.log.durableIndex());
        by: long index = follower.verifiedIndex;
  - name: restarts-with-a-cache
    fault: a restarted process takes what it reads for what is on disk
    known: model of PostgreSQL's sync at the beginning of recovery
    edits:
      - in: raft/RaftNode
        replace: if (!isNew) {
        by: if (isNew) {
  - name: next-index-stays
    fault: a leader does not go back when a follower rejects entries
    known: model of Raft §5.3
    edits:
      - in: raft/Progress
        replace: nextIndex = agreedIndex + 1; validRound
        by: nextIndex = Math.max(nextIndex, agreedIndex + 1); validRound
  - name: no-entry-of-its-own
    fault: a new leader appends no entry of its own term, so what it found stays uncommitted until a client writes
    known: RedisLabs/redisraft pull 22
    edits:
      - in: raft/Replication
        replace: append(context, new LogEntry(server.term(), Command.NoOp.INSTANCE));
        by: ""
  # snapshots
  - name: snapshot-of-a-wrong-term
    fault: a snapshot names the server's term in place of that of its last entry
    known: model of Raft §7
    edits:
      - in: raft/Compaction
        replace: index, server.log.termAt(index), server.log.configurations().asOf(index), machine.snapshot());
        by: index, server.term(), server.log.configurations().asOf(index), machine.snapshot());
  - name: snapshot-without-sessions
    fault: who restores a snapshot forgets the sessions of the clients
    known: model of the dissertation, 6.3
    edits:
      - in: statemachine/Execution
        replace: sessions.restore(state.sessions(), state.ticks());
        by: sessions.restore(java.util.List.of(), state.ticks());
  - name: installs-older-snapshots
    fault: a late snapshot replaces a log that is ahead of it
    known: databendlabs/openraft pull 543, eBay/NuRaft pull 407
    edits:
      - in: raft/SnapshotReceiver
        replace: |-
          if (message.lastIndex() <= server.commitIndex
                || server.log.matches(message.lastIndex(), message.lastTerm())) {
        by: if (message.lastIndex() < server.log.baseIndex()) {
  - name: snapshot-with-an-old-membership
    fault: who installs a snapshot goes on to use the members that its old log had
    known: databendlabs/openraft issue 1808
    edits:
      - in: raft/SnapshotReceiver
        replace: server.useLatestConfiguration(context);
        by: ""
  - name: snapshot-beside-a-conflicting-log
    fault: a crash leaves a log behind a snapshot that conflicts with it
    known: databendlabs/openraft pull 559
    edits:
      - in: raft/RaftLog
        replace: return base <= storage.endPosition() && ((LogEntry) storage.read(base - 1)).term() == baseTerm;
        by: return base <= storage.endPosition();
  - name: snapshot-over-and-over
    fault: a leader sends a snapshot again to a follower that has it
    known: hashicorp/raft pull 704
    edits:
      - in: raft/SnapshotSender
        replace: "&& (matchIndex >= transfer.snapshot.lastIndex() || progress.nextIndex() > server.log.baseIndex())) {"
        by: "&& matchIndex > transfer.snapshot.lastIndex()) {"
  # members
  - name: removed-leader-goes-on
    fault: a leader that was removed goes on to lead when its removal is committed
    known: etcd-io/etcd issue 11038, canonical/raft issue 234
    edits:
      - in: raft/Membership
        replace: if (!configuration.isVoter(server.id)) { // 4.2.2
        by: if (configuration.voters().isEmpty()) {
  - name: learner-campaigns
    fault: a learner stands for election, and leads
    known: eBay/HomeStore issue 764
    edits:
      - in: raft/Configurations
        replace: if (entries.get(i).configuration.isVoter(server)) {
        by: if (entries.get(i).configuration.isMember(server)) {
  - name: one-majority-elects
    fault: a joint configuration elects with a majority of the old voters
    known: microsoft/CCF issue 3948
    edits:
      - in: raft/Quorum
        replace: return isMet(options, configuration.voters(), servers) && (!configuration.isJoint() || isMet(options, configuration.nextVoters(), servers));
        by: return isMet(options, configuration.voters(), servers);
  - name: one-majority-commits
    fault: a joint configuration commits with a majority of the old voters
    known: model of the dissertation, 4.3
    edits:
      - in: raft/MatchIndexes
        replace: |-
          return nextCounts == null
                ? counts.majorityIndex()
                : Math.min(counts.majorityIndex(), nextCounts.majorityIndex());
        by: return counts.majorityIndex();
  - name: changes-before-its-own-term
    fault: a leader changes members before it has committed an entry of its own term
    known: Ongaro on raft-dev in July 2015, bug in single-server membership changes
    edits:
      - in: raft/Membership
        replace: return server.commitIndex >= leader.firstIndex || (!options.ownTermFirst() && isCommitted());
        by: return isCommitted();
  - name: changes-two-at-once
    fault: begins a change of the members while another one is not committed
    known: model of the dissertation, 4.1
    edits:
      - in: raft/Membership
        replace: "} else if (!isSettled) {"
        by: "} else if (latest.isJoint()) {"
  - name: changes-without-a-joint-configuration
    fault: goes from one set of voters to any other in one step
    known: model of the dissertation, 4.3
    edits:
      - in: raft/Reconfiguration
        replace: "return changes == Changes.JOINT_CONSENSUS && voterDifference(from, to) > 0 ? from.jointWith(to) : to;"
        by: return to;
  - name: keeps-members-that-were-cut
    fault: goes on to use a configuration that was removed from its log
    known: model of the dissertation, 4.1
    edits:
      - in: raft/RaftLog
        replace: configurations.truncatedFrom(index);
        by: ""
  - name: uses-members-when-committed
    fault: a leader uses a new configuration later than from its appending on
    known: model of the dissertation, 4.1
    edits:
      - in: raft/Replication
        replace: server.useLatestConfiguration(context);
        by: ""
  # clients
  - name: executes-again
    fault: executes a request that comes again
    known: model of the dissertation, 6.3
    edits:
      - in: statemachine/Execution
        replace: if (known != null) {
        by: if (known != null && known == Outcome.DONE) {
      # the assertion would fire before the check exactly-once, which this mutant tests
      - in: statemachine/Session
        replace: checkSame(outcome(sequence), null, "an operation is executed once per session");
        by: ""
  - name: reads-before-its-own-term
    fault: a new leader answers reads from its commit index before it has committed anything
    known: etcd-io/etcd issue 7331, tikv/tikv pull 9239
    edits:
      - in: raft/Reads
        replace: long readIndex = Math.max(server.commitIndex, leader.firstIndex);
        by: long readIndex = server.commitIndex;
      - in: raft/Reads
        replace: "&& server.commitIndex >= leader.firstIndex"
        by: ""
  - name: reads-without-a-quorum
    fault: a leader answers reads without asking whether it still leads
    known: deventlab/d-engine issue 381
    edits:
      - in: raft/Reads
        replace: leader.reads.add(new PendingRead(from, request, requestId, readIndex, leader.confirmations.begun() + 1));
        by: leader.reads.add(new PendingRead(from, request, requestId, readIndex, leader.confirmations.done()));
  - name: old-answers-confirm-reads
    fault: an answer to an earlier heartbeat confirms a read that came after it
    known: etcd-io/etcd issue 20418
    edits:
      - in: raft/Confirmations
        replace: while (last < begun && rounds[slot(last + 1)] <= round) {
        by: while (last < begun) {
  - name: lease-of-a-fast-clock
    fault: a lease lasts as long as an election timeout, whatever clocks do
    known: model of the dissertation, 6.4.1
    edits:
      - in: raft/Reads
        replace: this.leaseNanos = server.options.leaseNanos();
        by: this.leaseNanos = server.options.electionTimeoutMin().toNanos();
  - name: lease-after-handing-over
    fault: a leader reads under its lease after it has told another to stand for election
    known: tikv/tikv pull 1595, databendlabs/openraft pull 1748
    edits:
      - in: raft/LeadershipTransfer
        replace: leader.leaseRevoked = true;
        by: ""
  - name: follower-reads-at-once
    fault: a follower answers reads before it has applied the log up to the leader's index
    known: model of the dissertation, 6.4
    edits:
      - in: raft/FollowerReads
        replace: while (read != null && read.readIndex <= lastApplied) {
        by: while (read != null) {
  - name: quiescent-follower-never-wakes
    fault: a quiescent follower ignores the notice that its leader has failed
    known: model of quiescence
    edits:
      - in: raft/Quiescence
        replace: role instanceof Leader || notice.peer() == Role.leaderKnownTo(role, server.id)
        by: role instanceof Leader
  - name: quiescent-leader-never-wakes
    fault: a quiescent leader ignores the notices about its followers
    known: model of quiescence
    edits:
      - in: raft/Quiescence
        replace: role instanceof Leader || notice.peer() == Role.leaderKnownTo(role, server.id)
        by: role instanceof Follower && notice.peer() == Role.leaderKnownTo(role, server.id)
  - name: quiesces-without-a-watch
    fault: a follower stops its election timer without watching its leader
    known: model of quiescence
    edits:
      - in: raft/Quiescence
        replace: watch(context, from);
        by: ""
  - name: wakes-without-election-timer
    fault: a follower that wakes does not restart its election timer
    known: model of quiescence
    edits:
      - in: raft/Quiescence
        replace: server.resetElectionTimer(context);
        by: ""
  - name: wakes-without-heartbeats
    fault: a leader that wakes does not resume its heartbeats
    known: model of quiescence
    edits:
      - in: raft/Quiescence
        replace: context.setTimer(RaftTimer.HEARTBEAT, 0);
        by: ""
  - name: requests-while-handing-over
    fault: a leader takes requests while it hands over
    known: model of the dissertation, 3.10
    edits:
      - in: raft/ClientRequestHandler
        replace: if (transfer.isInProgress()) {
        by: if (transfer.isInProgress() && deferred.size() > 1000) {
  - name: equal-election-timeouts
    fault: divides by the width of the range of election timeouts, which may be zero
    known: model of a configuration without randomized timeouts
    edits:
      - in: raft/Server
        replace: context.drawBetween(RaftPurpose.ELECTION_TIMEOUT, electionMinNanos, electionMaxNanos));
        by: >-
          electionMinNanos + context.drawBetween(RaftPurpose.ELECTION_TIMEOUT, electionMinNanos, electionMaxNanos)
          % (electionMaxNanos - electionMinNanos));
  - name: window-of-one-more-message
    fault: sends one message more than pipelineMessages allows
    known: model of an off-by-one error in flow control
    edits:
      - in: raft/Progress
        replace: '&& inFlight.messages() >= limits.pipelineMessages();'
        by: '&& inFlight.messages() > limits.pipelineMessages();'
  - name: majority-of-at-most-four
    fault: commits with four copies in a cluster of eight or more
    known: model of a counter that is too narrow
    edits:
      - in: raft/ReplicaCounts
        replace: this.majority = Quorum.REPLICATION.size(options, voters.cardinality());
        by: this.majority = Math.min(4, Quorum.REPLICATION.size(options, voters.cardinality()));
  - name: snapshot-discards-a-matching-log
    fault: a follower installs a snapshot although its log has the snapshot's last entry, and loses the entries after it
    known: model of Raft Figure 13, step 6
    edits:
      - in: raft/SnapshotReceiver
        replace: "|| server.log.matches(message.lastIndex(), message.lastTerm())"
        by: ""
  - name: ignores-a-deposed-leader
    fault: a server drops entries of an earlier term without a response
    known: model of Raft §5.1
    edits:
      - in: raft/AppendEntriesReceiver
        replace: context.send(from, new Rejected(server.term(), NO_ROUND, 0, 0));
        by: ""
  - name: responds-to-every-acknowledgment
    fault: a leader sends an empty message for each acknowledgment, which is acknowledged in turn
    known: model of a message storm
    edits:
      - in: raft/Replication
        replace: "} else if (probes && leader.progress[follower].awaitsAcknowledgement()) {"
        by: "} else {"
