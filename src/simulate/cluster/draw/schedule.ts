import { tags } from '../../../../gen/tags.ts'
import type { Random } from '../../../core/random.ts'
import { usableKnet } from '../../../runtime/ring/knet/settings.ts'
import { type CibFacts, edits } from '../cib.ts'
import { drawClockSteps } from '../hosts/wrong-clocks.ts'
import { drawPlanErrors } from '../plan-errors.ts'
import { type Fault, type Kind, kinds, type Trigger } from '../schedule.ts'
import { arbitrator, namesIn, replica, type Setup, type SiteSetup, satelliteName } from '../setup.ts'
import { drawSwarm, type Swarm } from '../swarm.ts'
import { withCircumstance } from './circumstances.ts'
import { drawDelays } from './delays.ts'
import { drawDay, drawEpisode, drawSickFailover } from './episodes.ts'
import { actions, drawFault, type Targets } from './fault.ts'
import { drawLifeCycle } from './life-cycle.ts'
import { drawFounding, drawMemberChanges } from './member-changes.ts'
import { drawOutage, withNetworkLosses } from './outages.ts'
import { drawDrains, drawSiteEpisode, drawSiteFaults } from './site-faults.ts'
import { drawStorageFaults } from './storage.ts'
import { drawStorm } from './storm.ts'
import { drawSuccession } from './succession.ts'
import { drawTexts, overwritesText } from './texts.ts'
import { drawTrouble } from './trouble.ts'

/** Sets of fault kinds that interact. A mix consists of most of one set and a random subset of all kinds. */
const mixes: readonly (readonly Kind[])[] = [
  ['replace', 'replace', 'partition', 'power-off'],
  ['replace', 'standby', 'power-off', 'state-lost', 'state-stale'],
  ['maintenance', 'sigterm', 'sigterm', 'kill', 'standby'],
  ['partition', 'sigterm', 'kill'],
  ['kill', 'fencing-fails', 'fencing-slow', 'partition', 'sigstop'],
  ['replace', 'agent-fails', 'agent-slow', 'agent-hangs', 'sigterm', 'cleanup'],
]
const ticketMixes: readonly (readonly Kind[])[] = [
  ['sigterm', 'revoke'],
  ['power-off', 'revoke', 'kill', 'sigstop'],
  ['one-way-cut', 'partition', 'state-lost', 'kill', 'grant'],
  ['partition', 'agent-hangs', 'replace', 'resource-dies'],
]
const commonTriggers: readonly Trigger[] = ['Regular', 'Serving', 'Execute', tags.CallFenceAgent, 'Revised']
const preludeTime = 24_000

