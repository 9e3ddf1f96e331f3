import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { checkConf } from '../../advise/corosync/check.ts'
import { type ConfCheck, statusText } from '../../advise/corosync/finding.ts'
import { confText } from '../../advise/corosync/report.ts'
import { plain } from '../../report/check-text.ts'
import { muster } from '../../testing/muster.ts'
import { thorough } from '../../testing/random.ts'
import type { CheckConfOptions } from './conf.ts'

let folder: string
beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'muster-conf-'))
})
afterAll(() => rmSync(folder, { recursive: true }))

interface Cluster {
  readonly ids: readonly number[]
  readonly quorum?: readonly string[]
  readonly totem?: readonly string[]
  readonly votes?: Readonly<Record<number, number>>
}

let count = 0
function conf({ ids, quorum = [], totem = [], votes = {} }: Cluster): string {
  const nodes = ids.map((id, i) => {
    const own = votes[id] === undefined ? '' : `\n    quorum_votes: ${votes[id]}`
    return `  node {\n    ring0_addr: 127.0.0.${i + 1}\n    nodeid: ${id}${own}\n  }\n`
  })
  const file = path.join(folder, `${count++}.conf`)
  const lines = (all: readonly string[]) => all.map(one => `  ${one}\n`).join('')
  const options = lines(['provider: corosync_votequorum', ...quorum])
  writeFileSync(
    file,
    `totem {\n  version: 2\n  transport: udpu\n${lines(totem)}}\nnodelist {\n${nodes.join('')}}\nquorum {\n${options}}\n`,
  )
  return file
}

/** Proofs and interrupted membership changes have their own tests, since each takes longer than all the rest. */
const searching = { proofWork: 0, abandoned: 0 }

async function check(cluster: Cluster, faults: number, more: CheckConfOptions = {}): Promise<ConfCheck> {
  const made = await checkConf(conf(cluster), { faults, ...searching, ...more })
  if (typeof made === 'string') throw new Error(made)
  return made.check
}

/** The length of the counterexample for each violated property. */
function histories({ findings }: ConfCheck): Record<string, number> {
  return Object.fromEntries(
    findings.flatMap(one => (one.schedule.length > 1 ? [[one.property, one.schedule.length]] : [])),
  )
}

/** The severity of each finding about the options themselves. */
async function optionFindings(cluster: Cluster, faults = 1): Promise<Record<string, string>> {
  const { findings } = await check(cluster, faults)
  return Object.fromEntries(findings.flatMap(one => (one.schedule.length < 2 ? [[one.property, one.severity]] : [])))
}

const upTo = (n: number) => Array.from({ length: n }, (_, i) => i + 1)

