/// The alternating bit protocol (Bartlett, Scantlebury and Wilkinson, 1969) over ordered links that lose messages.
/// Known: values arrive in order and once. They do arrive if the links are fair to a message that is sent again and again.

message Frame(bit: bool, value: int)
message Receipt(bit: bool)
signal Offer

machine BitSender {
  config {
    peer: Node
  }
  state {
    bit: bool = false
    /// The value that has not been acknowledged yet.
    pending: int? = None
  }
  timer repeat = 1s

  on Offer {
    when pending == None else "the last value is still on its way"
    let value = oneOf([1 .. 2])
    bit := not bit
    pending := Some(value)
    transmit()
  }
  on repeat { transmit() }
  on Receipt(bit: theirs) {
    when theirs == bit else "an old receipt"
    pending := None
    cancel repeat
  }

  routine transmit() {
    when pending is Some(value) else "nothing to send"
    send Frame(bit, value) to config.peer
    arm repeat
  }
}

machine BitReceiver {
  state {
    bit: bool = false
    latest: int? = None
  }
  on Frame as frame from sender {
    if frame.bit != bit {
      bit := frame.bit
      latest := Some(frame.value)
    }
    send Receipt(bit) to sender
  }
}

stack BitSending = BitSender
stack BitReceiving = BitReceiver

model AlternatingBit {
  nodes senders: 1 of BitSending { peer: 2 }
  nodes receivers: 1 of BitReceiving
  world {
    links fifo, lossy
    operator Offer at senders
  }
  within short: size(inFlight(Frame)) <= 3 and size(inFlight(Receipt)) <= 3
  /// Nothing obliges the application to offer a value.
  fair weak repeat
  fair strong Frame, Receipt
  always received: if 1.pending == None then 1.bit == 2.bit else 1.bit != 2.bit or 2.latest == 1.pending
  leadsTo acknowledged: 1.pending != None ~> 1.pending == None
  /// A sender that repeats faster than the link delivers can fill any queue.
  assume within short
  expect holds, distinct 635
}

/// Weak fairness lets a link lose every copy, since a lost message is not enabled continuously.
model AlternatingBitStarved of AlternatingBit {
  fair weak repeat, Frame, Receipt
  expect violated acknowledged
}

/// One bit cannot tell an old frame from a new one once frames overtake each other.
model AlternatingBitReordered of AlternatingBit {
  world {
    links datagram, lossy
  }
  expect violated received in 8 steps
}
