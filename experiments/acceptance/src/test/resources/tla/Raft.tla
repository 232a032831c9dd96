-------------------------------- MODULE Raft --------------------------------
(*
  Raft without compaction and changes of members (extended paper, figure 2). Variables and actions follow the specification in
  appendix B of Diego Ongaro's dissertation, but for messages. There, a message is a record on its way; here, a server may act on
  all that somebody has said by then, late and repeated messages included:
    - a candidate asks with the log that it had when it became one             (asked)
    - a vote counts from the moment in which it was given                      (votes)
    - a leader sends any part of its log, which only grows                     (leaderLog, leaderCommit)
    - a server acknowledges what it has on disk and shares with its leader     (acknowledged)
  An entry is a pair <<term, command>>; a log begins at index 1.
*)
EXTENDS Integers, Sequences, FiniteSets, TLC

CONSTANTS Server, Terms

Nobody == -1
None == <<<<-1, -1>>>>    \* the log of a leader that there has not been

VARIABLES
    term, role, votedFor, log, commitIndex,     \* as in figure 2
    stored,                                     \* up to here, the log is on disk
    promised,                                   \* the latest <<term, vote>> that is on disk
    asked, votes, leaderLog, leaderCommit, acknowledged

vars == <<term, role, votedFor, log, commitIndex, stored, promised, asked, votes, leaderLog, leaderCommit, acknowledged>>

----------------------------------------------------------------------------

Least(a, b) == IF a < b THEN a ELSE b
Greatest(a, b) == IF a > b THEN a ELSE b
Largest(S) == CHOOSE a \in S : \A b \in S : a >= b

IsQuorum(S) == 2 * Cardinality(S) > Cardinality(Server)

LastTerm(l) == IF l = <<>> THEN 0 ELSE l[Len(l)][1]

HasLed(t) == leaderLog[t] # None

\* Up to which index two logs agree. By the log matching property one equal entry is enough (5.3).
Common(a, b) == Largest({0} \cup {n \in 1..Least(Len(a), Len(b)) : a[n] = b[n]})

\* What each server may have told the leader of its term by now.
Acknowledge ==
    acknowledged' = [t \in Terms |-> [i \in Server |->
        IF term'[i] = t /\ leaderLog'[t] # None
        THEN Greatest(acknowledged[t][i], Least(stored'[i], Common(log'[i], leaderLog'[t])))
        ELSE acknowledged[t][i]]]

----------------------------------------------------------------------------

\* A term comes into being when a server adds one to its own; from then on others may hear of it (5.1).
EnterTerm(i, t) ==
    /\ t > term[i]
    /\ t = term[i] + 1 \/ \E j \in Server : term[j] >= t
    /\ term' = [term EXCEPT ![i] = t]
    /\ role' = [role EXCEPT ![i] = "follower"]
    /\ votedFor' = [votedFor EXCEPT ![i] = Nobody]
    /\ UNCHANGED <<log, commitIndex, stored, promised, asked, votes, leaderLog, leaderCommit>>

\* 5.2: a server that hears of no leader asks for votes.
BecomeCandidate(i) ==
    /\ role[i] # "leader"
    /\ votedFor[i] = Nobody
    /\ role' = [role EXCEPT ![i] = "candidate"]
    /\ asked' = asked \cup {<<term[i], i, LastTerm(log[i]), Len(log[i])>>}
    /\ UNCHANGED <<term, votedFor, log, commitIndex, stored, promised, votes, leaderLog, leaderCommit>>

BecomeFollower(i) ==
    /\ role' = [role EXCEPT ![i] = "follower"]
    /\ UNCHANGED <<term, votedFor, log, commitIndex, stored, promised, asked, votes, leaderLog, leaderCommit>>

\* 5.2 and 5.4.1: one vote a term, for who has all that the voter has.
Vote(i, candidate) ==
    /\ votedFor[i] \in {Nobody, candidate}
    /\ \E request \in asked :
        /\ request[1] = term[i] /\ request[2] = candidate
        /\ \/ request[3] > LastTerm(log[i])
           \/ request[3] = LastTerm(log[i]) /\ request[4] >= Len(log[i])
    /\ votedFor' = [votedFor EXCEPT ![i] = candidate]
    /\ votes' = votes \cup {<<term[i], i, candidate>>}
    /\ UNCHANGED <<term, role, log, commitIndex, stored, promised, asked, leaderLog, leaderCommit>>

\* The disk has term and vote.
Promise(i, t, candidate) ==
    /\ <<t, candidate>> = <<term[i], votedFor[i]>>
    /\ promised' = [promised EXCEPT ![i] = <<t, candidate>>]
    /\ UNCHANGED <<term, role, votedFor, log, commitIndex, stored, asked, votes, leaderLog, leaderCommit>>

BecomeLeader(i) ==
    /\ role[i] = "candidate"
    /\ IsQuorum({j \in Server : <<term[i], j, i>> \in votes})
    /\ ~HasLed(term[i])
    /\ role' = [role EXCEPT ![i] = "leader"]
    /\ leaderLog' = [leaderLog EXCEPT ![term[i]] = log[i]]
    /\ UNCHANGED <<term, votedFor, log, commitIndex, stored, promised, asked, votes, leaderCommit>>

