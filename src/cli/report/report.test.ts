import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { until } from '../../launch/until.ts'
import { cli, muster } from '../../testing/muster.ts'
import { segmentName, segmentsIn, segmentText } from '../../trace/segments.ts'
import { advance } from '../recheck/advance.ts'
import { Results } from '../recheck/results.ts'

const folder = fs.mkdtempSync(path.join(tmpdir(), 'muster-report-test-'))
const at = (...names) => path.join(folder, ...names)
const [password, key] = ['correct-horse', 'ring-key-'.repeat(16)]
const nodes = ['alpha', 'beta', 'gamma'].map(
  (name, i) => `node {\nname: ${name}\nnodeid: ${i + 1}\nring0_addr: 127.0.89.${i + 1}\n}`,
)
const files = {
  'corosync.conf': `totem {\nversion: 2\ncluster_name: shop\ncrypto_cipher: aes256\ncrypto_hash: sha256\nkey: ${key}\n}
quorum {\nprovider: corosync_votequorum\n}\nnodelist {\n${nodes.join('\n')}\n}\n`,
  'cib.xml': `<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.0"><configuration><crm_config>
<cluster_property_set id="o"><nvpair id="s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config><nodes/><resources>
<!-- ${password} --><primitive id="web" class="ocf" provider="muster" type="Trial" description="log in with ${password}">
<instance_attributes id="a"><nvpair id="j" name="journal" value="${at('journal')}"/><nvpair id="p" name="password" value="${password}"/>
</instance_attributes></primitive></resources><constraints/></configuration></cib>`,
  // The machines differ only in the names of their files. gamma is down.
  ssh: `#!/bin/sh\nwhile [ "$1" != -- ]; do shift; done
case $2 in alpha | beta) exec sh -c "$(echo "$3" | sed "s,/alpha,/$2,g")" ;; esac\necho 'No route to host' >&2; exit 255\n`,
  muster: `#!/bin/sh\nexec '${process.execPath}' '${cli}' "$@"\n`,
}
const daemons = []
const flags = name => ['--config', at('corosync.conf'), '--state', at(name)]
const report = (name, output, ...more) =>
  muster('report', ...flags(name), '--log', at('alpha.log'), '--output', at(output), ...more)
const jsonOf = async (...words) => JSON.parse((await muster(...words, '--json')).stdout)
let written: unknown

beforeAll(async () => {
  for (const [name, text] of Object.entries(files)) fs.writeFileSync(at(name), text, { mode: 0o700 })
  vi.stubEnv('PATH', `${folder}:${process.env.PATH}`)
  for (const [i, name] of ['alpha', 'beta'].entries()) {
    const stdio = ['ignore', 'ignore', fs.openSync(at(`${name}.log`), 'a')]
    daemons.push(
      spawn(process.execPath, [cli, 'node', ...flags(name), '--id', `${i + 1}`, '--cib', at('cib.xml')], { stdio }),
    )
  }
  const status = async () => (await muster('resource', 'status', '--state', at('alpha'))).stdout
  expect(await until(status, 300_000, 500, text => /web .*Started/i.test(text))).toMatch(/Started/i)
  daemons[1].kill()
  await once(daemons[1], 'exit')
  fs.appendFileSync(at('beta.log'), `an agent printed ${password}\n`)
  written = await report('alpha', 'night.tar.gz')
  daemons[0].kill()
  await once(daemons[0], 'exit')
  execFileSync('tar', ['-xf', 'night.tar.gz'], { cwd: folder })
})

afterAll(() => {
  for (const one of daemons) one.kill('SIGKILL')
  vi.unstubAllEnvs()
  fs.rmSync(folder, { recursive: true })
})

