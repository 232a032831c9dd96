mutants:
  - name: restarts-in-the-last-active-view
    fault: a replica that restarts during a view change returns to the view that it has left
    known: vmware/concord-bft pull 805
    edits:
      - in: pbft/ViewChanges
        replace: save(context, new SavedView(newView, null, List.of(viewChange)));
        by: ""
  - name: view-change-is-sent-once
    fault: a lost view-change message is never sent again
    known: hyperledger-archives/fabric issue 1917
    edits:
      - in: pbft/ViewChanges
        replace: replica.multicast(context, sentViewChange);
        by: ""
      - in: pbft/ViewChanges
        replace: context.send(to, sentViewChange);
        by: ""
  - name: builds-a-new-view-twice
    fault: a further view-change message makes the primary send a second new-view message
    known: hyperledger-archives/sawtooth-pbft pull 98
    edits:
      - in: pbft/ViewChanges
        replace: if (replica.primary() == replica.id && unsentNewView == null) {
        by: if (replica.primary() == replica.id) {
