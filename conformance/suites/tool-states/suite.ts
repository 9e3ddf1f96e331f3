import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import type { Exit } from '../../lab/command.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { type Driver, musterDriver, pacemakerDriver } from '../oracle/driver.ts'
import { Side } from '../oracle/side.ts'
import { obstacleTo } from '../services/lab-suite.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { acceptedAs } from './accepted.ts'
import { agentSession } from './agent-session.ts'
import { ctsCli, ctsSessions } from './cts-cli.ts'
import { randomSession, type Session } from './random-calls.ts'
import { differing, stateOf } from './state.ts'

const suite = 'tool-states'

/** Pacemaker's attribute manager writes in the background, so a difference has to last this long. */
const patienceMs = 1000
/** The result of these calls depends on where resources run. */
const needsRest = /crm_resource .*(?:--move|--ban|--restart|-[MB]\b)/

interface Tally {
  readonly failures: SuiteResult['failures'][number][]
  /** The number of calls, by how they ended. */
  readonly endings: Map<string, number>
}

/** One cluster, whose first host runs the calls. */
class Cluster {
  readonly side: Side
  readonly #driver: Driver

  constructor(folder: string, driver: Driver) {
    this.side = new Side(folder, driver)
    this.#driver = driver
  }

  get #host(): Host {
    return this.side.lab.hosts[0] as Host
  }

  async call(command: string): Promise<Exit> {
    const exit = await this.#host.run(
      'timeout',
      '30',
      'bash',
      '-c',
      `PATH=${this.#driver.stack.tools}:$PATH; ${command}`,
    )
    return exit.ok ? { ...exit, code: 0 } : exit
  }

  tool(...words: readonly string[]): Promise<Exit> {
    return this.#driver.tool(this.#host, words)
  }

  async state(): Promise<ReadonlySet<string>> {
    return stateOf((await this.tool('cibadmin', '-Q')).output)
  }

  /** Where an earlier session has left the resources would decide their placement, and what their histories show. */
  async begin(session: Session): Promise<void> {
    if (!(await this.side.reset())) throw new Error(`${this.#driver.stack.name} keeps resources of the last session`)
    await this.tool('cibadmin', '-R', '-o', 'configuration', '-X', configurationOf(session))
    if (session.resources) await this.rest()
  }

  async rest(): Promise<void> {
    for (let calm = 0, tries = 0; calm < 2 && tries < 100; tries++) {
      calm = (await this.#driver.stack.status(this.#host))?.idle ? calm + 1 : 0
      await sleep(50)
    }
  }
}

/**
 * Plays the calls of agents, the commands of `cts-cli` and random ones on both stacks. A call that exits with 0 on Muster must leave the state that
 * Pacemaker's leaves, and any other call must change nothing.
 */
export async function toolStates(): Promise<SuiteResult> {
  const obstacle =
    obstacleTo() ?? (existsSync(ctsCli) ? undefined : `${ctsCli} is missing: run conformance/lab/hosts/debian13`)
  if (obstacle !== undefined) return skipped(suite, obstacle)
  const sessions = chosenSessions()
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-tools-'))
  const ours = new Cluster(path.join(folder, 'muster'), musterDriver(packageRoot()))
  const theirs = new Cluster(path.join(folder, 'pacemaker'), pacemakerDriver(13))
  const tally: Tally = { failures: [], endings: new Map() }
  try {
    await Promise.all([ours.side.start(), theirs.side.start()])
    for (const session of sessions) await play(session, ours, theirs, tally)
  } finally {
    const rejections = (await Promise.all([ours.side.close(), theirs.side.close()])).flat()
    if (rejections.length > 0) tally.failures.push({ name: 'the traces', lines: rejections })
  }
  const { failures, endings } = tally
  if (failures.length === 0) rmSync(folder, { recursive: true })
  const played = sessions.reduce((sum, one) => sum + one.commands.length, 0)
  const told = [...endings].sort().map(([ending, count]) => `${count}: ${ending}`)
  return { suite, played, matched: played - failures.length, looks: played, failures, leftOut: [], told }
}

function chosenSessions(): readonly Session[] {
  const { MUSTER_SEED = 1, MUSTER_ROUNDS = 25, MUSTER_SCENARIOS: named } = process.env
  if (named && /^[\d,]+$/.test(named)) return named.split(',').map(one => randomSession(Number(one)))
  if (named === 'agents') return [agentSession()]
  const drawn = Array.from({ length: Number(MUSTER_ROUNDS) }, (_, i) => randomSession(100 * Number(MUSTER_SEED) + i))
  return [...(named === 'random' ? [] : [agentSession(), ...ctsSessions()]), ...drawn]
}

