import type { Span } from '../../core/diagnostic.ts'
import { readsRemainingTime } from '../interpret/walk.ts'
import type { StackDecl, WorldClause } from '../tree.ts'
import type { TMachine, TWorld } from '../typed.ts'
import { report, type Scope, warn } from './context.ts'
import { show } from './types.ts'

/** The effective clause of each kind, with the scope in which it was written. */
export type Written = ReadonlyMap<string, { readonly clause: WorldClause; readonly scope: Scope }>

type World = Omit<TWorld, 'operators'>
/** Reports an error at the clause of this kind, if one was written. */
type Refuse = (kind: string, message: string, hint?: string) => void

/** Rejects combinations of world clauses that would have no effect or would block the world. */
export function refuseInconsistentWorld(world: World, written: Written): void {
  const refuse: Refuse = (kind, message, hint) => {
    const at = written.get(kind)
    if (at) report(at.scope, 'MU070', at.clause.span, message, hint)
  }
  checkClocks(world, refuse)
  checkLinks(world, refuse)
  if (world.running && world.faults.faults !== Number.POSITIVE_INFINITY)
    refuse('faults', 'a simulation needs a separate budget for each kind of fault')
  checkViews(world, refuse)
}

function checkClocks(world: World, refuse: Refuse): void {
  const { clocks, running, transport } = world
  if (clocks && clocks.tick === 0) refuse('clocks', 'a tick must be longer than 0')
  if (clocks && (clocks.per === 0 || clocks.drift >= clocks.per))
    refuse('clocks', 'clock drift must be less than one', '`drift 1 in 10`')
  if (clocks && world.timersEarly !== Number.POSITIVE_INFINITY)
    refuse('timersEarly', 'with timed clocks a timer fires when it expires', 'remove this clause')
  if (clocks) refuse('timerEarly', 'with timed clocks a timer fires when it expires', 'remove this clause')
  if (running && transport !== 'datagram') refuse('clocks', 'running clocks require datagram links', '`links datagram`')
  if (running && running.least > running.most) refuse('clocks', 'the minimum time between faults exceeds the maximum')
  const unbounded = Object.entries(world.faults).find(
    ([kind, most]) => kind !== 'restarts' && kind !== 'faults' && most === Number.POSITIVE_INFINITY,
  )
  if (running && unbounded) refuse(unbounded[0], 'a simulation needs a bound on this fault', `\`${unbounded[0]} <= 3\``)
  if (running && (world.lossy === Number.POSITIVE_INFINITY || world.duplicating === Number.POSITIVE_INFINITY))
    refuse('links', 'a simulation needs a bound on this fault', '`lossy <= 100`')
}

function checkLinks(world: World, refuse: Refuse): void {
  const { clocks, delay, running, transport } = world
  if (delay && !clocks && !running) refuse('links', 'a delay requires clocks', '`clocks timed, tick 1s`')
  if (delay && world.duplicating === Number.POSITIVE_INFINITY)
    refuse('links', 'unbounded duplication cannot meet a delay bound', 'bound it: `duplicating <= 1`')
  if (transport === 'stream' && world.lossy + world.duplicating > 0)
    refuse(
      'links',
      'a stream neither loses nor duplicates messages; it breaks',
      'write `links fifo, lossy` for an ordered link that loses messages, or `cuts <= 1` to break a stream',
    )
  if (transport === 'fifo' && world.duplicating === Number.POSITIVE_INFINITY)
    refuse('links', 'unbounded duplication keeps every message, so a queue would never advance', '`duplicating <= 1`')
  if (world.notice && transport !== 'stream') refuse('links', 'only a stream is a connection that can break')
  if (world.oneOrder && (transport !== 'stream' || clocks || running))
    refuse('links', '`one order` is only for streams without clocks')
}

function checkViews(world: World, refuse: Refuse): void {
  const { transport } = world
  if (world.initially && transport === 'views') refuse('initially', '`initially` cannot be combined with `views`')
  if (transport === 'views' && world.kills)
    refuse('crashes', '`kills` cannot be combined with `views`', 'use `crashes`, `restarts` and `abandoned`')
  if (transport === 'views' && world.faults.pauses > 0)
    refuse('pauses', 'members of a view answer at once: none of them can be paused')
  if (transport !== 'views' && world.faults.abandoned > 0)
    refuse('abandoned', 'interrupted membership changes require `views`', '`views Regular, Multicast, Deliver`')
  if (transport === 'views' && world.schedule.some(one => one.kind === 'pause'))
    refuse('schedule', 'members of a view answer at once: none of them can be paused')
}

/** Rejects `left(t)` in a model without timed clocks. */
export function refuseLeft(scope: Scope, world: TWorld, span: Span): void {
  if (world.clocks) return
  const names = new Set([...(scope.model?.groups.values() ?? [])].flat())
  for (const name of names) {
    const machine = scope.model?.machine(name)
    if (machine && readsRemainingTime(machine))
      report(
        scope,
        'MU072',
        span,
        `${name} reads the remaining time of a timer`,
        '`clocks timed, tick 1s` in its world',
      )
  }
}

type Where = Pick<Scope, 'program' | 'module'>

/** Warns about two declarations with one name and different fields in a stack, which routes inputs by name alone. */
export function warnNameCollisions(where: Where, decl: StackDecl, machines: readonly TMachine[]): void {
  const first = new Map<string, { readonly fields: string; readonly machine: string }>()
  for (const { name: machine, handlers, ignores, sends, emits } of machines) {
    const outputs = [
      ...sends.map(shape => ({ input: 'message', shape })),
      ...emits.map(shape => ({ input: 'signal', shape })),
    ]
    for (const { input, shape } of [...handlers, ...ignores, ...outputs]) {
      if (!shape || input === 'timer') continue
      const fields = shape.fields.map(one => `${one.name} ${show(one.shape)}`).join()
      const known = first.get(`${input} ${shape.name}`) ?? { fields, machine }
      first.set(`${input} ${shape.name}`, known)
      if (known.fields === fields) continue
      const message = `${known.machine} and ${machine} mean different declarations by \`${shape.name}\``
      warn(where, 'MU084', decl.name.span, message, 'a stack cannot tell them apart: rename one')
    }
  }
}
