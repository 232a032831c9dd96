------------------------------ MODULE RaftTrace ------------------------------
(*
  Whether a recorded run is a behaviour of Raft: each event must be a step that the specification allows in the state which the events
  before it have led to. The module Recorded has a window of the run: Trace, its events, and Start, the state at its beginning, which
  is the one that the window before has printed at its end.
*)
EXTENDS Raft, Recorded

VARIABLE position    \* of the next event

Begin ==
    /\ position = 1
    /\ term = Start.term /\ role = Start.role /\ votedFor = Start.votedFor /\ log = Start.log
    /\ commitIndex = Start.commitIndex /\ stored = Start.stored /\ promised = Start.promised
    /\ asked = Start.asked /\ votes = Start.votes /\ leaderLog = Start.leaderLog
    /\ leaderCommit = Start.leaderCommit /\ acknowledged = Start.acknowledged

Step(e) ==
    LET i == e.server IN
    CASE e.event = "restart" -> Restart(i, e.term, e.candidate, e.entries)
      [] e.event = "term" -> EnterTerm(i, e.term)
      [] e.event = "candidate" -> BecomeCandidate(i)
      [] e.event = "follower" -> BecomeFollower(i)
      [] e.event = "vote" -> e.term = term[i] /\ Vote(i, e.candidate)
      [] e.event = "promise" -> Promise(i, e.term, e.candidate)
      [] e.event = "leader" -> e.term = term[i] /\ BecomeLeader(i)
      [] e.event = "append" -> AppendAsLeader(i, e.index, e.entries) \/ AppendAsFollower(i, e.index, e.entries)
      [] e.event = "truncate" -> Truncate(i, e.index)
      [] e.event = "store" -> Store(i, e.index)
      [] e.event = "commit" -> CommitAsLeader(i, e.index) \/ CommitAsFollower(i, e.index)

Follow ==
    /\ position <= Len(Trace)
    /\ position' = position + 1
    /\ Step(Trace[position])
    /\ Acknowledge

State ==
    [term |-> term, role |-> role, votedFor |-> votedFor, log |-> log, commitIndex |-> commitIndex, stored |-> stored,
     promised |-> promised, asked |-> asked, votes |-> votes, leaderLog |-> leaderLog, leaderCommit |-> leaderCommit,
     acknowledged |-> acknowledged]

\* A window that is a behaviour comes here; another one is a deadlock before.
Arrive ==
    /\ position = Len(Trace) + 1
    /\ PrintT("state at the end") /\ PrintT(State) /\ PrintT("all of it")
    /\ UNCHANGED <<vars, position>>

Next == Follow \/ Arrive

=============================================================================
