-------------------------------- MODULE Pbft --------------------------------
(*
  The normal case and the view change of PBFT (Castro and Liskov, OSDI'99, 4.2 to 4.4) with correct replicas only. As in Raft.tla, a
  replica may act on all that somebody has said by then: to accept a pre-prepare is to say so by a prepare, to be prepared is to say so
  by a commit. Requests, execution and the transfer of state are left out; who gets a checkpoint from others has it from then on.
*)
EXTENDS Integers, Sequences, FiniteSets, TLC

CONSTANTS Replica, Views, NullBatch

None == [stable |-> -1, chosen |-> <<>>]    \* the beginning of a view that there has not been

VARIABLES
    view, inView,                       \* of each replica; between two views it is in none
    accepted, prepared, committed,      \* <<view, sequence, digest, replica>>
    checkpoints,                        \* <<sequence, digest, replica>>
    stable,                             \* sequence number of each replica's stable checkpoint
    viewChanges,                        \* what replicas said when they gave up a view
    newView                             \* what each view began with

vars == <<view, inView, accepted, prepared, committed, checkpoints, stable, viewChanges, newView>>

----------------------------------------------------------------------------

Faulty == (Cardinality(Replica) - 1) \div 3
Quorum == (Cardinality(Replica) + Faulty) \div 2 + 1
Primary(v) == v % Cardinality(Replica)
Largest(S) == CHOOSE a \in S : \A b \in S : a >= b

Who(messages, v, n, d) == {i \in Replica : <<v, n, d, i>> \in messages}

\* What a view began with for a sequence number; 0 if nothing.
Chosen(v, n) ==
    LET begun == newView[v] IN
    IF n > begun.stable /\ n <= begun.stable + Len(begun.chosen) THEN begun.chosen[n - begun.stable] ELSE 0

----------------------------------------------------------------------------

\* 4.2: the primary gives a batch its place; the others take it if they have none there. A new view keeps what it began with (4.4).
Accept(i, v, n, d) ==
    /\ view[i] = v /\ inView[i]
    /\ n > stable[i]
    /\ \A a \in accepted : a[1] = v /\ a[2] = n => a[3] = d
    /\ Chosen(v, n) \in {0, d}
    /\ i = Primary(v) \/ Chosen(v, n) = d \/ <<v, n, d, Primary(v)>> \in accepted
    /\ accepted' = accepted \cup {<<v, n, d, i>>}
    /\ UNCHANGED <<view, inView, prepared, committed, checkpoints, stable, viewChanges, newView>>

Prepare(i, v, n, d) ==
    /\ view[i] = v /\ inView[i]
    /\ <<v, n, d, i>> \in accepted
    /\ Cardinality(Who(accepted, v, n, d)) >= Quorum
    /\ prepared' = prepared \cup {<<v, n, d, i>>}
    /\ UNCHANGED <<view, inView, accepted, committed, checkpoints, stable, viewChanges, newView>>

Commit(i, v, n, d) ==
    /\ <<v, n, d, i>> \in prepared
    /\ Cardinality(Who(prepared, v, n, d)) >= Quorum
    /\ committed' = committed \cup {<<v, n, d, i>>}
    /\ UNCHANGED <<view, inView, accepted, prepared, checkpoints, stable, viewChanges, newView>>

\* 4.3: of what it has executed, or of what others have.
TakeCheckpoint(i, n, d) ==
    /\ \/ \A m \in stable[i] + 1 .. n : \E c \in committed : c[2] = m /\ c[4] = i
       \/ Cardinality({j \in Replica : <<n, d, j>> \in checkpoints}) > Faulty
    /\ checkpoints' = checkpoints \cup {<<n, d, i>>}
    /\ UNCHANGED <<view, inView, accepted, prepared, committed, stable, viewChanges, newView>>

Stabilize(i, n, d) ==
    /\ n > stable[i]
    /\ Cardinality({j \in Replica : <<n, d, j>> \in checkpoints}) >= Quorum
    /\ stable' = [stable EXCEPT ![i] = n]
    /\ UNCHANGED <<view, inView, accepted, prepared, committed, checkpoints, viewChanges, newView>>

\* 4.4: a replica says what is prepared there behind its stable checkpoint; for each place, in the latest view.
StartViewChange(i, v) ==
    LET own == {p \in prepared : p[4] = i /\ p[2] > stable[i]} IN
    /\ v > view[i]
    /\ view' = [view EXCEPT ![i] = v]
    /\ inView' = [inView EXCEPT ![i] = FALSE]
    /\ viewChanges' = viewChanges \cup {
        [view |-> v, replica |-> i, stable |-> stable[i],
         prepared |-> {p \in own : \A q \in own : q[2] = p[2] => q[1] <= p[1]}]}
    /\ UNCHANGED <<accepted, prepared, committed, checkpoints, stable, newView>>

\* 4.4: what follows from the view changes of a quorum.
Follows(quorum, begun) ==
    LET all == UNION {c.prepared : c \in quorum}
        first == Largest({c.stable : c \in quorum})
        last == Largest({first} \cup {p[2] : p \in all})
        At(n) == {p \in all : p[2] = n}
    IN
    /\ begun.stable = first
    /\ Len(begun.chosen) = last - first
    /\ \A n \in first + 1 .. last :
        begun.chosen[n - first] =
            IF At(n) = {} THEN NullBatch ELSE (CHOOSE p \in At(n) : \A q \in At(n) : q[1] <= p[1])[3]

EnterView(i, v, begun) ==
    /\ v > view[i] \/ (v = view[i] /\ ~inView[i])
    /\ IF newView[v] # None
       THEN newView[v] = begun
       ELSE /\ i = Primary(v)
            /\ \E quorum \in SUBSET {c \in viewChanges : c.view = v} :
                Cardinality(quorum) >= Quorum /\ Follows(quorum, begun)
    /\ view' = [view EXCEPT ![i] = v]
    /\ inView' = [inView EXCEPT ![i] = TRUE]
    /\ newView' = [newView EXCEPT ![v] = begun]
    /\ UNCHANGED <<accepted, prepared, committed, checkpoints, stable, viewChanges>>

\* A replica goes on from its disk, which has all that it has said.
Restart(i, v, n) ==
    /\ v = view[i] /\ n = stable[i]
    /\ UNCHANGED vars

----------------------------------------------------------------------------

Agreement == \A a, b \in committed : a[2] = b[2] => a[3] = b[3]

=============================================================================
