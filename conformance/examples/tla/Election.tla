---- MODULE Election ----
(* Raft's leader election among three servers. Compare spec/examples/raft.mu. *)
EXTENDS Integers, FiniteSets
CONSTANTS Terms, Reboots, Duplicates
VARIABLES server, messages, reboots, duplicates

Servers == 1..3
Nobody == 0
Follower(term, votedFor) == [role |-> "follower", term |-> term, votedFor |-> votedFor, votes |-> {}]
To(others, type, from, term) == [type : {type}, from : {from}, to : others \ {from}, term : {term}]

Init == server = [s \in Servers |-> Follower(0, Nobody)] /\ messages = {} /\ reboots = 0 /\ duplicates = 0

Timeout(s) ==
  LET term == server[s].term + 1 IN
  /\ server[s].role # "leader" /\ term <= Terms
  /\ server' = [server EXCEPT ![s] = [role |-> "candidate", term |-> term, votedFor |-> s, votes |-> {s}]]
  /\ messages' = messages \cup To(Servers, "request", s, term)
  /\ UNCHANGED <<reboots, duplicates>>

(* The new state of the receiver, and what it sends. *)
Reaction(m) ==
  LET me == IF m.term > server[m.to].term THEN Follower(m.term, Nobody) ELSE server[m.to]
      votes == me.votes \cup {m.from}
  IN IF m.term < me.term THEN <<me, {}>> ELSE
     CASE m.type = "request" /\ me.votedFor \in {Nobody, m.from} ->
            <<[me EXCEPT !.votedFor = m.from], To({m.from}, "vote", m.to, m.term)>>
       [] m.type = "vote" /\ me.role = "candidate" ->
            IF 2 * Cardinality(votes) > Cardinality(Servers)
            THEN <<[me EXCEPT !.votes = votes, !.role = "leader"], To(Servers, "heartbeat", m.to, m.term)>>
            ELSE <<[me EXCEPT !.votes = votes], {}>>
       [] m.type = "heartbeat" /\ me.role = "candidate" -> <<Follower(me.term, me.votedFor), {}>>
       [] OTHER -> <<me, {}>>

Receive(m) ==
  LET reaction == Reaction(m) IN
  /\ server' = [server EXCEPT ![m.to] = reaction[1]]
  /\ \/ messages' = (messages \ {m}) \cup reaction[2] /\ UNCHANGED duplicates
     \/ duplicates < Duplicates /\ messages' = messages \cup reaction[2] /\ duplicates' = duplicates + 1
  /\ UNCHANGED reboots

Lose(m) == messages' = messages \ {m} /\ UNCHANGED <<server, reboots, duplicates>>

Reboot(s) == /\ reboots < Reboots /\ reboots' = reboots + 1
             /\ server' = [server EXCEPT ![s] = Follower(@.term, @.votedFor)]
             /\ UNCHANGED <<messages, duplicates>>

Next == (\E s \in Servers : Timeout(s) \/ Reboot(s)) \/ (\E m \in messages : Receive(m) \/ Lose(m))

Safe == \A a, b \in {s \in Servers : server[s].role = "leader"} : server[a].term = server[b].term => a = b
====