/** Draws an ordinary day, a storm, episodes, or a mix of faults. Except in a single episode, only the kinds in the seed's swarm occur. */
export function drawSchedule(r: Random, setup: Setup, facts: readonly CibFacts[], duration: number): Fault[] {
  const sites = setup.sites.map(namesIn)
  const targets = sites.map(
    (names, i): Targets => ({ sites, names, facts: facts[i] as CibFacts, victim: r.pick(names) }),
  )
  const main = targets[0] as Targets
  const swarm = drawSwarm(r.fork(1000))
  const founding = drawFounding(r.fork(1001), setup, main)
  const memberChanges = drawMemberChanges(r.fork(102), setup, duration)
  // Only a calm site shows that a step of the operator does harm by itself.
  const hasSteps = [...founding, ...memberChanges].some(
    one => one.kind === 'edit-members' || one.kind === 'grant-by-hand',
  )
  if (hasSteps && r.chance(0.35)) return admissible(setup, [...founding, ...memberChanges])
  const episode = withNetworkLosses(r.fork(108), sites, drawSingleEpisode(r.fork(106), setup, main, duration))
  const single = withCircumstance(r.fork(109), setup, episode)
  if (single.length > 0) return admissible(setup, [...founding, ...single])
  const faults: Fault[] = []
  // A user's cluster has an ordinary day in some of its seeds.
  if (setup.ordinaryDay ?? r.chance(0.2)) faults.push(...drawDay(r, main, 1.5 * duration, swarm))
  else if (r.chance(setup.booth ? 0.35 : 0.6)) faults.push(...drawStorm(r, setup, targets, duration, swarm))
  else if (!setup.satellites && r.chance(0.65)) faults.push(...drawEpisodes(r, setup, main, duration, swarm))
  else faults.push(...drawMix(r, setup, targets, duration, swarm))
  if (r.chance(0.6))
    faults.push(...drawRegistry(r.fork(1), setup, duration), ...drawSiteFaults(r.fork(4), setup, duration))
  if (r.chance(0.6)) faults.push(...drawDrains(r.fork(5), setup, duration))
  if (setup.satellites)
    faults.push(...drawSatellites(r.fork(2), setup, duration), ...drawOnRemotes(r.fork(3), setup, main, duration))
  const last = Math.max(10_000, ...faults.map(one => one.at))
  for (const [i, site] of setup.sites.entries()) faults.push(...drawRingFaults(r.fork(10 + i), site, last))
  for (const site of setup.sites) faults.push(...drawStorageFaults(r.fork(20), site, duration))
  faults.push(...drawLifeCycle(r.fork(30), setup, faults, duration))
  faults.push(...drawDelays(r.fork(103), setup, faults))
  faults.push(...drawTrouble(r.fork(50), setup, duration))
  faults.push(...drawPlanErrors(r.fork(60), setup, faults), ...drawClockSteps(r.fork(61), setup, faults))
  if (r.fork(107).chance(0.2)) faults.push(...drawSuccession(r.fork(105), setup, duration))
  if (r.fork(110).chance(0.1))
    faults.push(...drawOutage(r.fork(111), r.fork(112).between(6000, Math.max(6000, duration)), main.names))
  faults.push(...drawTexts(r.fork(104), setup, duration))
  const allowed = faults.filter(one => swarm.has(one.kind))
  // Other faults would end the failover before it has done harm, so they wait for it.
  const prelude =
    !setup.booth && duration > preludeTime && r.chance(0.5) ? swarm.fitting(() => drawSickFailover(r, 6000, main)) : []
  const later = prelude.length > 0 ? allowed.map(one => ({ ...one, at: one.at + preludeTime })) : allowed
  return admissible(setup, [...founding, ...memberChanges, ...prelude, ...later])
}

/** Many seeds get one episode and nothing else. Such a run is cheap, and no other fault ends the episode before it has done harm. */
function drawSingleEpisode(r: Random, setup: Setup, main: Targets, duration: number): Fault[] {
  const at = r.between(10_000, 16_000)
  if (at > duration) return []
  if (r.fork(1).chance(setup.booth ? 0.06 : 0.2)) return drawOutage(r, at, main.names)
  if (setup.ordinaryDay || !r.chance(setup.booth ? 0.7 : 0.4)) return []
  if (setup.booth) return drawSiteEpisode(r, at, setup, main.facts)
  return r.chance(0.3) ? drawSuccession(r, setup, duration) : drawEpisode(r, at, main)
}

/** Draws reloads, failures of one link, and losses of the quorum device. The other link never fails, so no node is cut off. */
function drawRingFaults(r: Random, site: SiteSetup, duration: number): Fault[] {
  const { conf, otherConf } = site
  const names = namesIn(site)
  const links = usableKnet(conf)?.links ?? []
  const amount = links.length > 1 ? r.pick(links).link : undefined
  const possible = [
    ...(amount === undefined ? [] : (['link-down'] as const)),
    ...(otherConf ? (['reload'] as const) : []),
    ...(conf.quorum.device ? (['device-unreachable'] as const) : []),
  ]
  const faults: Fault[] = []
  for (let at = r.between(3000, 12_000); possible.length > 0 && at < duration; at += r.between(0, 25_000)) {
    const kind = r.pick(possible)
    const lasting = { at, kind, on: r.pick([names, [r.pick(names)]]), ms: r.between(500, 20_000) }
    if (kind === 'reload') faults.push({ at, kind, on: names, ms: 0 })
    else faults.push(kind === 'link-down' ? { ...lasting, amount: amount as number } : lasting)
  }
  return faults
}

