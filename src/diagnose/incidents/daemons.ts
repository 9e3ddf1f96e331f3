import { listed } from '../../report/check-text.ts'
import { nodeList } from '../facts/describe.ts'
import { type Fact, lastTime, minute, second } from '../facts/fact.ts'
import { agents } from '../facts/wordings/agents.ts'
import { distinctBy } from '../grouped.ts'
import { checkConf, exitStatuses, obstacles, signalCauses } from '../meanings/reasons.ts'
import type { Claim } from '../state/claims.ts'
import { longest, type Period } from '../state/periods.ts'
import type { State } from '../state/state.ts'
import type { Draft, Narrator } from './account.ts'
import { journal } from './commands.ts'
import { mayBeShutdown } from './resets.ts'
import { claim, quoting, say } from './sentences.ts'

/** Explains why corosync or Muster ended on a node. */
export const corosyncAccount: Narrator = (period, state, { cause }) => {
  const { main } = period
  const { node, at, kind } = main
  if (kind === 'config-outdated') {
    const reasons = [`Its corosync.conf is ${Number(main.value) > Number(main.count) ? 'newer' : 'older'} than theirs.`]
    const advice = [`Give ${node} and the members the same, current corosync.conf.`]
    return { cause: undefined, reasons, advice, covers: state.near('shutdown', at, minute, node) }
  }
  const halts = isHalt(period) ? state.near('corosync', at, minute / 2).filter(isHalt) : []
  if (halts.some(one => one.node !== node)) return jointHalts(main, halts, state)
  const logged = state.all('error', { host: node, program: 'corosync' }, at - 2 * second, at)
  // The init script only reports the exit.
  const errors = logged.filter(({ reason = '' }) => !reason.endsWith('[FAILED]'))
  const downs = state.all('card-down', { node, program: 'corosync' }, at - minute, at)
  const down = downs.find(one => state.first('started', { node }, one.at - second, one.at))
  const isOwn = (one: Fact) => !period.end && (one.node === node || one.told.file === main.told.file)
  const exit = period.facts.find(({ count }) => count) ?? state.all('exit-status').find(isOwn)
  const [meaning, remedy] = exitStatuses[exit?.count ?? ''] ?? []
  const isLost = kind === 'corosync-lost'
  const readJournal = journal(node, isLost ? 'corosync was stopped or crashed' : 'the daemon ended')
  return {
    cause:
      isLost || cause?.aspect === 'memory' || (cause?.aspect === 'slow-disk' && isHalt(period)) ? cause : undefined,
    reasons: [
      quoting(`corosync on ${node} logged`, errors),
      crashesBeside(main, state),
      !errors[0] && meaning && claim(`Status ${exit?.count} means that ${meaning}.`, exit),
      !errors[0] && claim('Its network interface was down when it started, which corosync may not survive.', down),
      isLost &&
        'That usually means that corosync had ended there, while the host kept running. An orderly stop or restart of corosync does that too.',
    ],
    usually: usualObstacle(main),
    advice: [
      claim('Start corosync only once its address is configured.', down),
      !errors.some(one => one.explanation?.advice) && [remedy, claim(checkConf, errors[0]), readJournal],
    ],
    ...(mayBeShutdown(period, state) && { severity: 'possible' }),
    covers: state.current('error', at, 2 * second, node),
  }
}

export function isHalt({ main }: Period): boolean {
  return main.name === 'Muster' && main.reason?.startsWith('halted: ') === true
}

function jointHalts(own: Fact, halts: readonly Period[], state: State): Draft {
  const facts = halts.map(({ main }) => main)
  const nodes = nodeList([...new Set(facts.map(({ node }) => node))])
  const errors = distinctBy(facts, ({ reason }) => reason).slice(0, 3)
  return {
    event: claim(`Muster halted on ${nodes}`, own, ...facts),
    reasons: [
      ...errors.map(one => claim(`${one.node} logged "${one.reason}".`, one)),
      'Daemons that halt together usually have one cause, such as a change that all have received, or shared storage.',
    ],
    advice: [
      'Remove the cause that the error names. If it is in Muster, report it with the archive of `muster report`.',
    ],
    covers: [...halts, ...facts.flatMap(({ at, node }) => state.near('restart', at, 2 * minute, node))],
  }
}