describe('checking a configuration', () => {
  // The known violations of votequorum, each with the length of its shortest counterexample, including the boots.
  it.each<[string, Cluster, number, Record<string, number>]>([
    ['both halves of a pair act', { ids: upTo(2), quorum: ['two_node: 1'] }, 1, { oneQuorate: 3 }],
    ['a pair without wait_for_all', { ids: upTo(2), quorum: ['two_node: 1', 'wait_for_all: 0'] }, 1, { oneQuorate: 3 }],
    [
      'two_node with three nodes, which makes them wait for all',
      { ids: upTo(3), quorum: ['two_node: 1'] },
      1,
      { oneQuorate: 4 },
    ],
    ['expected_votes below the nodes', { ids: upTo(4), quorum: ['expected_votes: 2'] }, 1, { oneQuorate: 5 }],
    ['wait_for_all half heard', { ids: upTo(3), quorum: ['wait_for_all: 1'] }, 2, { majorityRecovers: 6, agreed: 5 }],
    ['expected_votes that nobody can reach', { ids: upTo(3), quorum: ['expected_votes: 7'] }, 0, { wholeRecovers: 3 }],
  ])('finds %s', async (_, cluster, faults, lengths) => {
    const found = await check(cluster, faults)
    const { verdict, findings } = found
    expect(verdict).toBe('violated')
    expect(histories(found)).toEqual(lengths)
    for (const { partitions, crashes, losses } of findings)
      expect(partitions + crashes + losses).toBeLessThanOrEqual(faults)
  })

  it('finds nothing in a plain majority, with one vote each or several', async () => {
    expect(await check({ ids: upTo(3) }, 2)).toMatchObject({ verdict: 'holds', findings: [] })
    expect(histories(await check({ ids: upTo(3), votes: { 1: 3 } }, 2))).toEqual({})
    expect(await check({ ids: [7] }, 1)).toMatchObject({ verdict: 'holds', findings: [] })
  })

  it.each<[string, Cluster, Record<string, string>]>([
    ['a node whose loss stops the others', { ids: upTo(3), votes: { 1: 3 } }, { oneLoss: 'warning' }],
    ['that a pair has none to spare', { ids: upTo(2) }, { oneLoss: 'warning' }],
    [
      'two_node for more than two',
      { ids: upTo(3), quorum: ['two_node: 1'] },
      { twoNodeForTwo: 'error', fencingNeeded: 'note' },
    ],
    [
      'two_node ended by a tie-breaker',
      { ids: upTo(2), quorum: ['two_node: 1', 'auto_tie_breaker: 1'] },
      { twoNodeOn: 'warning', oneLoss: 'warning', fencingNeeded: 'note' },
    ],
    ['a tie-breaker that is off', { ids: upTo(3), quorum: ['auto_tie_breaker: 1'] }, { tieBreakerOn: 'warning' }],
    [
      'last_man_standing that is off',
      { ids: upTo(3), votes: { 1: 2, 2: 2 }, quorum: ['last_man_standing: 1'] },
      { lastManOn: 'warning' },
    ],
    ['an option that is not supported', { ids: upTo(3), quorum: ['allow_downscale: 1'] }, { supported: 'note' }],
    ['too few votes expected', { ids: upTo(3), quorum: ['expected_votes: 2'] }, { expectedAll: 'warning' }],
    ['a quorum that is out of reach', { ids: upTo(3), quorum: ['expected_votes: 7'] }, { inReach: 'error' }],
  ])('reports %s among the options', async (_, cluster, expected) => {
    expect(await optionFindings(cluster)).toEqual(expected)
  })

  it('counts votes in eight bits like corosync 3.1, unless it is to follow the manual', async () => {
    const heavy = { ids: upTo(3), votes: { 1: 200, 2: 200, 3: 200 } }
    expect(histories(await check(heavy, 1))).toEqual({ oneQuorate: 3 })
    expect(histories(await check(heavy, 1, { promises: 'manual' }))).toEqual({})
  })

  it('names the nodes by their ids in the file', async () => {
    const { findings } = await check({ ids: [30, 10, 20], quorum: ['two_node: 1'] }, 1)
    const found = findings.find(one => one.property === 'oneQuorate')
    expect(found?.schedule.map(scene => scene.text)).toEqual([
      'node 10 boots',
      'node 20 boots',
      'node 30 boots',
      'the network splits into {10} and {20, 30}',
    ])
    expect(found?.schedule.at(-1)?.views).toEqual(['{10} quorate', '{20, 30} quorate'])
  })

  it.runIf(thorough)('keeps the order of ids for tie-breakers, and their names in lists', async () => {
    const quorum = ['auto_tie_breaker: 1', 'auto_tie_breaker_node: 300 100']
    const { findings } = await check({ ids: [100, 200, 300, 400], quorum }, 1)
    expect(findings.find(one => one.property === 'oneQuorate')?.schedule).toHaveLength(5)
  })

  it('does not call a configuration safe when it decides without one of its options', async () => {
    const { verdict, reasons, undecided } = await check({ ids: upTo(3), totem: ['heartbeat_failures_allowed: 1'] }, 0)
    expect(verdict).toBe('incomplete')
    expect(reasons).toEqual([expect.stringContaining('heartbeat_failures_allowed')])
    expect(undecided).toEqual(expect.arrayContaining(['acts', 'oneQuorate', 'oneLoss']))
  })

  it('says why corosync would not start, on the line of the option', async () => {
    const quorum = ['last_man_standing: 1', 'auto_tie_breaker: 1']
    const { verdict, findings } = await check({ ids: upTo(3), quorum }, 0)
    expect(verdict).toBe('violated')
    expect(findings).toEqual([expect.objectContaining({ property: 'refused', severity: 'error' })])
    expect(findings[0]?.meaning).toMatch(/corosync does not start .*needs wait_for_all/)
    expect(findings[0]?.at?.line).toBe(22)
    expect(await checkConf(path.join(folder, 'nowhere.conf'), {})).toContain('cannot be read')
  })

  it.runIf(thorough)('does not call a configuration safe unless every delivery order was explored', async () => {
    const quorum = ['auto_tie_breaker: 1']
    const result = await check({ ids: upTo(6), votes: { 1: 2, 2: 2 }, quorum }, 0)
    const reasons = expect.arrayContaining([expect.stringContaining('only one delivery order')])
    expect(result).toMatchObject({ verdict: 'incomplete', reasons })
    expect(await check({ ids: upTo(6), quorum }, 0)).toMatchObject({ verdict: 'holds' })
  })

  it.runIf(thorough)('explores interrupted membership changes, completely for few nodes', async () => {
    expect(await check({ ids: upTo(3) }, 1, { abandoned: 1 })).toMatchObject({ verdict: 'holds', reasons: [] })
    const waiting = { ids: upTo(3), quorum: ['wait_for_all: 1'] }
    expect(histories(await check(waiting, 1))).toEqual({})
    const found = { agreed: 4, majorityRecovers: 4 }
    expect(histories(await check(waiting, 1, { abandoned: 1 }))).toEqual(found)
    // They are explored by default where that costs little.
    const made = await checkConf(conf(waiting), { faults: 1 })
    expect(typeof made === 'string' ? made : histories(made.check)).toEqual(found)
  })

  it('explores operator commands on request', async () => {
    const made = await check({ ids: upTo(3) }, 2, { commands: 1 })
    const found = made.findings.find(one => one.property === 'oneQuorate')
    expect(found?.schedule.map(one => one.text)).toContainEqual(expect.stringContaining('SetExpectedVotes'))
    expect(await check({ ids: upTo(3) }, 2)).toMatchObject({ verdict: 'holds' })
  })

  it.runIf(thorough)('explores clean leaves where allow_downscale distinguishes them from crashes', async () => {
    const cluster = { ids: upTo(4), quorum: ['allow_downscale: 1'] }
    const apart = (await check(cluster, 1)).findings.find(one => one.property === 'agreed')
    expect(apart).toMatchObject({ crashes: 0, leaves: 1 })
    const [leave, gone] = apart?.schedule.slice(-3) ?? []
    const [, id = ''] = leave?.text.match(/^node (\d) announces its shutdown$/) ?? []
    expect(leave?.nodes).toHaveLength(2)
    expect(leave?.nodes.map(one => `${one.id}`)).not.toContain(id)
    expect(gone?.text).toBe(`node ${id} has left`)
    expect(await check(cluster, 1, { promises: 'manual' })).toMatchObject({ verdict: 'holds' })
  })

  // This takes about ten CPU seconds, and there is no smaller case.
  it.each(thorough ? [1] : [])('treats a leave as a crash in a large cluster with a tie-breaker', async faults => {
    const made = await check({ ids: upTo(6), quorum: ['auto_tie_breaker: 1', 'allow_downscale: 1'] }, faults)
    expect(histories(made)).toEqual({ agreed: 6 })
    expect(made.reasons).toEqual([expect.stringContaining('leave announcements on clean shutdown')])
  })

  it.runIf(thorough)('completes the search without late senders if the search with them is too large', async () => {
    const cluster = { ids: upTo(4), quorum: ['last_man_standing: 1', 'wait_for_all: 1'] }
    const made = await check(cluster, 2, { maxWork: 10_000 })
    expect(histories(made)).toEqual({ agreed: 6, oneQuorate: 8, majorityRecovers: 7 })
    expect(made.reasons[0]).toMatch(/^members that send .* were partly explored: stopped at the time limit/)
    expect(made.undecided).toEqual(['wholeRecovers'])
    // Of two equally long counterexamples, the simpler one is reported.
    const texts = made.findings.flatMap(one => one.schedule.map(({ text }) => text))
    expect(texts.filter(text => text.includes('sends after receiving from'))).toEqual([])
    const stopped = await check(cluster, 2, { maxWork: 100 })
    expect(stopped).toMatchObject({ verdict: 'incomplete', findings: [], stopped: true })
  })

  it('reports a delivery order only where it matters', async () => {
    const made = await check({ ids: upTo(3), quorum: ['wait_for_all: 1'] }, 2)
    const ordered = (name: string) =>
      made.findings.find(one => one.property === name)?.schedule.filter(({ text }) => text.includes('in the order'))
    expect(ordered('agreed')).toHaveLength(1)
    expect(ordered('majorityRecovers')).toEqual([])
  })

  it('lists the undecided properties when a limit ends the search', async () => {
    const limited = await check({ ids: upTo(5), quorum: ['wait_for_all: 1'] }, 2, { maxStates: 20 })
    expect(limited).toMatchObject({
      verdict: 'incomplete',
      undecided: ['oneQuorate', 'acts', 'agreed', 'wholeRecovers', 'majorityRecovers'],
    })
  })

  it('reports the decided and the undecided properties at the time limit', async () => {
    const ran = await muster('check', conf({ ids: upTo(4) }), '--max-seconds', '0', '--fix')
    expect(ran.status).toBe(2)
    expect(ran.stdout).toContain('keeps quorum without any 1 of its 4 nodes')
    expect(ran.stdout).toContain('note: stopped at the time limit (--max-seconds)')
    expect(ran.stdout).toMatch(/not decided: [^:]*oneQuorate/)
    expect(ran.stdout).toContain('fix: none found within the time limit')
  })

  it('reports the same however long it took', async () => {
    const made = await check({ ids: upTo(2), quorum: ['two_node: 1'] }, 1)
    expect(confText({ ...made, cpuSeconds: 1234.5 }, plain)).toBe(confText({ ...made, cpuSeconds: 0.1 }, plain))
  })

  it('labels the results that were obtained with fewer nodes', async () => {
    const many = await check({ ids: upTo(3) }, 0)
    const few = { nodes: 4, proved: ['agreed', 'acts'], violated: ['oneQuorate', 'oneLoss'] }
    const text = confText({ ...many, verdict: 'incomplete', undecided: ['agreed', 'oneQuorate'], few }, plain)
    expect(text).toContain('  with 4 nodes and the same options violated: oneQuorate\n')
    expect(text).toContain('  with 4 nodes and the same options proved for any number of faults: agreed\n')
  })

  it.runIf(thorough)('holds despite a limit if all properties are proved, and names them', async () => {
    const made = await checkConf(conf({ ids: upTo(5) }), { faults: 4, maxStates: 20 })
    if (typeof made === 'string') throw new Error(made)
    expect(made.check).toMatchObject({ verdict: 'holds', faults: 4, searched: 2, whole: true, undecided: [] })
    const text = confText(made.check, plain)
    expect(text).toContain('holds  with any number of faults')
    expect(text).toContain('oneQuorate, agreed, wholeRecovers')
  })

  it('shows what corosync-quorumtool would on every node after every step', async () => {
    const { findings } = await check({ ids: [30, 10, 20], quorum: ['two_node: 1'] }, 1)
    const last = findings.find(one => one.property === 'oneQuorate')?.schedule.at(-1)
    expect(last?.nodes.map(node => `${node.id}: ${statusText(node)}`)).toEqual([
      '10: Quorate: Yes, Expected votes: 3, Highest expected: 3, Total votes: 1, Quorum: 1, Flags: 2Node Quorate WaitForAll, Members: 10',
      '20: Quorate: Yes, Expected votes: 3, Highest expected: 3, Total votes: 2, Quorum: 1, Flags: 2Node Quorate WaitForAll, Members: 20 30',
      '30: Quorate: Yes, Expected votes: 3, Highest expected: 3, Total votes: 2, Quorum: 1, Flags: 2Node Quorate WaitForAll, Members: 20 30',
    ])
  })

  it('reports within 100 columns', async () => {
    const made = await check({ ids: [101, 102, 103, 104], quorum: ['expected_votes: 2'] }, 1)
    const text = confText(made, { good: x => x, bad: x => x, dim: x => x, bold: x => x })
    const [, ...lines] = text.split('\n')
    expect(Math.max(...lines.map(line => line.length))).toBeLessThanOrEqual(100)
  })
})