/** Sorts faults by time, and drops those that the checks cannot follow. */
export function admissible(setup: Setup, faults: readonly Fault[]): Fault[] {
  return faults
    .filter(one => one.at >= 0 && !editsReplicated(setup, one) && !losesBan(setup, one) && !overwritesText(setup, one))
    .sort((a, b) => a.at - b.at)
}

function drawEpisodes(r: Random, setup: Setup, main: Targets, duration: number, swarm: Swarm): Fault[] {
  const faults: Fault[] = []
  for (let [at, left] = [r.between(6000, 12_000), r.between(1, 4)]; left > 0 && at < duration; left--) {
    faults.push(
      ...swarm.fitting(() =>
        setup.booth ? drawSiteEpisode(r, at + 8000, setup, main.facts) : drawEpisode(r, at, main),
      ),
    )
    at += r.between(0, r.pick([5000, 25_000]))
    if (setup.booth) left--
  }
  return faults
}

/** Draws a few kinds often, which reaches states that a mix of all kinds hardly does. */
function drawMix(r: Random, setup: Setup, targets: readonly Targets[], duration: number, swarm: Swarm): Fault[] {
  const main = targets[0] as Targets
  const share = r.pick([0, 0, 0.1, 0.4])
  const mix = r.pick(setup.booth ? ticketMixes : mixes).filter((_, i) => i === 0 || r.chance(0.7))
  const chosen = [...mix, ...kinds.filter(() => r.chance(share))]
  const faults = drawBackground(r, main, duration)
  // Short gaps interrupt the recovery from the previous fault. Long gaps let it complete.
  const longGap = r.pick([12_000, 25_000, 50_000])
  const gap = (): number => r.between(0, r.pick([20, 1000, 5000, longGap, longGap]))
  const triggered = r.pick([0, 0.2, 0.5])
  for (let at = r.between(r.pick([0, 8000, 8000]), 15_000); at < duration; at += gap()) {
    const drawn = swarm.fitting(() => drawFault(r, at, r.pick(chosen), r.chance(0.6) ? main : r.pick(targets)))
    const when = r.chance(triggered) && { when: r.pick(commonTriggers) }
    faults.push(...drawn.map(one => ({ ...one, ...when })))
  }
  for (const fault of [...faults])
    faults.push(...drawRelatedFaults(r, fault, targets.find(one => one.names.includes(fault.on[0] ?? '')) ?? main))
  return faults
}

/** The checks of CIB changes follow each site's own versions, so no whole CIB may change a replicated resource. */
function editsReplicated({ booth }: Setup, { kind, subject }: Fault): boolean {
  if (!booth?.replicated) return false
  return (
    kind === 'rollback' ||
    (['replace', 'maintenance'].includes(kind) && [...booth.dependents.keys(), replica].includes(subject ?? ''))
  )
}

/** The ban of DRBD's handler is lost if the operator replaces the whole CIB, or with the state folders. */
function losesBan({ sites }: Setup, { kind }: Fault): boolean {
  return (
    sites.some(site => site.hasDrbd) &&
    (['replace', 'old-export', 'maintenance'].includes(kind) || kind.startsWith('state-'))
  )
}

/** Draws faults for the satellites that run resources. */
function drawOnRemotes(r: Random, { satellites }: Setup, main: Targets, duration: number): Fault[] {
  const names = Array.from({ length: satellites?.remotes ?? 0 }, (_, i) => satelliteName(i))
  const faults: Fault[] = []
  for (let at = r.between(3000, 20_000); names.length > 0 && at < duration; at += r.between(0, 20_000)) {
    const kind = r.pick(['agent-slow', 'agent-fails', 'agent-hangs', 'resource-dies', 'standby', 'kill'] as const)
    const when = r.chance(0.3) && { when: r.pick(commonTriggers) }
    faults.push(...drawFault(r, at, kind, { ...main, names, victim: r.pick(names) }).map(one => ({ ...one, ...when })))
  }
  return faults
}

