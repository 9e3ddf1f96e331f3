/// The handshake and the replay window. The scenarios play the host and the peer.

use totem/envelope: Content, Sealed, Draw, SendHello, Seal, Admitted, Dropped, SessionProved
use totem/models/scripted: ScriptedSessions

const incoming: Sealed = Sealed(key: 8, sender: 2, receiver: 1, sending: "theirs", receiving: "ours", counter: 1)
const answer: Content = Hello(receiver: 1, session: "theirs", challenge: None, answer: Some("question"))

fn numbered(counter: int): Content = Data(Some(incoming with { counter: counter }))

scenario "a peer proves its session by answering the challenge" on ScriptedSessions {
  expect emitted(Draw) == [Draw(Session)]
  run Drawn(Challenge(2, None), "early") at 1
  run Arrived(2, 7, answer) at 1
  expect emitted(Dropped) == [Dropped(NotOfASession)]
  run Drawn(Session, "ours") at 1
  run Drawn(Session, "another") at 1
  run Outgoing(1) at 1
  expect emitted(Draw) == []
  run Arrived(2, 9, answer) at 1
  expect emitted(Dropped) == [Dropped(UnknownKey)]
  run Arrived(3, 7, answer) at 1
  expect emitted(Dropped) == [Dropped(NotAuthentic)]
  run Arrived(2, 7, Hello(3, "theirs", None, None)) at 1
  expect emitted(Dropped) == [Dropped(NotAuthentic)]
  run Arrived(2, 7, Hello(1, "theirs", None, None)) at 1
  expect emitted(Dropped) == [Dropped(Greeting)] and emitted(SessionProved) == []
  run Arrived(2, 8, numbered(1)) at 1
  expect emitted(Dropped) == [Dropped(NotOfASession)] and emitted(Draw) == [Draw(Challenge(2, None))]
  run Drawn(Challenge(2, None), "question") at 1
  expect emitted(SendHello) == [SendHello(7, 2, "ours", challenge: Some("question"), answer: None)]
  run Outgoing(2) at 1
  expect emitted(SendHello) == []
  settle for 51ms
  run Outgoing(2) at 1
  expect size(emitted(SendHello)) == 1
  run Arrived(2, 7, Hello(1, "theirs", Some("riddle"), Some("question"))) at 1
  expect emitted(SessionProved) == [SessionProved(2, "theirs")]
  expect emitted(SendHello) == [SendHello(7, 2, "ours", challenge: None, answer: Some("riddle"))]
  run Outgoing(2) at 1
  expect emitted(Seal) == [Seal(Sealed(7, 1, 2, sending: "ours", receiving: "theirs", counter: 1))]
  run Rekey([]) at 1
  run Outgoing(2) at 1
  expect emitted(Seal) == []
  run Drawn(Challenge(2, None), "late") at 1
  expect emitted(SendHello) == []
}

scenario "a datagram is admitted once, within the window, and only as it was sealed" on ScriptedSessions {
  run Drawn(Session, "ours") at 1
  run Drawn(Challenge(2, None), "question") at 1
  run Arrived(2, 7, answer) at 1
  run Arrived(2, 7, numbered(1)) at 1
  expect emitted(Dropped) == [Dropped(NotAuthentic)] and size(emitted(Draw)) == 1
  run Arrived(2, 8, Data(Some(incoming with { sender: 3 }))) at 1
  run Arrived(2, 8, Data(Some(incoming with { receiver: 3 }))) at 1
  run Arrived(2, 8, Data(Some(incoming with { sending: "old" }))) at 1
  run Arrived(2, 8, Data(Some(incoming with { receiving: "old" }))) at 1
  run Arrived(2, 8, numbered(1)) at 1
  expect emitted(Admitted) == [Admitted(incoming)]
  run Arrived(2, 8, numbered(4)) at 1
  run Arrived(2, 8, numbered(2)) at 1
  expect size(emitted(Admitted)) == 1
  run Arrived(2, 8, numbered(2)) at 1
  expect emitted(Dropped) == [Dropped(SentAgain)]
  run Arrived(2, 8, numbered(6)) at 1
  run Arrived(2, 8, numbered(3)) at 1
  expect emitted(Dropped) == [Dropped(SentAgain)]
  run Arrived(2, 8, numbered(8)) at 1
  run Arrived(2, 8, numbered(10)) at 1
  expect 1.windows[2].missing == [9]
}
