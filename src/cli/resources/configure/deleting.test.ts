import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { operated } from './testing/operated.ts'

const cib = `<cib validate-with="pacemaker-3.7"><configuration><crm_config/><nodes/><resources/><constraints/></configuration></cib>`
const bare = 'property stonith-enabled=false\n'
const text = `${bare}primitive files ocf:muster:Trial params disk=1 op stop timeout=300s
primitive alias ocf:muster:Trial params disk=2
primitive web ocf:muster:Trial params disk=3
group site files alias web
primitive batch ocf:muster:Trial params disk=4
order late Mandatory: site batch
`
const withoutBatch = text.replace(/^.*batch.*\n/gm, '')
afterEach(() => void vi.unstubAllEnvs())

function cluster() {
  const operator = operated({ beforeEach, afterEach }, cib)
  const apply = (given: string, more = '') => `cib apply ${operator.saved(given)} --force --allow-delete${more}`
  beforeEach(async () => {
    await operator.done(apply(text, ' --wait'))
    operator.node().calls.length = 0
  })
  /** Keeps a stop waiting until the result is called. */
  function slow(resource: string) {
    let end = () => {}
    const result = new Promise<{ status: number; code: number }>(resolve => {
      end = () => resolve({ status: 0, code: 0 })
    })
    operator.node().results.set(`stop ${resource}`, result)
    return end
  }
  const epochs = async () => JSON.parse(await operator.done('cib history --json')).changes.length
  return { ...operator, apply, slow, epochs }
}

describe('a deletion', () => {
  const { node, typed, done, saved, refused, exported, apply, slow, epochs } = cluster()

  test('needs consent, is one change, and keeps the order and the timeouts of the stops', async () => {
    await refused(`cib apply ${saved(bare)}`, 'would delete site, files, alias, web, batch')
    expect(await done(apply(bare, ' --dry-run'))).toMatch(/To be deleted: site, files, alias, web, batch.*Stop +web/s)
    await done(apply(bare))
    expect(node().calls).toEqual(['stop batch', 'stop web', 'stop alias', 'stop files'])
    expect(node().operations.get('stop files')).toMatchObject({ timeout: 300_000 })
    expect(await epochs()).toBe(2)
  })

  test.each([
    ['op_defaults timeout=55s\n', 'op_defaults timeout=1s\n', 55_000],
    ['op_defaults timeout=55s\n', '', 55_000],
    ['', 'op_defaults timeout=1s\n', 20_000],
  ])('keeps the timeout if %j becomes %j', async (before, after, timeout) => {
    await done(apply(text + before))
    await done(apply(withoutBatch + after))
    expect(node().operations.get('stop batch')).toMatchObject({ timeout })
  })

  test('is needed before an active resource leaves its parameters to another', async () => {
    const reused = `${text.replace('disk=4', 'disk=5')}primitive older ocf:muster:Trial params disk=4\n`
    await refused(`cib apply ${saved(reused)}`, 'older would get the parameters with which batch is active')
  })

  test('leaves the other members of a group running', async () => {
    await done('resource delete alias --wait')
    expect(node().calls).toEqual(['stop alias'])
  })

  test('precedes the start under a new name, and is undone by a rollback', async () => {
    await done(apply(text.replaceAll('files', 'mount'), ' --wait'))
    const stops = ['stop batch', 'stop web', 'stop alias']
    const starts = ['start alias', 'start web', 'start batch']
    expect(node().calls.splice(0)).toEqual([...stops, 'stop files', 'start mount', ...starts])
    await done('cib rollback 1 --wait --force --allow-delete')
    expect(node().calls).toEqual([...stops, 'stop mount', 'start files', ...starts])
  })

  test('gives the agent of a clone its meta-attributes', async () => {
    await done('resource clone batch notify=true --wait')
    await done('resource restart batch-clone')
    await done('resource delete batch-clone')
    expect(node().operations.get('stop batch')?.meta.get('notify')).toBe('true')
  })

  test('is refused for a resource that the cluster cannot stop', async () => {
    await done('maintenance on')
    await refused('resource delete web', 'use --no-stop')
    expect(await done('resource delete web --no-stop --wait')).toMatch(/Deleted: web\ndone/)
  })

  test('whose stop fails stays visible, and holds up what would be unsafe until a cleanup', async () => {
    node().results.set('stop web', Promise.resolve({ status: 0, code: 1 }))
    expect(await typed(apply(`${bare}primitive www ocf:muster:Trial params disk=3\n`))).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/web has not stopped: stop failed.*\nThe change is stored as epoch 2/),
    })
    expect(node().calls.splice(0)).toEqual(['stop batch', 'stop web'])
    expect((await typed('resource status')).stdout).toMatch(
      /web was deleted, but has not stopped on alpha, which holds up www, alias, files\. .* cleanup web/,
    )
    node().active.delete('web')
    await done('resource cleanup web --wait')
    expect(node().calls).toEqual(['stop alias', 'stop files', 'start www'])
  })

  test('keeps its order behind a failed stop of an earlier one', async () => {
    node().results.set('stop web', Promise.resolve({ status: 0, code: 1 }))
    for (const id of ['web', 'files']) expect((await typed(`resource delete ${id}`)).status).toBe(1)
    expect(node().calls).toEqual(['stop web'])
  })

  test('does not undo what another operator does while the resource stops', async () => {
    const end = slow('batch')
    vi.stubEnv('VISUAL', "sed -i '/batch/,+0d; /disk=4/d'")
    const editing = typed('cib edit --allow-delete --force')
    await vi.waitFor(() => expect(node().calls).toContain('stop batch'))
    await done('resource disable site')
    end()
    expect((await editing).status).toBe(0)
    expect(await exported()).toContain('Stopped')
  })

  test('does not wait for a cluster that is busy with something else', async () => {
    await done('resource create other Trial --force --wait')
    const end = slow('other')
    await done(apply(`${withoutBatch}primitive other ocf:muster:Trial meta target-role=Stopped\n`, ' --timeout 60'))
    expect(node().active).toContain('other')
    end()
  })
})