/** Draws faults of the satellites themselves, and commands that move satellites between parents. */
function drawSatellites(r: Random, { satellites, sites }: Setup, duration: number): Fault[] {
  const faults: Fault[] = []
  const parents = sites.slice(0, 1).flatMap(namesIn)
  for (let at = r.between(3000, 20_000); satellites && at < duration; at += r.between(0, 20_000)) {
    const kind = r.pick(['kill', 'sigterm', 'sigstop', 'pause', 'power-off', 'partition', 'move-satellites'] as const)
    const [ms, on] = [r.between(100, 25_000), [satelliteName(r.between(0, satellites.count - 1))]]
    if (kind === 'move-satellites')
      faults.push({ at, kind, ms, on: [r.pick(parents)], action: r.pick(['drain', 'rebalance']) })
    else faults.push({ at, kind, ms, on, ...(kind.startsWith('sig') || kind === 'kill' ? { unit: 'node' } : {}) })
  }
  return faults
}

/** Draws commands and handler failures that cause a clean handover of the ticket, which other faults can interrupt. */
function drawRegistry(r: Random, { booth, sites }: Setup, duration: number): Fault[] {
  const members = sites.map(site => namesIn(site).slice(0, 1))
  const bid = (at: number, on: readonly string[], amount: number): Fault => ({
    at,
    kind: 'bid',
    on,
    subject: 'shop',
    amount,
    ms: 0,
    ...(r.chance(0.5) && { action: 'failback' }),
  })
  const faults = booth?.bids ? members.map((on, i) => bid(r.between(4000, 12_000), on, r.between(1, 3 - i))) : []
  const possible: Kind[] = [
    ...(booth?.bids ? (['bid', 'bid', 'release'] as const) : []),
    ...(booth?.conf.tickets[0]?.handler.length ? (['handler-fails', 'handler-hangs'] as const) : []),
  ]
  for (let at = r.between(10_000, 30_000); at < duration && possible.length > 0; at += r.between(0, 30_000)) {
    const [kind, on] = [r.pick(possible), r.pick(members)]
    if (kind === 'bid') faults.push(bid(at, on, r.pick([0, 0, 1, 5])))
    else if (kind === 'release') faults.push({ at, kind, on: r.pick([on, [arbitrator]]), subject: 'shop', ms: 0 })
    else faults.push({ at, kind, on, ms: r.between(1000, 40_000) })
  }
  return faults
}

/** Draws faults that often accompany `fault`: a restart during maintenance, a second CIB change, or a CIB change during a partition. */
function drawRelatedFaults(r: Random, fault: Fault, { sites, names, facts }: Targets): Fault[] {
  const { at, kind, on, ms = 0 } = fault
  if (facts.primitives.size === 0 || r.chance(0.5)) return []
  const subject = r.pick([...facts.primitives.keys()])
  const change: Fault = { at, kind: 'replace', on: names.slice(0, 1), subject, action: 'reconfigure', ms: 0 }
  if (kind === 'maintenance') {
    const restart: Fault = { at: at + 500, kind: 'sigterm', unit: 'node', on, ms: r.between(500, ms) }
    return r.chance(0.5) ? [restart] : [restart, { ...change, at: at + 1000, action: r.pick(edits) }]
  }
  if (kind === 'replace' && r.chance(0.4)) return [{ ...change, at: at + r.between(0, 1000) }]
  if (kind === 'partition' && sites.length > 1) return [{ ...change, at: at + r.between(0, 5000) }]
  return []
}

/** Draws faults that last for the whole run. A slow action widens the window in which other faults can interrupt it. */
function drawBackground(r: Random, { sites, names, victim }: Targets, duration: number): Fault[] {
  const throughout = { at: 6000, on: names, ms: duration + 10_000 }
  const chances: readonly (readonly [number, Fault])[] = [
    [sites.length > 1 ? 0.4 : 0.1, { ...throughout, kind: 'agent-slow', action: 'stop' }],
    [0.2, { ...throughout, kind: 'agent-slow', action: 'probe', on: r.pick([names, [victim]]) }],
    [0.3, { ...throughout, kind: 'agent-slow', action: r.pick(actions) }],
    [0.15, { ...throughout, kind: 'fencing-slow' }],
  ]
  return chances.flatMap(([chance, fault]) => (r.chance(chance) ? [fault] : []))
}
