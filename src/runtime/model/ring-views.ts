import { Evs } from '../../../gen/totem/evs.ts'
import type { Delivered, Installed } from '../../../gen/totem/types.ts'
import { byName, jsonCodec, parseNamed } from '../../core/codec.ts'
import { textOf } from '../../core/json.ts'
import type { Named, NodeId } from '../../core/machine.ts'
import type { RecordShape } from '../../core/shape.ts'
import type { Node, NodeStep } from '../../core/stack.ts'
import { List, rec, setOf } from '../../core/value.ts'
import { PortError } from '../host/host.ts'
import { outputSignals, signalOf } from '../host/signals.ts'
import { messageOf } from './errors.ts'

/** The signals between a stack and the membership under it (src/docs/language.md, "Views"). */
export interface ViewSignals {
  readonly installed: RecordShape
  readonly multicast: RecordShape
  readonly deliver: RecordShape
  readonly turns?: RecordShape
}

/** A model with `views` assumes a membership under its stack. On real nodes that is the ring of `spec/totem/evs.mu`. */
export function ringNode(self: NodeId, ids: readonly NodeId[]): Node {
  // This host saves each step before its effects, so nothing has to be reserved.
  const made = Evs.configure(self, { peers: setOf(ids), reserve: 0 })
  if ('refused' in made) throw new TypeError(made.refused.join('; '))
  return { self, stack: { name: 'Ring', machines: [Evs] }, contexts: [{ self, config: made.config }] }
}

export const ringCodec = jsonCodec([Evs])

/** Translates the multicasts in a step of the model's stack into signals for the ring. */
export function signalsToRing(views: ViewSignals, step: NodeStep): Named[] {
  return outputSignals(step)
    .filter(signal => signal.kind === views.multicast.name)
    .map(signal => {
      const body = rec({ kind: 'Packet', pieces: List.of(textOf(views.multicast, signal)), goesOn: 0, continues: 0 })
      // No service is synchronised here, so nothing has to wait for one.
      return rec({ kind: 'Send', body, urgent: true })
    })
}

/** Translates the views and deliveries in a step of the ring into signals for the model's stack. */
export function signalsFromRing(views: ViewSignals, step: NodeStep): Named[] {
  return (outputSignals(step) as (Installed | Delivered)[]).flatMap(signal => {
    if (signal.kind === 'Installed')
      return [
        signalOf(views.installed, [signal.ring, signal.members]),
        ...(views.turns ? [signalOf(views.turns, [])] : []),
      ]
    if (signal.kind !== 'Delivered' || signal.of.body.kind !== 'Packet') return []
    const { from } = signal.of
    return signal.of.body.pieces.items.map(piece => signalOf(views.deliver, [payloadOf(views, piece, from), from]))
  })
}

/** All members must deliver the same messages, so a member that cannot parse a payload halts. */
function payloadOf(views: ViewSignals, piece: string, from: NodeId): unknown {
  try {
    return (parseNamed(byName([views.multicast]), piece) as Named & { payload: unknown }).payload
  } catch (error) {
    throw new PortError(`node ${from} multicast a payload that does not match the spec: ${messageOf(error)}`, {
      cause: error,
    })
  }
}
