---- MODULE Lease ----
(* A lease under clocks that drift, with countdown timers. Compare spec/examples/lease.mu.
   Terms and Delay are in ticks. In one tick a clock goes on by Per units, give or take Drift. *)
EXTENDS Integers, Bags
CONSTANTS LenderTerm, BorrowerTerm, Delay, Per, Drift
VARIABLES timer, acting, messages, lost

Lender == 1
Borrowers == {2, 3}
Nodes == {Lender} \cup Borrowers
Off == -1
One(m) == SetToBag({m})
Sent(type, b) == One([type |-> type, borrower |-> b, age |-> 0])

Init == timer = [n \in Nodes |-> Off] /\ acting = {} /\ messages = EmptyBag /\ lost = FALSE

Want(b) == /\ timer[b] = Off
           /\ timer' = [timer EXCEPT ![b] = BorrowerTerm * Per]
           /\ messages' = messages (+) Sent("ask", b)
           /\ UNCHANGED <<acting, lost>>

Receive(m) ==
  /\ IF m.type = "ask" /\ timer[Lender] = Off
     THEN /\ timer' = [timer EXCEPT ![Lender] = LenderTerm * Per]
          /\ messages' = (messages (-) One(m)) (+) Sent("lease", m.borrower)
     ELSE messages' = messages (-) One(m) /\ UNCHANGED timer
  /\ acting' = IF m.type = "lease" /\ timer[m.borrower] # Off THEN acting \cup {m.borrower} ELSE acting
  /\ UNCHANGED lost

Lose(m) == ~lost /\ lost' = TRUE /\ messages' = messages (-) One(m) /\ UNCHANGED <<timer, acting>>

(* Events lie between ticks: a timer may fire if it can run out before the next. *)
Expire(n) == /\ timer[n] \in 0..(Per + Drift - 1)
             /\ timer' = [timer EXCEPT ![n] = Off]
             /\ acting' = acting \ {n}
             /\ UNCHANGED <<messages, lost>>

Less(left, by) == IF left = Off THEN Off ELSE IF left > by THEN left - by ELSE 0
Older(m) == [m EXCEPT !.age = @ + 1]

Tick == /\ \A n \in Nodes : timer[n] # 0
        /\ \A m \in BagToSet(messages) : m.age < Delay
        /\ messages' = BagOfAll(Older, messages)
        /\ \E rate \in [Nodes -> (Per - Drift)..(Per + Drift)] : timer' = [n \in Nodes |-> Less(timer[n], rate[n])]
        /\ UNCHANGED <<acting, lost>>

Next == \/ \E b \in Borrowers : Want(b)
        \/ \E m \in BagToSet(messages) : Receive(m) \/ Lose(m)
        \/ \E n \in Nodes : Expire(n)
        \/ Tick

Safe == \A a, b \in acting : a = b
====
