import type { Adopted, Attached, SatelliteState } from '../../gen/satellite/satellite.ts'
import type { GatherEntered } from '../../gen/totem/evs/messages.ts'
import type { EvsState } from '../../gen/totem/evs.ts'
import type { Regular, Ring, Transitional } from '../../gen/totem/types.ts'
import type { QuorumChanged } from '../../gen/votequorum/messages.ts'
import type { VotequorumState } from '../../gen/votequorum/votequorum.ts'
import type { Named, NodeId } from '../core/machine.ts'
import { same } from '../core/value.ts'
import { ringName } from '../runtime/ring/ring-name.ts'
import type { Entry } from './entries.ts'
import { type Journal, type Step, stateOf, type Watcher } from './step.ts'

/** What one ring node knows of the others. */
interface View {
  readonly contacts: Map<NodeId, Entry<'contact'>>
  readonly heard: Map<NodeId, number>
  members: readonly NodeId[]
  ring?: Entry<'ring'>
  isGathering: boolean
  quorate: boolean | undefined
  token?: { readonly message: Named; readonly at: number }
}

type OfSatellite = { readonly satellite: NodeId }

/** Follows rings, quorum and the parents of satellites, and when each machine was last heard. */
export function watchMembers(journal: Journal): Watcher {
  const { keyOf } = journal
  const views = new Map<NodeId, View>()
  const parents = new Map<NodeId, NodeId | undefined>()

  function open(step: Step, view: View, node: NodeId): void {
    if (node !== step.node.self && !view.contacts.has(node))
      view.contacts.set(node, journal.add(step, { kind: 'contact', node: keyOf(node), until: step.time }))
  }

  /** Only its successor receives the token from a node, so the others' evidence counts too. Returns the end of the contact. */
  function close(view: View, node: NodeId, witnesses: Iterable<NodeId>): number | undefined {
    const contact = view.contacts.get(node)
    if (!contact) return undefined
    view.contacts.delete(node)
    for (const one of witnesses) contact.until = Math.max(contact.until, views.get(one)?.heard.get(node) ?? 0)
    return contact.until
  }

  function install(step: Step, view: View, ring: Ring, members: readonly NodeId[], isFound?: true): void {
    view.members = members
    view.isGathering = false
    for (const one of members) open(step, view, one)
    view.ring = journal.add(step, {
      kind: 'ring',
      id: ringName(ring),
      members: members.map(keyOf),
      ...(isFound && { isFound }),
    })
  }

  function setQuorum(step: Step, view: View, quorate: boolean, isFound?: true): void {
    if (view.quorate !== quorate) journal.add(step, { kind: 'quorum', quorate, ...(isFound && { isFound }) })
    view.quorate = quorate
    if (view.ring) view.ring.decided ??= step.time
  }

  /** Only a satellite that runs resources has a name, in the CIB. */
  function markSatellite(id: NodeId): void {
    const machine = journal.machine(id)
    Object.assign(machine, {
      kind: 'satellite',
      name: machine.name === `node ${id}` ? `satellite ${id}` : machine.name,
    })
  }

  function setParent(step: Step, satellite: NodeId, parent: NodeId | undefined): void {
    markSatellite(satellite)
    if (parents.get(satellite) === parent) return
    parents.set(satellite, parent)
    journal.add(step, { kind: 'parent', node: keyOf(satellite), parent: parent === undefined ? parent : keyOf(parent) })
  }

  function detach(step: Step, view: View, { satellite }: OfSatellite): number | undefined {
    orphan(step, view, satellite)
    return close(view, satellite, view.members)
  }

  /** A minority does not know of a parent in another partition. */
  function orphan(step: Step, { quorate, members }: View, satellite: NodeId): void {
    const parent = parents.get(satellite)
    if (quorate || parent === undefined || members.includes(parent)) setParent(step, satellite, undefined)
  }

  /** A satellite repeats some signals of its parent, and has no view of its own. */
  function onRing<S>(handle: (step: Step, view: View, signal: S) => void): (step: Step, signal: S) => void {
    return (step, signal) => {
      const view = views.get(step.node.self)
      if (view) handle(step, view, signal)
    }
  }

  return {
    begin: step => {
      const { self } = step.node
      const satellite = stateOf<SatelliteState>(step, 'Satellite')
      if (satellite) markSatellite(self)
      if (satellite?.parent && step.input?.kind !== 'start') setParent(step, self, satellite.parent)
      const evs = stateOf<EvsState>(step, 'Evs')
      if (!evs) return
      const view: View = { contacts: new Map(), heard: new Map(), members: [], isGathering: true, quorate: undefined }
      views.set(self, view)
      if (step.input?.kind === 'start') return
      install(step, view, evs.ring, evs.members.items, true)
      const votes = stateOf<VotequorumState>(step, 'Votequorum')
      if (!votes?.syncing) setQuorum(step, view, votes?.quorate ?? false, true)
      if (evs.phase === 'Operational') return
      view.isGathering = true
      journal.add(step, { kind: 'gathering', isTokenLost: false, isFound: true })
    },
    received: ({ node, time }, from, message) => {
      const { kind } = message
      const view = views.get(node.self)
      // A join may come from the next incarnation of a node that has crashed.
      if (!view || kind === 'Join' || (view.isGathering && view.members.includes(from))) return
      view.heard.set(from, time)
      const direct = view.contacts.get(from)
      if (direct) direct.until = Math.max(direct.until, time)
      if (kind !== 'Token' || same(message, view.token?.message)) return
      // A new token has passed every member since the previous one. A satellite is heard by its parent, or else the ring vouches for it.
      const passed = view.token?.at ?? 0
      view.token = { message, at: time }
      for (const [id, contact] of view.contacts) {
        const parent = view.members.includes(id) ? undefined : views.get(parents.get(id) ?? -1)
        contact.until = Math.max(contact.until, parent ? (parent.heard.get(id) ?? 0) : passed)
      }
    },
    signals: {
      GatherEntered: onRing((step, view, { cause }: GatherEntered) => {
        if (!view.isGathering) journal.add(step, { kind: 'gathering', isTokenLost: cause === 'TokenLostInOperational' })
        view.isGathering = true
      }),
      Transitional: onRing((step, view, { members }: Transitional) => {
        for (const one of view.members.filter(id => !members.has(id))) {
          const since = close(view, one, members)
          if (since !== undefined) journal.add(step, { kind: 'lost', node: keyOf(one), since })
        }
        for (const [satellite, parent] of parents)
          if (parent !== undefined && !members.has(parent)) close(view, satellite, members)
        for (const [id, contact] of view.contacts) if (members.has(id)) contact.until = step.time
      }),
      Regular: onRing((step, view, { ring, members }: Regular) => install(step, view, ring, members.items)),
      QuorumChanged: onRing((step, view, { quorate, members }: QuorumChanged) => {
        if (members.items.join() === view.members.join()) setQuorum(step, view, quorate)
      }),
      Attached: (step, { parent }: Attached) => setParent(step, step.node.self, parent),
      Detached: step => setParent(step, step.node.self, undefined),
      Adopted: onRing((step, view, { satellite, parent }: Adopted) => {
        setParent(step, satellite, parent)
        open(step, view, satellite)
      }),
      Orphaned: onRing((step, view, { satellite }: OfSatellite) => orphan(step, view, satellite)),
      SatelliteLeft: onRing(detach),
      SatelliteLost: onRing((step, view, signal: OfSatellite) => {
        const since = detach(step, view, signal)
        if (since !== undefined) journal.add(step, { kind: 'lost', node: keyOf(signal.satellite), since })
      }),
    },
  }
}
