---- MODULE Snapshot ----
(* Chandy-Lamport snapshots of banks that pay each other coins. Compare spec/examples/snapshot.mu. *)
EXTENDS Integers, Sequences
CONSTANT N
VARIABLES coins, recorded, recording, inTransit, channel

Banks == 1..N
Links == {link \in Banks \X Banks : link[1] # link[2]}
NotYet == -1

Init == /\ coins = [b \in Banks |-> 1]
        /\ recorded = [b \in Banks |-> NotYet]
        /\ recording = {}
        /\ inTransit = [b \in Banks |-> 0]
        /\ channel = [link \in Links |-> <<>>]

Arrives(link, what) == channel[link] # <<>> /\ Head(channel[link]) = what
Without(link) == [channel EXCEPT ![link] = Tail(@)]

Record(b, channels, closed) ==
  /\ recorded' = [recorded EXCEPT ![b] = coins[b]]
  /\ recording' = (recording \cup {link \in Links : link[2] = b}) \ closed
  /\ channel' = [link \in Links |-> IF link[1] = b THEN Append(channels[link], "marker") ELSE channels[link]]

Pay(link) == /\ coins[link[1]] > 0
             /\ coins' = [coins EXCEPT ![link[1]] = @ - 1]
             /\ channel' = [channel EXCEPT ![link] = Append(@, "coin")]
             /\ UNCHANGED <<recorded, recording, inTransit>>

Coin(link) == /\ Arrives(link, "coin")
              /\ channel' = Without(link)
              /\ coins' = [coins EXCEPT ![link[2]] = @ + 1]
              /\ inTransit' = [inTransit EXCEPT ![link[2]] = IF link \in recording THEN @ + 1 ELSE @]
              /\ UNCHANGED <<recorded, recording>>

Begin(b) == recorded[b] = NotYet /\ Record(b, channel, {}) /\ UNCHANGED <<coins, inTransit>>

Marker(link) == /\ Arrives(link, "marker")
                /\ IF recorded[link[2]] = NotYet
                   THEN Record(link[2], Without(link), {link})
                   ELSE channel' = Without(link) /\ recording' = recording \ {link} /\ UNCHANGED recorded
                /\ UNCHANGED <<coins, inTransit>>

Next == (\E link \in Links : Pay(link) \/ Coin(link) \/ Marker(link)) \/ (\E b \in Banks : Begin(b))

Counted[b \in 0..N] == IF b = 0 THEN 0 ELSE Counted[b - 1] + recorded[b] + inTransit[b]
Safe == (recording = {} /\ \A b \in Banks : recorded[b] # NotYet) => Counted[N] = N
====
