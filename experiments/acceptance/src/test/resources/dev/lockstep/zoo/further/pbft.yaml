mutants:
- name: any-execution-resets-the-timer
  fault: any execution restarts the view-change timer, so a primary can starve a client
  known: model of TOCS §4.5
  edits:
  - in: pbft/ViewTimer
    replace: running && first != null && pool.isWaiting(first)
    by: 'false'
- name: replay-skips-older-prepared
  fault: a restart restores only the prepared records of the current view
  known: model of OSDI'99 §4.4
  edits:
  - in: pbft/CrashRecovery
    replace: slot.recover(prepared);
    by: if (prepared.view() == replica.view()) { slot.recover(prepared); }
- name: vouches-only-in-the-same-view
  fault: condition A2 ignores pre-prepares of later views
  known: model of TOCS Figure 4
  edits:
  - in: pbft/QuorumRule
    replace: slot.view() >= claim.view()
    by: slot.view() == claim.view()
- name: cached-reply-is-never-tentative
  fault: a repeated reply claims to be committed while it is tentative
  known: model of thesis §5.1.2
  edits:
  - in: pbft/RequestHandler
    replace: execution.isTentative()
    by: 'false'
- name: journal-cut-at-last-executed
  fault: a stable checkpoint discards the journal up to the last executed batch
  known: model of OSDI'99 §4.3
  edits:
  - in: pbft/Checkpoints
    replace: discardUpTo(context, state.sequence())
    by: discardUpTo(context, replica.executed)
