/**
 * The events of a ring in their total order. An event is the delivery of a member's next multicast (the member's index), a member's
 * turn to send (`turn`) or, in an interrupted ring, the move of a member's group to the next `Mode` (`halt`).
 */
export type RingOrder = readonly number[]

/** Encodes a member's turn as an event. The function is its own inverse. */
export function turn(member: number): number {
  return ~member
}

export function isTurn(one: number): boolean {
  return one < 0
}

const halts = 2 ** 16

/** Encodes the move of a member's group to the next `Mode`. */
export function halt(member: number): number {
  return member + halts
}

/** Decodes `halt`. Returns -1 for any other event. */
export function halted(one: number): number {
  return one >= halts ? one - halts : -1
}

/** Renames the members in an order. */
export function renamedOrder(order: RingOrder, to: (member: number) => number): RingOrder {
  return order.map(one => {
    if (isTurn(one)) return turn(to(turn(one)))
    return halted(one) < 0 ? to(one) : halt(to(halted(one)))
  })
}

/** The senders of the delivered multicasts, in order. */
export function sendersIn(order: RingOrder): RingOrder {
  return order.filter(one => !isTurn(one) && halted(one) < 0)
}

/** The default order of the same turns and deliveries: all turns by id, then all deliveries by id. */
export function defaultOrder(order: RingOrder): RingOrder {
  const turns = order.filter(isTurn).map(turn)
  const ascending = (all: RingOrder) => [...all].sort((a, b) => a - b)
  return [...ascending(turns).map(turn), ...ascending(sendersIn(order))]
}

/** Describes how an order differs from the default: deliveries out of id order, and turns taken after a delivery. */
export function orderText(order: RingOrder, id: (member: number) => number): string | undefined {
  const heard = sendersIn(order)
  const ids = (all: RingOrder) => all.map(id).join(', ')
  const inOrder = heard.every((one, i) => i === 0 || one >= (heard[i - 1] as number))
  const late = order.flatMap((one, i) => {
    const before = isTurn(one) ? sendersIn(order.slice(0, i)) : []
    return before.length > 0 ? [`${id(turn(one))} sends after receiving from ${ids(before)}`] : []
  })
  const phrases = [...(inOrder && late.length === 0 ? [] : [`messages in the order ${ids(heard)}`]), ...late]
  return phrases.length > 0 ? phrases.join('; ') : undefined
}

/** Describes an open ring. */
export function openText(
  members: readonly number[],
  absent: readonly number[],
  id: (member: number) => number,
): string {
  const without = absent.length === 0 ? '' : `; not yet installed by ${absent.map(id).join(', ')}`
  return `the ring {${members.map(id).join(', ')}} is not complete yet${without}`
}

/** Describes an interrupted ring. */
export function interruptedText(members: readonly number[], order: RingOrder, id: (member: number) => number): string {
  const heard = sendersIn(order).map(id).join(', ')
  return `the ring {${members.map(id).join(', ')}} is interrupted ${heard ? `after the messages of ${heard}` : 'before any message'}`
}
