import type * as spec from '../../../../gen/totem/knet.ts'
import { Links, PathMtu, Rekeying } from '../../../../gen/totem/knet.ts'
import type { AnyMachine, Named, NodeId } from '../../../core/machine.ts'
import type { Node } from '../../../core/stack.ts'
import { rec, setOf } from '../../../core/value.ts'
import { createHost } from '../../host/host.ts'
import type { Ports } from '../../host/ports.ts'
import { type KnetSettings, linkOptions } from './settings.ts'

/** The signals that the machines emit to their host. */
export type Output =
  | spec.Carry
  | spec.Accepted
  | spec.Discarded
  | spec.SendPing
  | spec.SendPong
  | spec.SendProbe
  | spec.SendProbeReply
  | spec.LinkUp
  | spec.LinkDown
  | spec.Renumbered
  | spec.MtuChanged
  | spec.KeysRetired

/** A running stack of spec/totem/knet.mu. */
export interface Machines {
  readonly start: () => void
  /** Runs one step, and returns the signals that it emitted. */
  readonly ask: (signal: Named) => readonly Output[]
  readonly links: () => ReturnType<typeof Links.initial>
  readonly sizes: () => ReturnType<typeof PathMtu.initial>
  readonly keys: () => ReturnType<typeof Rekeying.initial>
  /** Replaces the links and the nodes. */
  readonly relink: (settings: KnetSettings, nodes: Iterable<NodeId>) => void
  readonly stop: () => void
}

/** `now` must be monotonic across restarts of the process. */
export type Clock = Pick<Ports, 'now' | 'after'>

/** `perform` receives the signals emitted outside `ask`: at the start, on timers and in `relink`. */
export function createMachines(
  self: NodeId,
  settings: KnetSettings,
  clock: Clock,
  perform: (output: Output) => void,
): Machines {
  let collected: Output[] | undefined
  const ports: Ports = {
    ...clock,
    send: () => undefined,
    choose: least => least,
    save: () => undefined,
    record: undefined,
    observe: ({ parts }) => {
      for (const { effects } of parts)
        for (const effect of effects) {
          if (effect.kind !== 'emit') continue
          if (collected) collected.push(effect.signal as Output)
          else perform(effect.signal as Output)
        }
    },
  }
  const host = createHost(configured(self, settings, clock), ports, {
    incarnation: 0,
    changes: false,
    onHalt: why => {
      throw why
    },
  })
  const stateOf =
    <State>(machine: number) =>
    () =>
      host.state()[machine] as State
  return {
    start: host.start,
    ask: signal => {
      const output: Output[] = []
      collected = output
      host.sendSignal(signal)
      collected = undefined
      return output
    },
    links: stateOf(0),
    sizes: stateOf(1),
    keys: stateOf(2),
    relink: (now, nodes) => {
      const links = linkOptions(self, now)
      host.configure(Links.name, { peers: others(self, nodes), links, mode: modes[now.mode] })
      host.configure(PathMtu.name, { links, every: now.pmtudInterval })
      host.sendSignal(rec({ kind: 'Relinked' }))
    },
    stop: () => host.stop(false),
  }
}

const modes = { passive: 'Passive', active: 'Active', rr: 'RoundRobin' } as const
const others = (self: NodeId, nodes: Iterable<NodeId>) => setOf([...nodes].filter(node => node !== self))

function configured(self: NodeId, settings: KnetSettings, clock: Clock): Node {
  const links = linkOptions(self, settings)
  const peers = others(self, settings.links[0]?.addresses.keys() ?? [])
  const parts: readonly (readonly [AnyMachine, Record<string, unknown>])[] = [
    [Links, { peers, links, mode: modes[settings.mode], epoch: Math.floor(clock.now() * 1000) }],
    [PathMtu, { links, every: settings.pmtudInterval }],
    [Rekeying, {}],
  ]
  const contexts = parts.map(([machine, given]) => {
    const made = machine.configure(self, given)
    if ('refused' in made) throw new TypeError(made.refused.join('; '))
    return { self, config: made.config }
  })
  return { stack: { name: 'Knet', machines: parts.map(([machine]) => machine) }, self, contexts }
}