describe('a report of a running node, a stopped node and an absent one', () => {
  test('is private, has each machine once, and names the absent one', () => {
    expect(written).toMatchObject({ status: 2, stderr: 'muster: gamma was not reached: No route to host\n' })
    expect(fs.statSync(at('night.tar.gz')).mode & 0o777).toBe(0o600)
    expect(fs.readdirSync(at('muster-report'))).toHaveLength(3)
    expect(fs.readFileSync(at('muster-report/beta/state/daemon.txt'), 'utf8')).toContain('does not answer')
  })

  test('has neither the password nor a key', () => {
    const all = fs.readdirSync(at('muster-report'), { recursive: true }).map(one => at('muster-report', one))
    const read = one => (one.endsWith('.gz') ? segmentText(fs.readFileSync(one)) : fs.readFileSync(one))
    const text = all
      .filter(one => fs.statSync(one).isFile())
      .map(read)
      .join()
    expect(text.match(/name="password" value="\*+"/g)).toHaveLength(2)
    expect(text).toMatch(/^trace +not checked yet$/m)
    expect(text.match(new RegExp(`.{0,60}(?:${password}|ring-key|muster-key:-*\\w)`, 'g'))).toBeNull()
  })

  test.each([
    ['night.tar.gz', [1, 2]],
    ['muster-report', [1, 2]],
    ['alpha', [1]],
    ['beta/traces', [2]],
  ])('conform accepts %s', async (name, nodes) => {
    expect(await jsonOf('conform', at(name), '--since', '1h')).toMatchObject({ judgement: 'accepted', nodes })
  })

  test('the ring of another site is checked separately', async () => {
    fs.cpSync(at('muster-report'), at('sites'), { recursive: true })
    fs.cpSync(at('sites/beta'), at('sites/far'), { recursive: true })
    fs.writeFileSync(at('sites/far/corosync.conf'), files['corosync.conf'].replaceAll('.89.', '.90.'))
    for (const file of segmentsIn(at('sites/far/state/traces/node')))
      fs.writeFileSync(
        file,
        gzipSync(segmentText(fs.readFileSync(file)).toString().replaceAll('addr: 127.0.89.', 'addr: 127.0.90.')),
      )
    const { judgement, recordings } = await jsonOf('conform', at('sites'))
    expect([judgement, ...recordings.map(one => one.nodes.join()).sort()]).toEqual(['accepted', '1,2', '2'])
  })

  test('explain has the logs and the verdict', async () => {
    const { stdout, stderr } = await muster('explain', at('night.tar.gz'))
    expect(stdout).toMatch(/^What: .*beta.*\nTrace: The recording "node" is accepted/s)
    expect(stderr).toContain('gamma was not reached')
  })

  test('show draws the traces, a window of them, or the logs', async () => {
    const drawn = async (...words) => (await muster('show', ...words, '--report', 'shiviz')).stdout
    const whole = await drawn(at('night.tar.gz'))
    expect(whole).toMatch(/node 2: starts.*emits RunAgent\(start of web.*node 2: stops/s)
    expect((await drawn(at('night.tar.gz'), '--all-steps')).length).toBeGreaterThan(whole.length)
    const { period } = await jsonOf('conform', at('beta'))
    const end = await drawn(...segmentsIn(at('beta/traces/node')), '--since', `@${period.until}`)
    expect(end.match(/node 2: (starts|stops)/g)).toEqual(['node 2: stops'])
    expect((await muster('show', at('night.tar.gz'), '--logs', '--report', 'html')).stdout).toContain('muster.log')
  })

  test.each([
    ['conform', 'alpha.log', '--since', '1h'],
    ['conform', 'alpha', '--since', '1h', '--until', '2h'],
    ['show', 'alpha.log', '--until', '1h'],
    ['show', 'night.tar.gz', '--since', '1h', '--logs'],
  ])('%s %s %s is misuse here', async (verb, name, ...more) => {
    expect(await muster(verb, at(name), ...more)).toMatchObject({
      status: 4,
      stderr: expect.stringContaining('--until'),
    })
  })
})

describe('recheck', () => {
  const lines = () =>
    segmentText(fs.readFileSync(segmentsIn(at('beta/traces/node'))[0]))
      .toString()
      .split(/(?<=\n)/)
  const good = count => gzipSync(lines().slice(0, count).join(''))
  const wrong = () =>
    gzipSync(
      lines()
        .join('')
        .replace(/("kind":"send","message":"Join","to":)\[\d/, '$1[7'),
    )
  const recheck = async state => (await jsonOf('recheck', '--state', at(state))).recordings[0]
  function store(state, contents, recording = 'node') {
    fs.mkdirSync(at(state, 'traces', recording), { recursive: true, mode: 0o700 })
    for (const [i, bytes] of contents.entries())
      fs.writeFileSync(at(state, 'traces', recording, segmentName({ number: i + 1, time: 1e12 + i * 1000 })), bytes, {
        mode: 0o600,
      })
  }

  test('follows a segment as it grows', async () => {
    store('growing', [''])
    expect(await recheck('growing')).toMatchObject({ verdict: 'unchecked' })
    for (const count of [5, 20]) {
      store('growing', [good(count)])
      expect(await recheck('growing')).toMatchObject({
        verdict: 'accepted',
        until: JSON.parse(lines()[count - 1]).time,
      })
    }
  })

  test('prints what it has not checked', async () => {
    store('partial', [good()])
    const { stdout } = await muster('recheck', '--state', at('partial'))
    expect(stdout).toMatch(/not checked: .*runsOnce.*there is no trace of node 1, node 3/)
    expect(stdout).toMatch(/not checked: .*KillOrdered/)
  })

  test('continues after a damaged segment', async () => {
    store('damaged', ['not a segment', good()])
    expect(await recheck('damaged')).toMatchObject({ verdict: 'accepted', undetermined: { count: 1 } })
  })

  test.each(['before', 'during'])('leaves no verdict of a store that is deleted %s its check', async when => {
    store(when, [good()])
    const remove = () => fs.rmSync(at(when, 'traces'), { recursive: true })
    if (when === 'before') remove()
    const checked = advance(at(when, 'traces/node'), new Results(at(when), 'node'))
    if (when === 'during') remove()
    await checked
    expect(fs.readdirSync(at(when))).toEqual([])
  })

  test('keeps bounded evidence until it is cleared, and checks the later records', async () => {
    store('faulty', [...Array.from({ length: 5 }, wrong), good()])
    const expected = { verdict: 'rejected', rejected: { count: 5 }, until: JSON.parse(lines().at(-1)).time }
    expect(await recheck('faulty')).toMatchObject(expected)
    for (const one of segmentsIn(at('faulty/traces/node')).slice(0, 5)) fs.rmSync(one)
    expect(await recheck('faulty')).toMatchObject(expected)
    expect(fs.statSync(at('faulty/recheck')).mode & 0o777).toBe(0o700)

    await report('faulty', 'faulty.tar.gz', '--local')
    const { status, stdout } = await muster('conform', at('faulty.tar.gz'))
    expect([status, stdout.match(/(?<=faulty\.tar\.gz\/\S+\/0+)\d(?=-\w+\.jsonl)/g)]).toEqual([1, ['1', '2', '3', '5']])

    await muster('recheck', 'clear', '--state', at('faulty'))
    expect(await recheck('faulty')).toMatchObject({ verdict: 'accepted' })
    expect(fs.readdirSync(at('faulty/recheck/node'))).toEqual(['verdict.json'])
  })

  test('conform and recheck exit with the worst verdict of all recordings', async () => {
    store('several', [good()])
    store('several', ['not a segment'], 'ticket.a')
    expect((await muster('conform', at('several'))).status).toBe(2)
    store('several', [wrong()], 'ticket.b')
    expect((await muster('conform', at('several'))).status).toBe(1)
    expect((await muster('recheck', '--state', at('several'))).status).toBe(1)
  })
})
