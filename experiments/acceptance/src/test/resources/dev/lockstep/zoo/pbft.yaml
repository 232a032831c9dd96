habitats:
  - scenario: pbft-byzantine
    set: [eventLimit=2000000]
  - scenario: pbft-under-faults
    set: [eventLimit=2000000]
  - scenario: pbft-byzantine
    set:
      - eventLimit=2000000
      - nodes=5
      - options.viewChangeTimeout=20ms
  - scenario: pbft-byzantine
    set:
      - eventLimit=2000000
      - options.authentication=SIGNATURES
      - options.optimizations.tentative=true
  # with honest clients answers can be judged by themselves; reads at once need all correct replicas, so nothing is due
  - scenario: pbft-byzantine
    set:
      - eventLimit=2000000
      - randomFaults.byzantine.clientFaults=0
      - randomFaults.byzantine.faults=6
      - checks.linearizability=true
      - checks.synchronousHop=null
      - options.optimizations.tentative=true
      - options.optimizations.readOnly=true
      - duration=12s
mutants:
  # ordering
  - name: commits-with-too-few
    fault: commits a batch with one commit less than a quorum
    known: model of OSDI'99 §4.2
    edits:
      - in: pbft/Ordering
        replace: commitsNeeded = replica.quorums.quorum();
        by: commitsNeeded = replica.quorums.quorum() - 1;
  - name: prepares-with-too-few
    fault: takes a batch for prepared with one prepare less than it takes
    known: model of OSDI'99 §4.2
    edits:
      - in: pbft/Ordering
        replace: preparesNeeded = replica.quorums.prepares();
        by: preparesNeeded = replica.quorums.prepares() - 1;
  - name: quorum-of-three-f-plus-one
    fault: takes 2 f + 1 for a quorum whatever the number of replicas
    known: klaytn/klaytn issue 1403
    edits:
      - in: pbft/Quorums
        replace: return QuorumSizes.quorum(replicas, faulty);
        by: return 2 * faulty() + 1;
  - name: primary-among-the-first-f
    fault: rotates the primary among f replicas, which may all be faulty
    known: model of OSDI'99 §4
    edits:
      - in: pbft/Quorums
        replace: return (int) (view % replicas);
        by: return (int) (view % faulty);
  - name: prepares-of-anything
    fault: counts prepares of other batches
    known: model of OSDI'99 §4.2
    edits:
      - in: pbft/Ordering
        replace: slot.prepares.count(slot.digest) >= preparesNeeded
        by: slot.prepares.count(slot.prepares.leading()) >= preparesNeeded
  - name: commits-to-anything
    fault: counts commits to other batches
    known: model of OSDI'99 §4.2
    harmless: >-
      a replica counts commits for what is prepared there; a quorum that commits to something else in that view would have
      prepared that, and no two batches are prepared in one place
    edits:
      - in: pbft/Ordering
        replace: "&& slot.commits.count(slot.digest) >= commitsNeeded"
        by: "&& slot.commits.count(slot.commits.leading()) >= commitsNeeded"
  - name: counts-votes-twice
    fault: counts a vote again when it comes again
    known: model of OSDI'99 §4.2
    edits:
      - in: pbft/Votes
        replace: if ((voters[word] & bit) != 0) {
        by: if (count < 0) {
  - name: takes-a-second-pre-prepare
    fault: accepts another batch in the place of one that it has prepared in the same view
    known: model of OSDI'99 §4.2
    edits:
      - in: pbft/Ordering
        replace: if (slot == null || from != replica.primary() || slot.stage != Stage.EMPTY) {
        by: if (slot == null || from != replica.primary() || slot.stage == Stage.COMMITTED) {
  - name: anybody-orders
    fault: accepts pre-prepares of backups
    known: model of OSDI'99 §4.2
    edits:
      - in: pbft/Ordering
        replace: if (slot == null || from != replica.primary() || slot.stage != Stage.EMPTY) {
        by: if (slot == null || slot.stage != Stage.EMPTY) {
  - name: takes-digests-on-trust
    fault: does not compare a batch with the digest that the primary names
    known: model of OSDI'99 §4.2
    edits:
      - in: pbft/Ordering
        replace: "&& batch.digest() == message.digest()) {"
        by: ") {"
  - name: takes-requests-on-trust
    fault: orders requests without looking whether their clients made them
    known: model of OSDI'99 §4.1
    edits:
      - in: pbft/BatchAssembly
        replace: authentic &= isInPool(request) || replica.authentication.accepts(context, request);
        by: authentic &= isInPool(request) || replica.id >= 0;
  - name: no-high-watermark
    fault: orders further ahead of its stable checkpoint than its log has room
    known: model of OSDI'99 §4.3
    edits:
      - in: pbft/SlotLog
        replace: high = Math.min(low + distance, limit);
        by: high = Math.min(low + 2 * distance, limit);
  - name: nothing-is-sent-again
    fault: does not send again what others lack
    known: model of the thesis, 5.2
    edits:
      - in: pbft/MessageRetransmission
        replace: sendSlots(context, from, message.settledSequence(), context.monotonicNanos() - intervalNanos);
        by: ""
  # clients
  - name: one-reply-is-enough
    fault: a client believes the first reply
    known: model of OSDI'99 §4.1
    edits:
      - in: pbft/client/PbftClient
        replace: lane.result(reply, replyQuorum, quorums.quorum());
        by: lane.result(reply, 1, quorums.quorum());
  - name: tentative-replies-of-few
    fault: a client takes f + 1 tentative replies, or f + 1 to a read, for enough
    known: model of the thesis, 5.1.2 and 5.1.3
    edits:
      - in: pbft/client/PbftClient
        replace: lane.result(reply, replyQuorum, quorums.quorum());
        by: lane.result(reply, replyQuorum, replyQuorum);
  - name: reads-what-is-tentative
    fault: answers reads from a state with a batch in it that is not committed
    known: model of the thesis, 5.1.3
    harmless: >-
      a batch counts as told to clients before it is executed tentatively, and is the one behind the last that is committed; so
      while it is in the state, the other half of the condition does not hold either
    edits:
      - in: pbft/Execution
        replace: return tentative == null && replica.executed >= repliedUpTo;
        by: return replica.executed >= repliedUpTo;
  - name: reads-at-any-time
    fault: answers reads from whatever state it has
    known: model of the thesis, 5.1.3
    edits:
      - in: pbft/Execution
        replace: return tentative == null && replica.executed >= repliedUpTo;
        by: return repliedUpTo >= 0;
  - name: reads-behind-what-was-told
    fault: answers reads after a restart from a state without what it told clients before
    known: model of the thesis, 5.1.3
    edits:
      - in: pbft/Execution
        replace: return tentative == null && replica.executed >= repliedUpTo;
        by: return tentative == null;
  - name: executes-again
    fault: executes a request that comes again
    known: model of OSDI'99 §4.1
    edits:
      - in: pbft/Execution
        replace: if (table.isExecuted(index, request.timestamp())) {
        by: if (table.isExecuted(index, request.timestamp() + 1)) {
  - name: tentative-stays
    fault: takes a batch back without its effect on the state
    known: model of the thesis, 5.1.2
    edits:
      - in: pbft/Execution
        replace: machine.restore(undone.machineBefore);
        by: ""
  # view changes
  - name: drops-what-is-prepared
    fault: says in view changes that nothing is prepared
    known: johnhenry/raijin issue 8
    edits:
      - in: pbft/ViewChangeBuilder
        replace: prepared.add(latest);
        by: ""
  - name: forgets-earlier-views
    fault: forgets with each new view what was prepared in the one before
    known: model of OSDI'99 §4.4
    edits:
      - in: pbft/Slot
        replace: chosen = false;
        by: chosen = false; prepared = null;
  - name: new-view-on-trust
    fault: enters a new view without looking whether it follows from the view changes
    known: boscore/bos pull 166
    edits:
      - in: pbft/AcknowledgedNewViews
        replace: "return new Candidate(newView, viewChanges, isConsistent ? decision : null);"
        by: "return new Candidate(newView, viewChanges, new NewViewRule.Decision(newView.stable(), List.of(), newView.chosen()));"
  - name: certificates-on-trust
    fault: believes a view change without looking at its certificates
    known: boscore/bos pull 166
    edits:
      - in: pbft/CertificateRule
        replace: if (certificate == null || !certificate.proves(quorums, slot.view(), slot.sequence(), slot.digest())) {
        by: if (certificate == null) {
  - name: one-claim-is-enough
    fault: orders again what a single replica says to be prepared
    known: model of TOCS §4.5, condition A2
    edits:
      - in: pbft/QuorumRule
        replace: "} else if (isUncontested(viewChanges, claim) && isPrePrepared(viewChanges, claim)) {"
        by: "} else if (isUncontested(viewChanges, claim)) {"
  - name: the-first-claim-wins
    fault: of several batches that are said to be prepared, chooses one of an earlier view
    known: model of TOCS §4.5, condition A1
    edits:
      - in: pbft/QuorumRule
        replace: "} else if (isUncontested(viewChanges, claim) && isPrePrepared(viewChanges, claim)) {"
        by: "} else if (isPrePrepared(viewChanges, claim)) {"
  - name: the-earliest-certificate-wins
    fault: of several certificates for one place, chooses that of the earliest view
    known: model of OSDI'99 §4.4
    edits:
      - in: pbft/CertificateRule
        replace: known.view() < slot.view()
        by: known.view() > slot.view()
  - name: null-in-the-place-of-a-batch
    fault: puts a null batch where only f + 1 say that nothing is prepared
    known: model of TOCS §4.5, condition B
    edits:
      - in: pbft/QuorumRule
        replace: "return unprepared >= quorums.quorum() ? new Chosen(sequence, Batch.NULL.digest()) : null;"
        by: "return unprepared >= quorums.weak() ? new Chosen(sequence, Batch.NULL.digest()) : null;"
  - name: timeout-does-not-double
    fault: waits for each primary as long as for the one before
    known: model of OSDI'99 §4.4
    edits:
      - in: pbft/ViewTimer
        replace: timeoutNanos << doublings
        by: timeoutNanos
  - name: joins-nobody
    fault: does not join f + 1 others who want a later view
    known: model of OSDI'99 §4.5.2
    edits:
      - in: pbft/ViewChanges
        replace: if (ahead >= replica.quorums.weak()) {
        by: if (ahead >= replica.quorums.replicas()) {
  - name: waits-for-a-new-view-for-ever
    fault: starts no timer in a view change, so the cluster stops if the next primary stays down
    known: model of OSDI'99 §4.5.2
    edits:
      - in: pbft/ViewChanges
        replace: timer.quorumRequestedView(context);
        by: if (unsentNewView != null) { timer.quorumRequestedView(context); }
  # checkpoints and disks
  - name: checkpoint-of-few
    fault: takes a checkpoint for stable when f + 1 replicas have it
    known: model of OSDI'99 §4.3
    edits:
      - in: pbft/Checkpoints
        replace: tally.votes.count(state.digest()) >= replica.quorums.quorum()
        by: tally.votes.count(state.digest()) >= replica.quorums.weak()
  - name: state-on-trust
    fault: takes pages of a state without comparing their digests
    known: model of the thesis, 5.3
    edits:
      - in: pbft/PartitionFetcher
        replace: return data.content().digest(response.sequence()) == fetch.digest;
        by: return data.content().digest(response.sequence()) != 0;
  - name: speaks-before-its-disk
    fault: sends messages before the disk has what they rest on
    known: model of the thesis, 4.1
    edits:
      - in: pbft/Journal
        replace: if (persistence != Persistence.BACKGROUND || (!unsynced && waiting.isEmpty())) {
        by: if (persistence != Persistence.BACKGROUND || waiting.isEmpty()) {
  - name: speaks-from-a-cache
    fault: says again after a restart what it found, before that is on disk
    known: a bug of ours, which swarm found with seed 477
    edits:
      - in: pbft/PbftNode
        replace: journal.syncRecoveredData(context);
        by: ""
  - name: commits-before-its-disk
    fault: commits and answers before its own commit is on disk
    known: model of the thesis, 4.1
    edits:
      - in: pbft/Ordering
        replace: "&& slot.commits.has(replica.id)) {"
        by: ") {"

  # validation of nested proofs
  - name: new-view-counts-duplicates
    fault: counts the same view change several times in a signed new-view
    known: model of OSDI'99 §4.4
    edits:
      - in: pbft/SignedNewViews
        replace: return distinct >= replica.quorums.quorum() && distinct == message.viewChanges().size();
        by: return message.viewChanges().size() >= replica.quorums.quorum();
  - name: new-view-names-duplicates
    fault: counts the same sender several times among the view changes that a new-view names
    known: model of TOCS §4.5.4
    edits:
      - in: pbft/AcknowledgedNewViews
        replace: return senders.cardinality() >= replica.quorums.quorum() && senders.cardinality() == named.size();
        by: return named.size() >= replica.quorums.quorum();
  - name: new-view-of-other-views
    fault: accepts view changes for other views in a new-view
    known: model of OSDI'99 §4.4
    edits:
      - in: pbft/SignedNewViews
        replace: if (viewChange.view() != message.view() || !replica.quorums.contains(from)) {
        by: if (!replica.quorums.contains(from)) {
  - name: certificate-counts-duplicates
    fault: counts the same prepare several times in a certificate
    known: model of OSDI'99 §4.4
    edits:
      - in: pbft/Certificate
        replace: backups.set(prepare.replica());
        by: backups.set(backups.length());
  - name: certificate-of-any-view
    fault: does not compare the view of a certificate with the claimed one
    known: model of OSDI'99 §4.4
    edits:
      - in: pbft/Certificate
        replace: return prePrepare.view() == view && prePrepare.sequence() == sequence
        by: return prePrepare.sequence() == sequence
  - name: certificate-of-any-sequence
    fault: does not compare the sequence number of a certificate with the claimed one
    known: model of OSDI'99 §4.4
    edits:
      - in: pbft/Certificate
        replace: '&& prePrepare.sequence() == sequence'
        by: '&& true'
  - name: certificate-of-any-digest
    fault: does not compare the digest of a certificate with the claimed one
    known: model of OSDI'99 §4.4
    edits:
      - in: pbft/Certificate
        replace: '&& prePrepare.digest() == digest'
        by: '&& true'
  - name: certificate-of-any-prepares
    fault: counts prepares for other batches in a certificate
    known: model of OSDI'99 §4.4
    edits:
      - in: pbft/Certificate
        replace: '&& prepare.digest() == prePrepare.digest()'
        by: '&& true'
  - name: proof-counts-duplicates
    fault: counts the same checkpoint message several times in the proof of a stable checkpoint
    known: model of OSDI'99 §4.3
    edits:
      - in: pbft/CertificateRule
        replace: replicas.set(message.replica());
        by: replicas.set(replicas.length());
  - name: proof-of-any-digest
    fault: does not compare the digests in the proof of a stable checkpoint with the claimed one
    known: model of OSDI'99 §4.3
    edits:
      - in: pbft/CertificateRule
        replace: '&& message.digest() == stable.digest()'
        by: '&& true'
  - name: ring-rounded-down
    fault: has too few slots for a watermark distance that is not a power of two
    known: model of OSDI'99 §4.3
    edits:
      - in: pbft/SlotLog
        replace: Integer.highestOneBit(Math.max(1, 2 * watermarkDistance - 1))
        by: Integer.highestOneBit(watermarkDistance)
