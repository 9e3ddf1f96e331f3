import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { afterAll, afterEach, expect, test, vi } from 'vitest'
import { xml } from '../report/escape.ts'
import { ringName } from '../runtime/ring/ring-name.ts'
import { printed } from '../testing/printed.ts'
import { run as explain } from './explain.ts'
import { run } from './show.ts'

const root = path.join(import.meta.dirname, '..', '..')
afterEach(() => vi.restoreAllMocks())

test.each([
  ['traces/boot.accepted.jsonl', 0, 'add --report'],
  ['conformance/examples/logs/alpha.log', 0, 'add --report'],
  ['conformance/examples/two-nodes.conf', 4, 'use muster check'],
])('without --report, %s is read and nothing is drawn', async (file, code, message) => {
  const [out, errors] = [process.stdout, process.stderr].map(one => vi.spyOn(one, 'write').mockReturnValue(true))
  expect(await run([path.join(root, file)], { report: [] })).toBe(code)
  expect(out).not.toHaveBeenCalled()
  expect(errors).toHaveBeenCalledWith(expect.stringContaining(message))
})

const folder = mkdtempSync(path.join(tmpdir(), 'muster-show-'))
afterAll(() => rmSync(folder, { recursive: true }))

async function shown(...files: readonly string[]) {
  const file = path.join(folder, 'page.html')
  const { exit: code } = await printed(
    () =>
      run(
        files.map(one => path.resolve(root, one)),
        { report: [`html=${file}`] },
      ),
    root,
  )
  const page = readFileSync(file, 'utf8')
  rmSync(file)
  const packed = /class="diagram"[^>]*>([^<]*)/.exec(page)?.[1]
  const diagram = packed ? gunzipSync(Buffer.from(packed, 'base64')).toString() : page
  const dataIn = (html: string, id: string) =>
    JSON.parse(new RegExp(`id="${id}">(.*)</script>`).exec(html)?.[1] ?? '{}')
  return { code, page, story: dataIn(diagram, 'story'), tracks: dataIn(page, 'tracks') }
}

test.each([
  ['token-nobody-sent', 2, 14, 40, 'node 2 has sent no such message'],
  ['quorum-of-one-vote-too-few', 1, 35, 109, 'expected: 2'],
  ['resource-runs-twice', 3, 204, 621, 'web was started on node-3 while node-2 may still have had it'],
  ['pair-split', 1, 106, 199, 'separate partitions had quorum at once: that of node 1, and that of node 2'],
])('the page of %s marks, of node %i, event %i, and calls nothing over', async (name, node, index, row, words) => {
  const { page, story, tracks } = await shown(`traces/${name}.rejected.jsonl`)
  expect(story.steps.flatMap((one, i) => (one.rejection ? [[story.nodes[one.at], one.event, i + 1]] : []))).toEqual([
    [node, index, row],
  ])
  const { events, sentence } = tracks.incidents[tracks.opening]
  expect(events.find(one => one.text.includes('rejected')).step).toMatchObject({ node, index })
  expect(page).toMatch(new RegExp(`id="rejection">rejected at [^<]*jsonl:\\d+[^<]*${words}`))
  expect(sentence).not.toMatch(/moved|was down/)
  expect(page).not.toContain('Yes, as of')
})

test('a trace that cannot be replayed is drawn with the reason, and has an exit code of its own', async () => {
  const { code, story } = await shown('traces/another-spec.undetermined.jsonl')
  expect([code, story.remarks]).toEqual([2, [expect.stringMatching(/no verdict.*another text of Evs/)]])
})

test('a ring has the id that the log gives it, and no quorum before it has decided', async () => {
  const { tracks } = await shown('traces/split-and-heal.accepted.jsonl')
  const titles = tracks.tracks.flatMap(one => one.bars.map(bar => bar.details.title))
  const text = readFileSync(path.join(root, 'traces/split-and-heal.accepted.jsonl'), 'utf8')
  const rings = [...text.matchAll(/\{"rep":(\d+),"seq":(\d+)/g)].map(([, rep, seq]) =>
    ringName({ rep: Number(rep), seq: Number(seq) }),
  )
  expect(titles.flatMap(one => /^Ring (\S+)/.exec(one)?.[1] ?? []).filter(id => !rings.includes(id))).toEqual([])
  expect(titles.filter(one => /of node \d, with quorum/.test(one))).toEqual([])
  expect(titles).toContainEqual(expect.stringContaining('not yet decided'))
})

test.each([
  ['even-split', 'folder'],
  ['even-split', 'files'],
  ['split-without-fencing', 'folder'],
  [path.join(root, 'conformance/examples/logs'), 'folder'],
])('%s is drawn with the answer of explain, given as %s', async (name, form) => {
  execFileSync('tar', ['-xf', path.join(root, 'conformance/examples/incidents/debian-13.tar.xz'), '-C', folder])
  const own = path.resolve(folder, name)
  const files = form === 'folder' ? [own] : readdirSync(own).map(one => path.join(own, one))
  const { incident } = JSON.parse((await printed(() => explain(files, { json: true }), root)).text)
  const { code, page } = await shown(...files)
  expect(code).toBe(0)
  expect(page).toContain(xml(incident.answers[0].what[0].text))
  expect(page).not.toContain('further answers')
})
