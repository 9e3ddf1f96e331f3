import { describe, expect, it } from 'vitest'
import { type ConfigurationCounterexamples, causesOf, causesText } from '../../report/causes.ts'
import { thorough } from '../../testing/random.ts'
import { causeJobs, causesOfJob } from './causes.ts'

/** For each cause, the simplest combination of options and a larger one. */
const enough = [
  ...['two_node', 'two_node,wait_for_all', 'wait_for_all', 'wait_for_all,auto_tie_breaker', 'qdevice: ffsplit'],
  ...['two_node,expected_votes_tracking', 'wait_for_all,expected_votes_tracking'],
]

/** Two nodes are searched with one fault, and three nodes with two. */
async function rowsOf(nodes: 2 | 3, more: readonly string[] = []): Promise<ConfigurationCounterexamples[]> {
  const asked = (options: readonly string[]) => thorough || [...enough, ...more].includes(options.join())
  const rows: ConfigurationCounterexamples[] = []
  for (const job of causeJobs([nodes])) rows.push(...(await causesOfJob(job, { faults: nodes - 1 }, asked)))
  return rows
}

const rows = [...(await rowsOf(2, ['wait_for_all,qdevice: ffsplit'])), ...(await rowsOf(3))]
const causes = causesOf(rows)
const by = (property: string, options: string) =>
  causes.find(one => one.property === property && one.options.join() === options)

describe('the counterexamples of all combinations of options', () => {
  it('are grouped by the spec lines that cause them, undocumented causes first', () => {
    expect(
      causes.map(({ property, nodes, options, warned, shortest }) => ({
        property,
        nodes,
        options: options.join(),
        warned,
        steps: shortest.schedule.length,
      })),
    ).toMatchObject([
      { property: 'agreed', nodes: 2, options: 'wait_for_all,qdevice: ffsplit', warned: false, steps: 4 },
      { property: 'oneQuorate', nodes: 3, options: 'qdevice: ffsplit', warned: false, steps: 5 },
      { property: 'agreed', nodes: 3, options: 'wait_for_all', warned: false, steps: 5 },
      { property: 'oneQuorate', nodes: 3, options: 'wait_for_all,auto_tie_breaker', warned: false, steps: 5 },
      { property: 'agreed', nodes: 3, options: 'qdevice: ffsplit', warned: false, steps: 6 },
      ...(thorough ? [{ nodes: 3, options: 'wait_for_all,last_man_standing,auto_tie_breaker', warned: false }] : []),
      { property: 'oneQuorate', nodes: 2, options: 'two_node', warned: true, steps: 3 },
      { property: 'oneQuorate', nodes: 2, options: 'two_node,wait_for_all', warned: true, steps: 3 },
    ])
  })

  it.runIf(thorough)('are searched for past a view that disagrees until its windows expire', async () => {
    const [row] = await causesOfJob({ nodes: 4 }, { faults: 2 }, options => options.join() === 'last_man_standing')
    expect(row?.options).toEqual(['last_man_standing'])
    const acting = row?.surprises.filter(one => one.property === 'oneQuorate') ?? []
    const apart = (views: readonly string[]) => views.some(one => one.includes(' by a quorum of '))
    expect(acting.some(({ schedule }) => schedule.slice(0, -1).some(({ views }) => apart(views)))).toBe(true)
  })

  it('cite the values of conditions, and the functions that hold, by line', () => {
    const texts = (property: string, options: string) => by(property, options)?.lines.map(one => one.text)
    const tied = texts('oneQuorate', 'wait_for_all,auto_tie_breaker')
    expect(tied).toEqual(expect.arrayContaining(['waits() and waiting', 'tieBroken()', 'tieBreakerHere()']))
    expect(texts('agreed', 'wait_for_all')).not.toContain('tieBroken()')
    expect(texts('oneQuorate', 'two_node')).toContain('pair()')
    expect(texts('oneQuorate', 'qdevice: ffsplit')).toEqual(['registered()'])
    for (const { lines } of causes)
      for (const { file, line } of lines)
        expect(`${file}:${line}`).toMatch(/^spec\/votequorum\/votequorum\.mu:[1-9]\d*$/)
  })

  it('list the other options and cluster sizes with which they occur', () => {
    expect(by('agreed', 'wait_for_all')?.choices).toContainEqual(['wait_for_all', 'expected_votes_tracking'])
    expect(by('oneQuorate', 'two_node')?.sizes).toEqual([2, 3])
    for (const { options, choices } of causes)
      for (const more of choices) expect(options.filter(one => !more.includes(one))).toEqual([])
  })

  it('are text of at most 100 columns that ends with what each node shows', () => {
    const text = causesText(rows)
    expect(Math.max(...text.split('\n').map(line => line.length))).toBeLessThanOrEqual(100)
    expect(text).toContain('the network splits into {1} and {2}')
    expect(text).toContain('votequorum(5) warns of it')
    expect(causesText([])).toBe('No counterexample.\n')
  })

  it.runIf(thorough)(
    'are looked for without nodes that announce a clean shutdown, where these are too much, which is said',
    async () => {
      const wanted = 'auto_tie_breaker,allow_downscale'
      const [row] = await causesOfJob({ nodes: 4 }, { faults: 1 }, options => options.join() === wanted)
      expect(row?.stopped).toMatch(/^nodes that announce a clean shutdown: [^;]+$/)
      expect(row?.surprises.map(one => one.schedule.length)).toContain(5)
    },
  )

  it('report an incomplete search', async () => {
    const [value] = await causesOfJob({ nodes: 2 }, { faults: 1, maxStates: 3 }, options => options.length === 0)
    expect(value?.stopped).toBe('stopped at 3 states')
    expect(causesText(value ? [value] : [])).toContain('incomplete search: 2 nodes with no option: stopped at 3 states')
  })
})