\* 5.3: a leader appends entries of its own term.
AppendAsLeader(i, first, entries) ==
    /\ role[i] = "leader"
    /\ first = Len(log[i]) + 1
    /\ \A n \in 1..Len(entries) : entries[n][1] = term[i]
    /\ log' = [log EXCEPT ![i] = @ \o entries]
    /\ leaderLog' = [leaderLog EXCEPT ![term[i]] = log'[i]]
    /\ UNCHANGED <<term, role, votedFor, commitIndex, stored, promised, asked, votes, leaderCommit>>

\* 5.3: a follower appends what its leader has, behind an entry that both have.
AppendAsFollower(i, first, entries) ==
    LET theirs == leaderLog[term[i]] last == first + Len(entries) - 1 IN
    /\ role[i] # "leader"
    /\ HasLed(term[i])
    /\ first = Len(log[i]) + 1
    /\ last <= Len(theirs)
    /\ entries = SubSeq(theirs, first, last)
    /\ IF first = 1 THEN TRUE ELSE log[i][first - 1][1] = theirs[first - 1][1]
    /\ log' = [log EXCEPT ![i] = @ \o entries]
    /\ UNCHANGED <<term, role, votedFor, commitIndex, stored, promised, asked, votes, leaderLog, leaderCommit>>

\* 5.3: a follower removes an entry that is in conflict with the leader's, and all behind it.
Truncate(i, from) ==
    LET theirs == leaderLog[term[i]] IN
    /\ role[i] # "leader"
    /\ HasLed(term[i])
    /\ from > commitIndex[i] /\ from <= Len(log[i]) /\ from <= Len(theirs)
    /\ log[i][from][1] # theirs[from][1]
    /\ log' = [log EXCEPT ![i] = SubSeq(@, 1, from - 1)]
    /\ stored' = [stored EXCEPT ![i] = Least(@, from - 1)]
    /\ UNCHANGED <<term, role, votedFor, commitIndex, promised, asked, votes, leaderLog, leaderCommit>>

Store(i, index) ==
    /\ index >= stored[i] /\ index <= Len(log[i])
    /\ stored' = [stored EXCEPT ![i] = index]
    /\ UNCHANGED <<term, role, votedFor, log, commitIndex, promised, asked, votes, leaderLog, leaderCommit>>

\* 5.3 and 5.4.2: a leader counts who has an entry of its own term.
CommitAsLeader(i, index) ==
    /\ role[i] = "leader"
    /\ index > commitIndex[i] /\ index <= Len(log[i])
    /\ log[i][index][1] = term[i]
    /\ IsQuorum({j \in Server : acknowledged[term[i]][j] >= index})
    /\ commitIndex' = [commitIndex EXCEPT ![i] = index]
    /\ leaderCommit' = [leaderCommit EXCEPT ![term[i]] = Greatest(@, index)]
    /\ UNCHANGED <<term, role, votedFor, log, stored, promised, asked, votes, leaderLog>>

\* 5.3: a follower learns it for the part of its log that it shares with the leader.
CommitAsFollower(i, index) ==
    /\ role[i] # "leader"
    /\ HasLed(term[i])
    /\ index > commitIndex[i]
    /\ index <= leaderCommit[term[i]]
    /\ index <= Common(log[i], leaderLog[term[i]])
    /\ commitIndex' = [commitIndex EXCEPT ![i] = index]
    /\ UNCHANGED <<term, role, votedFor, log, stored, promised, asked, votes, leaderLog, leaderCommit>>

\* A server starts from its disk. What was promised and stored is there. Behind that, the disk may have what was being written, or
\* removed, when the server stopped. A vote that is gone has never left the server.
Restart(i, t, candidate, entries) ==
    /\ t \in promised[i][1]..term[i]
    /\ \/ t = promised[i][1] /\ candidate = promised[i][2]
       \/ t = term[i] /\ candidate = votedFor[i]
       \/ t > promised[i][1] /\ candidate \in {Nobody} \cup {c \in Server : <<t, i, c>> \in votes}
    /\ Len(entries) >= stored[i]
    /\ SubSeq(entries, 1, stored[i]) = SubSeq(log[i], 1, stored[i])
    /\ \A n \in stored[i] + 1 .. Len(entries) :
        \E l \in {log[i]} \cup {leaderLog[s] : s \in Terms} : n <= Len(l) /\ entries[n] = l[n]
    /\ term' = [term EXCEPT ![i] = t]
    /\ role' = [role EXCEPT ![i] = "follower"]
    /\ votedFor' = [votedFor EXCEPT ![i] = candidate]
    /\ votes' = {v \in votes : v[2] # i \/ v[1] < t \/ v = <<t, i, candidate>>}
    /\ log' = [log EXCEPT ![i] = entries]
    /\ commitIndex' = [commitIndex EXCEPT ![i] = 0]
    /\ UNCHANGED <<stored, promised, asked, leaderLog, leaderCommit>>

----------------------------------------------------------------------------

ElectedByQuorum ==
    \A i \in Server : role[i] = "leader" => IsQuorum({j \in Server : <<term[i], j, i>> \in votes})

LeadersHaveTheirLog ==
    \A i \in Server : role[i] = "leader" => log[i] = leaderLog[term[i]]

StateMachineSafety ==
    \A i, j \in Server :
        LET n == Least(commitIndex[i], commitIndex[j]) IN SubSeq(log[i], 1, n) = SubSeq(log[j], 1, n)

=============================================================================
