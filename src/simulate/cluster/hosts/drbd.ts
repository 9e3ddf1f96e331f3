import { readCib } from '../../../formats/cib/read-cib.ts'
import { childrenOf, type Element, within } from '../../../formats/cib/xml.ts'
import type { Output } from '../../../runtime/pacemaker-tools/tool.ts'
import { drbdResource } from '../setup.ts'
import { connected, faultOn, type Machine, report, type Site, violate, type World } from '../world.ts'
import { request } from './system.ts'

/*
 * DRBD on a site's first two machines, with `fencing resource-and-stonith`. Its handlers call the node's tools as Debian's scripts do.
 * The property and the assumptions are those of `spec/cluster/models/drbd.mu`. A resynchronisation takes no time.
 */

const banId = 'drbd-fence-by-handler'
const pollTime = 500

/** Returns a function that is to be called at each tick. */
export function runDrbd(world: World, site: Site): () => void {
  if (!site.hasDrbd) return () => undefined
  const pair = site.machines.slice(0, 2) as [Machine, Machine]
  /** The copies that have every acknowledged write. */
  let current = new Set(pair)
  /** The primary whose handler has let it write without its peer. */
  let writer: Machine | undefined
  let [isHandling, mayHaveBan] = [false, false]
  /** Counts the rings that each machine has formed. */
  const rings = new Map<Machine, number>()

  const peerOf = (machine: Machine): Machine => pair[machine === pair[0] ? 1 : 0]
  const isPrimary = ({ resources }: Machine): boolean => resources.get(drbdResource)?.promoted === true
  const isLinked = (): boolean =>
    pair.every(one => one.resources.has(drbdResource) && !faultOn(world, one, 'replication-cut')) &&
    connected(world, ...pair)

  /** Resolves with the tool's output, if it succeeds. */
  async function call(machine: Machine, tool: string, ...args: string[]): Promise<string | undefined> {
    const output = (await request(world, machine, 'node', { do: 'tool', tool, args }).catch(
      () => null,
    )) as Output | null
    return output?.code === 0 ? output.stdout : undefined
  }

  async function query(machine: Machine): Promise<Element | undefined> {
    const text = await call(machine, 'cibadmin', '-Ql')
    return text === undefined ? undefined : readCib(text, 'CIB').root
  }

  async function edit(machine: Machine, ...args: string[]): Promise<boolean> {
    report(world, machine, { kind: 'Interfered' })
    const isDone = (await call(machine, 'cibadmin', ...args)) !== undefined
    report(world, machine, { kind: 'Interfered' })
    return isDone
  }

  /** One attempt of the fence-peer handler. The primary's writes are suspended until an attempt succeeds. */
  async function fencePeer(machine: Machine): Promise<void> {
    const [peer, ring, { bootedAt }] = [peerOf(machine), rings.get(machine), machine]
    const cib = await query(machine)
    if (!cib || (bannerIn(cib) ?? machine.name) !== machine.name) return
    if (!isFenced(cib, peer) && (await call(machine, 'crmadmin', '-t', '3600ms', '-S', peer.name)) === undefined) return
    if (isLinked() || !isPrimary(machine)) return
    mayHaveBan = true
    if (!bannerIn(cib) && !(await edit(machine, '-C', '-o', 'constraints', '-X', banBy(machine)))) return
    // The model assumes that the ring does not break before the ban is acknowledged.
    if (ring !== rings.get(machine) || bootedAt !== machine.bootedAt || isLinked() || !isPrimary(machine)) return
    world.log(machine.name, '[DRBD writes without its peer]')
    writer = machine
    current = new Set([machine])
  }

  async function unfencePeer(machine: Machine): Promise<void> {
    if (await edit(machine, '-D', '-X', `<rsc_location id="${banId}"/>`)) mayHaveBan = false
  }

  function checkPromotion(machine: Machine): void {
    if (!current.has(machine) && !isLinked())
      violate(world, 'current', `${machine.name} is promoted, although its copy lacks an acknowledged write`)
  }

  world.observers.push({
    role: (machine, resource, promoted, active) => {
      if (resource === drbdResource && promoted && active) checkPromotion(machine)
    },
    handlerFor: ({ machine }, kind) =>
      kind === 'Regular' ? () => void rings.set(machine, (rings.get(machine) ?? 0) + 1) : undefined,
  })

  return () => {
    if (isLinked()) current = new Set(pair)
    if (isLinked() || (writer && !isPrimary(writer))) writer = undefined
    if (isHandling) return
    const primary = pair.find(one => isPrimary(one) && one !== writer)
    const handler = isLinked() ? mayHaveBan && unfencePeer(pair[0]) : primary && fencePeer(primary)
    if (!handler) return
    isHandling = true
    void handler.then(() =>
      world.clock.at(world.clock.now() + pollTime, () => {
        isHandling = false
      }),
    )
  }
}

function banBy({ name }: Machine): string {
  const others = `<expression id="${banId}-node" attribute="#uname" operation="ne" value="${name}"/>`
  const rule = `<rule id="${banId}-rule" role="Master" score="-INFINITY">${others}</rule>`
  return `<rsc_location id="${banId}" rsc="${drbdResource}-clone">${rule}</rsc_location>`
}

/** The node whose handler has placed the ban. */
function bannerIn(cib: Element): string | undefined {
  const bans = childrenOf(within(cib, 'configuration', 'constraints'), 'rsc_location')
  const ban = bans.find(one => one.attributes.id === banId)
  return ban && within(ban, 'rule', 'expression')?.attributes.value
}

function isFenced(cib: Element, { name }: Machine): boolean {
  const state = childrenOf(within(cib, 'status'), 'node_state').find(one => one.attributes.uname === name)
  return state?.attributes.expected === 'down' && state.attributes.in_ccm === 'false'
}
