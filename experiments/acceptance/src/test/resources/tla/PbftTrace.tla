------------------------------ MODULE PbftTrace ------------------------------
(* Whether a recorded run is a behaviour of Pbft, as RaftTrace does it for Raft. *)
EXTENDS Pbft, Recorded

VARIABLE position    \* of the next event

Begin ==
    /\ position = 1
    /\ view = Start.view /\ inView = Start.inView /\ accepted = Start.accepted /\ prepared = Start.prepared
    /\ committed = Start.committed /\ checkpoints = Start.checkpoints /\ stable = Start.stable
    /\ viewChanges = Start.viewChanges /\ newView = Start.newView

Step(e) ==
    LET i == e.replica IN
    CASE e.event = "restart" -> Restart(i, e.view, e.sequence)
      [] e.event = "accept" -> Accept(i, e.view, e.sequence, e.digest)
      [] e.event = "prepare" -> Prepare(i, e.view, e.sequence, e.digest)
      [] e.event = "commit" -> Commit(i, e.view, e.sequence, e.digest)
      [] e.event = "checkpoint" -> TakeCheckpoint(i, e.sequence, e.digest)
      [] e.event = "stable" -> Stabilize(i, e.sequence, e.digest)
      [] e.event = "view change" -> StartViewChange(i, e.view)
      [] e.event = "new view" -> EnterView(i, e.view, [stable |-> e.sequence, chosen |-> e.chosen])

Follow ==
    /\ position <= Len(Trace)
    /\ position' = position + 1
    /\ Step(Trace[position])

State ==
    [view |-> view, inView |-> inView, accepted |-> accepted, prepared |-> prepared, committed |-> committed,
     checkpoints |-> checkpoints, stable |-> stable, viewChanges |-> viewChanges, newView |-> newView]

\* A window that is a behaviour comes here; another one is a deadlock before.
Arrive ==
    /\ position = Len(Trace) + 1
    /\ PrintT("state at the end") /\ PrintT(State) /\ PrintT("all of it")
    /\ UNCHANGED <<vars, position>>

Next == Follow \/ Arrive

=============================================================================
