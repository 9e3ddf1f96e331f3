/// The queue between the ring and the machines above it, which lets the token circulate while the controller plans.
///
/// With `config.queues`, messages and configurations wait here in their order until the runtime takes them in a step of its own. The
/// runtime postpones that step while another thread computes its plan. To the machines above, this looks like a slow ring: their timers and
/// other inputs go on, and their multicasts may fall into a later ring.
///
/// A node whose queue does not advance must not remain a member, because the others would wait for it instead of fencing it. It halts.
///
/// totem/models/lag checks that lagging nodes still agree on their quorum (`Lagging2`), and that a node has noticed a partition or halted
/// in time (`StalledNode`).

use totem/types: Payload, Ring, SequencedMessage, Transitional

type RingEvent =
  | MessageEvent(message: SequencedMessage)
  | TransitionalEvent(ring: Ring, members: set<Node>)
  | RegularEvent(ring: Ring, members: set<Node>)

/// From the runtime: pass on this many events, of which the first has `waited` so long.
signal TakeDeliveries(count: int, waited: duration)
/// Internal: this event is passed on after all consequences of the previous one.
signal Dequeued(event: RingEvent)
/// From a machine above: until the queue advances, show it each waiting payload that is not fragmented, with `PayloadQueued`.
signal LookAhead
signal PayloadQueued(payload: Payload)
/// To the runtime: this node must halt, because its queue has not advanced in time or is `full`.
signal DeliveriesStalled(full: bool)

/// The longest time for which a node's queue may stand still. No event waits for more than twice as long.
const longestStall: duration = 60s

part of Totempg {
  state {
    undelivered: list<RingEvent> = []
    undeliveredBytes: int = 0
    looksAhead: bool = false
  }
  /// The second half of the limit is timed apart. A machine that was paused for longer thus still has time to empty its queue.
  timer stallWarning = config.stallLimit div 2
  timer deliveryStall = config.stallLimit div 2

  routine enqueue(event: RingEvent) {
    if undelivered == [] { arm stallWarning }
    undelivered := append(undelivered, event)
    undeliveredBytes := undeliveredBytes + bytesOf(event)
    if undeliveredBytes > config.queueBytes { emit DeliveriesStalled(full: true) }
    if looksAhead { showQueued(event) }
  }

  on LookAhead {
    when not looksAhead else "all payloads have been shown"
    looksAhead := true
    for event in undelivered { showQueued(event) }
  }
  routine showQueued(event: RingEvent) {
    when event is MessageEvent(message) else "it is a configuration"
    for payload in wholePayloads(message.body) { emit PayloadQueued(payload) }
  }

  on TakeDeliveries(count, waited) {
    when undelivered != [] else "the queue is empty"
    looksAhead := false
    let taken = take(undelivered, count)
    undelivered := drop(undelivered, count)
    undeliveredBytes := if undelivered == [] then 0 else undeliveredBytes - sum(bytesOf(event) for event in taken)
    // Outside a synchronisation, no consequence of a message changes how the next one is unpacked. That saves a step for each.
    var isDirect = not synchronising
    for event in taken {
      match event {
        MessageEvent(message) where isDirect => passMessage(message)
        _ => {
          isDirect := false
          emit Dequeued(event)
        }
      }
    }
    let untilWarning = min(config.stallLimit, config.stallLimit * 2 - waited) - config.stallLimit div 2
    if undelivered == [] {
      cancel stallWarning
      cancel deliveryStall
    } else if untilWarning > 0s or not armed(deliveryStall) {
      cancel deliveryStall
      arm stallWarning for max(0s, untilWarning)
    }
  }

  on Dequeued(event) {
    match event {
      MessageEvent(message) => passMessage(message)
      TransitionalEvent(ring, members) => emit Transitional(ring, members)
      RegularEvent(ring, members) => passRegular(ring, members)
    }
  }

  on stallWarning { arm deliveryStall }
  on deliveryStall { emit DeliveriesStalled(full: false) }
}
