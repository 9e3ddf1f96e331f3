import { chmodSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { Child } from '../../lab/child.ts'
import type { ExpectedVerdict } from '../../lab/recheck.ts'
import type { SuiteResult } from '../suite.ts'
import { cibOf, type Resource } from './cib.ts'
import { computeCluster, writeAlertAgent } from './compute.ts'
import { growingCluster } from './growing.ts'
import { hubId } from './hub.ts'
import { type Nodes, startNodes } from './nodes.ts'
import { commandScenarios } from './operator.ts'
import { operatedCib, stateFile } from './operator-cib.ts'
import { cli, sessionIn } from './operator-session.ts'
import { cibScenarios, nobody } from './operator-versions.ts'
import { comparePatchsets } from './patchsets.ts'
import { type Expect, resourcesIn, type Scenario, scenariosIn, serviceFile, unfenced } from './scenarios.ts'
import { leaksIn } from './secrets.ts'

const dummy = '/usr/lib/ocf/resource.d/heartbeat/Dummy'
const crmDiff = '/usr/sbin/crm_diff'
/** A control: unless this run is rejected, the acceptance of the others proves nothing. */
const activeTwice: ExpectedVerdict = {
  verdict: 'rejected',
  cause: /once does not hold/,
  because: 'without fencing, a resource starts before its slow stop has ended',
}

/** Satellites have no vote, so this scenario has no counterpart there. */
const onlyOnRing = /without quorum/

/** Runs real agents on clusters of node processes, under failures of nodes and agents and under operators' commands. */
export const resourcesLive = (): Promise<SuiteResult> => run('resources', false)
/** The same, with satellites in the place of the ring nodes. */
export const resourcesOnSatellites = (): Promise<SuiteResult> => run('resources-on-satellites', true)

async function run(suite: string, onSatellites: boolean): Promise<SuiteResult> {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-resources-'))
  const missing = await missingRequirements()
  const operatorHome = path.join(folder, 'cluster-4')
  const session = sessionIn(folder, operatorHome, onSatellites ? hubId : undefined)
  const leftOut: { name: string; reason: string }[] = []
  const runnable = <T extends Omit<Scenario, 'play'>>(all: readonly T[], ...more: readonly string[]): readonly T[] =>
    all.filter(({ name, needs }) => {
      const reason = [...more, ...needs].map(one => missing.get(one)).find(one => one !== undefined)
      if (onSatellites && onlyOnRing.test(name)) return false
      if (reason !== undefined) leftOut.push({ name, reason })
      return reason === undefined
    })
  const scenarios = runnable(scenariosIn(folder))
  const commands = runnable(
    [...commandScenarios(folder, session, onSatellites), ...cibScenarios(folder, operatorHome, session, onSatellites)],
    'service',
  )
  const failures: { name: string; lines: readonly string[] }[] = []
  const told: string[] = []
  let looks = 0
  let played = 0

  /** Counts a scenario or a check, which has failed if there are `lines`. */
  function record(name: string, lines: readonly string[]): void {
    played++
    if (lines.length > 0) failures.push({ name, lines })
  }

  /** Runs the scenarios in order on a new cluster. */
  async function play(net: number, cib: string, scenarios: readonly Scenario[], dynamic?: true): Promise<Nodes> {
    const home = path.join(folder, `cluster-${net}`)
    const filesOf = (node: string) =>
      home === operatorHome
        ? ['address', 'web', 'db'].map(one => stateFile(folder, one, node))
        : [serviceFile(folder, node)]
    const onFenced = (node: string) => {
      for (const file of filesOf(node)) rmSync(file, { force: true })
    }
    const nodes = await startNodes({ folder: home, net, cib, onSatellites, ...(dynamic ? { dynamic } : { onFenced }) })
    try {
      for (const { name, play } of scenarios) {
        const lines: string[] = []
        const expect: Expect = async (what, holds) => {
          looks++
          if (!(await nodes.until(holds))) lines.push(`not in time: ${what}`)
        }
        const began = performance.now()
        await play(nodes, expect).catch((error: Error) => lines.push(error.message))
        record(name, lines)
        told.push(`${((performance.now() - began) / 1000).toFixed(1)} s: ${name}`)
      }
    } finally {
      await nodes.stop()
      writeFileSync(path.join(home, 'log'), nodes.log.join('\n'))
    }
    record('nodes that ended by themselves', nodes.surprises())
    record('secrets', leaksIn(home))
    return nodes
  }

  /** Alert agents run as hacluster if there is that user. */
  function playCompute(): Promise<Nodes> {
    const home = path.join(folder, 'cluster-5')
    mkdirSync(home)
    chmodSync(folder, 0o711)
    writeAlertAgent(home)
    const compute = computeCluster(home, sessionIn(folder, home, onSatellites ? hubId : undefined))
    return play(5, compute.cib, compute.scenarios)
  }

  const resources = resourcesIn(folder).filter(one => !missing.has(one.id))
  const growing = growingCluster(folder)
  // The control and the nodelist concern the ring.
  const brief = onSatellites
    ? Promise.resolve(undefined)
    : play(2, cibOf({ 'stonith-enabled': 'false' }, [slowToStop(folder)]), [unfenced])
  const [first, second, [third, compute], operated] = await Promise.all([
    play(1, cibOf({}, resources), scenarios),
    brief,
    (async () =>
      [onSatellites ? undefined : await play(3, growing.cib, growing.scenarios, true), await playCompute()] as const)(),
    // Each command is a process, so no more than three clusters run at a time.
    brief.then(() => (commands.length > 0 ? play(4, operatedCib(folder), commands) : undefined)),
  ])
  record('the traces with fencing', await first.recheck())
  if (second) record('the traces without fencing', await second.recheck(activeTwice))
  if (third) record('the traces with a dynamic nodelist', await third.recheck())
  record('the traces of the compute nodes', await compute.recheck())
  if (operated) record('the traces with commands', await operated.recheck())
  const patchsets = onSatellites ? [] : runnable([{ name: 'patchsets', needs: ['pacemaker'] }])
  for (const { name } of patchsets) {
    const compared = await comparePatchsets(
      folder,
      Number(process.env.MUSTER_SEED ?? 1),
      process.env.MUSTER_NIGHTLY ? 1000 : 40,
    )
    looks += compared.looks
    told.push(compared.summary)
    record(name, compared.failures)
  }
  if (failures.length === 0) rmSync(folder, { recursive: true })
  else told.push(`traces and logs are in ${folder}`)
  return { suite, matched: played - failures.length, played, looks, failures, leftOut, told }
}

/** The requirements of scenarios that this machine lacks, each with the reason. */
async function missingRequirements(): Promise<ReadonlyMap<string, string>> {
  const asNobody =
    process.getuid?.() === 0 &&
    (await new Child([process.execPath, cli, '--version'], { uid: nobody }).ended).code === 0
  return new Map([
    ...(existsSync(dummy) ? [] : [['service', `there is no ${dummy} (package resource-agents)`] as const]),
    ...(existsSync(crmDiff) ? [] : [['pacemaker', `there is no ${crmDiff} (package pacemaker-cli-utils)`] as const]),
    ...(asNobody ? [] : [['root', 'muster cannot be run as another user'] as const]),
  ])
}

function slowToStop(folder: string): Resource {
  const on = (node: string): Record<string, string> => (node === 'alpha' ? { delay: '4s' } : {})
  return { id: 'web', agent: 'ocf:muster:Trial', parameters: { state: `${folder}/unfenced/` }, on, prefers: 'alpha' }
}