/** Explains another daemon that has died or could not start, perhaps because one that it needs could not. */
export const daemonAccount: Narrator = ({ main, facts }, state, { cause }) => {
  if (agents.programs.test(main.program)) return killedByAgent(main, state)
  const isDependent = main.name === 'the HA manager' || main.reason === 'Dependency failed'
  const others = facts.filter(({ kind, name }) => isDependent && kind === 'cannot-start' && name !== main.name)
  const needed = others.find(({ value }) => value) ?? others[0]
  if (!needed) return { reasons: [crashesBeside(main, state)], usually: usualObstacle(main) }
  const usually = !cause && usualObstacle(needed)
  const advice = `See ${needed.value ?? `the messages of ${needed.name} in the journal of ${needed.node}`}.`
  return { reasons: [say`${needed}.`, usually && claim(usually, needed)], advice: [claim(advice, needed)] }
}

function killedByAgent(kill: Fact, state: State): Draft {
  const { program, value, name, node, at } = kill
  return {
    event: claim(`the agent ${program} on ${node} sent ${value} to ${name}`, kill),
    cause: undefined,
    reasons: [claim('To unmount a file system, the agent ends all processes that use it, and that daemon did.', kill)],
    advice: [
      'Set force_unmount=safe for that resource, and keep the files and the working directory of the cluster off that mount.',
    ],
    covers: state.near('shutdown', at, minute, node),
  }
}

function usualObstacle({ kind, name = '', value, reason }: Fact): string | undefined {
  const [causes, key] = kind === 'daemon-died' ? [signalCauses, value ?? reason] : [obstacles, !value && name]
  const [, obstacle] = (key && kind !== 'corosync-lost' && causes.find(([pattern]) => pattern.test(key))) || []
  return obstacle && `Usually ${obstacle}.`
}

/** Names the other programs of the host that crashed within a minute of a daemon. */
function crashesBeside({ kind, value, host, at }: Fact, state: State): Claim | undefined {
  if (kind !== 'daemon-died' || value !== 'SEGV') return undefined
  const nameIn = ({ reason = '' }: Fact) => /^([\w.-]+)\[\d+\]: segfault at/.exec(reason)?.[1]
  const crashes = state.all('error', { host }, at - minute, at + minute).filter(nameIn)
  const names = listed([...new Set(crashes.flatMap(one => nameIn(one) ?? []))], 3)
  return claim(`${names} crashed at that time too, which points to the host's memory or a shared library.`, ...crashes)
}

/** Explains why a daemon could not connect to corosync. That is normal while corosync starts. */
export const absenceAccount: Narrator = ({ node, end, first, facts }, state, { cause }) => {
  if (end && end.at - first.at < minute) return { severity: 'note' }
  const boot = state.first('boot', { node }, first.at - 10 * minute, first.at)
  const start = state.first('started', { node }, first.at - 2 * second, first.at + 5 * second)
  const isBrief = facts.every(one => one.program === 'pmxcfs' && lastTime(one) - first.at < 10 * second)
  if (!(boot ?? start) || !isBrief || cause) return {}
  const starting = 'corosync was only just starting. pmxcfs then tries again, so this matters only if it repeats.'
  const booting = 'pmxcfs starts before corosync, so it logs this at every boot.'
  return { severity: 'possible', reasons: [[claim(starting, start), booting]] }
}

/** Explains a slow round of the HA manager of Proxmox VE, which measures it by the wall clock. */
export const pmxcfsAccount: Narrator = (period, state, { cause }) => {
  const main = longest(period)
  const { kind, node, at, span = '' } = main
  if (kind !== 'loop-slow' || cause) return {}
  const steps = state.all('clock-stepped', { node }, at - minute, at)
  if (Number.parseInt(span, 10) * second > 60 * minute)
    return {
      event: say`${steps[0] ?? main}`,
      severity: steps[0] ? 'fault' : 'possible',
      reasons: [steps[0] && say`It had been wrong by that much, or is now. Only by that clock, ${main}.`],
      usually: 'Usually such a time is a step of the clock, or a host that was suspended.',
      advice: [`Check the hardware clock and the time service of ${node}.`],
    }
  return {
    event: say`${main}`,
    meaning: ['After 60 s, the watchdog resets a node with active HA guests.'],
    usually: 'Usually the host is overloaded or short of memory, or a storage or /etc/pve hangs.',
    advice: [`Check the load, the memory and the storage of ${node} at that time, and corosync's log.`],
  }
}