function configurationOf({ resources }: Session): string {
  const nodes = [1, 2, 3].map(id => `<node id="${id}" uname="op${id}"/>`).join('')
  const fencing = '<nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>'
  const options = resources && `<cluster_property_set id="cib-bootstrap-options">${fencing}</cluster_property_set>`
  return `<configuration><crm_config>${options}</crm_config><nodes>${nodes}</nodes><resources>${resources}</resources><constraints/></configuration>`
}

async function play(session: Session, ours: Cluster, theirs: Cluster, { failures, endings }: Tally): Promise<void> {
  const onBoth = <T>(work: (one: Cluster) => Promise<T>): Promise<[T, T]> => Promise.all([work(ours), work(theirs)])
  await onBoth(one => one.begin(session))
  let before = await onBoth(one => one.state())
  for (const command of session.commands) {
    if (needsRest.test(command)) await onBoth(one => one.rest())
    const [own, peer] = await onBoth(one => one.call(command))
    // The status cannot be made equal again, so only new differences count.
    const known = new Set(differing(before[1], before[0]).map(nameIn))
    const [ownBefore] = before
    const faultsIn = ([now, wanted]: typeof before): readonly string[] =>
      own.ok ? differing(wanted, now).filter(line => !known.has(nameIn(line))) : differing(ownBefore, now)
    let after = await onBoth(one => one.state())
    if (faultsIn(after).length > 0) after = await sleep(patienceMs).then(() => onBoth(one => one.state()))
    const lines = faultsIn(after)
    const accepted = lines.length > 0 && acceptedAs(command, peer, lines, before[1])
    if (lines.length > 0 && !accepted)
      failures.push({
        name: `${session.name}: ${command}`,
        lines: [`exit ${own.code}; Pacemaker: ${peer.code}`, ...lines],
      })
    const wrong = wrongAnswers(session.outputs?.get(command), own, peer)
    if (wrong.length > 0) failures.push({ name: `${session.name}: ${command}`, lines: wrong })
    const ending = `${session.outputs ? 'agents' : session.name.startsWith('cts') ? 'cts-cli' : 'random'}, ${accepted ? `accepted: ${accepted}` : endingOf(own, peer)}`
    endings.set(ending, (endings.get(ending) ?? 0) + 1)
    if (process.env.MUSTER_VERBOSE && own.code !== peer.code)
      console.log(`${command}: ${own.code}, Pacemaker ${peer.code}: ${(own.ok ? peer : own).output.split('\n')[0]}`)
    before = differing(after[1], after[0]).some(line => line.includes('/')) ? await alignedWith(theirs, ours) : after
  }
}

/** Debian 13 has Pacemaker 3.0.0, which lacks `fencing-enabled`. */
function wrongAnswers(pattern: RegExp | undefined, own: Exit, peer: Exit): readonly string[] {
  const answers = {
    Muster: own,
    Pacemaker: { ...peer, output: peer.output.replace(/(?= stonith-enabled=("\w+"))/, ' fencing-enabled=$1') },
  }
  return Object.entries(answers).flatMap(([stack, { ok, code, output }]) =>
    !pattern || (ok && pattern.test(output)) ? [] : `${stack} exits with ${code}, and prints: ${output.slice(0, 300)}`,
  )
}

/** A line without its sign and its last value. */
function nameIn(line: string): string {
  return line.slice(1).replace(/=[^=]*$/, '')
}

function endingOf(own: Exit, peer: Exit): string {
  if (own.code === peer.code) return own.ok ? 'both succeed' : 'both fail with the same code'
  return own.ok ? 'only Pacemaker fails' : peer.ok ? 'only Muster refuses' : 'both fail, with different codes'
}

/** Gives Muster the configuration of Pacemaker, or the reverse if it refuses that, so that later calls can be compared. */
async function alignedWith(theirs: Cluster, ours: Cluster): Promise<[ReadonlySet<string>, ReadonlySet<string>]> {
  const copy = async (from: Cluster, to: Cluster): Promise<boolean> => {
    const { output } = await from.tool('cibadmin', '-Q', '-o', 'configuration')
    return (await to.tool('cibadmin', '-R', '-o', 'configuration', '-X', output)).ok
  }
  if (!(await copy(theirs, ours))) await copy(ours, theirs)
  return Promise.all([ours.state(), theirs.state()])
}
