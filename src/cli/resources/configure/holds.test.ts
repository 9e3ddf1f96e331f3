import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { operated } from './testing/operated.ts'

const cib = `<cib validate-with="pacemaker-3.7"><configuration><crm_config/><nodes/><resources/><constraints/></configuration></cib>`
const plain = `property stonith-enabled=false
primitive files ocf:muster:Trial params disk=1
primitive web ocf:muster:Trial params disk=2
group site files web
`
const { node, typed, done, saved, refused, exported, tool } = operated({ beforeEach, afterEach }, cib)
const apply = (text: string): string => `cib apply ${saved(text)} --force --allow-delete --wait`
const active = (): string[] => [...node().active].sort()
const withMeta = (text: string, line: RegExp, meta: string): string => text.replace(line, `$& meta ${meta}`)
afterEach(() => void vi.unstubAllEnvs())

const restructurings = {
  'a new name for the group': plain.replace('site', 'shop'),
  'new names for everything': plain.replace('site', 'shop').replaceAll('files', 'mount').replaceAll('web', 'www'),
  'no group': plain.replace(/^group.*/m, ''),
  'a member less': plain.replace('site files web', 'site files'),
  'a clone': `${plain.replace('site', 'shop')}clone shops shop\n`,
  'members that say Started': withMeta(plain, /disk=\d/g, 'target-role=Started'),
}

test.each(
  Object.entries(restructurings).flatMap(([name, text]) =>
    ['resource disable site', 'resource ban site alpha'].map(command => [command, name, text]),
  ),
)('after "%s", a file with %s starts nothing', async (command, _, text) => {
  await done(apply(plain))
  await done(`${command} --wait`)
  // With --wait, a new resource that can run nowhere gives the exit code 3.
  expect([0, 3]).toContain((await typed(apply(text))).status)
  expect(active()).toEqual([])
  expect(await done(apply(text))).toContain('No change')
})

test('the command that a note names ends the hold', async () => {
  await done(apply(plain))
  await done('resource disable site --wait')
  await done('resource ban site alpha')
  const { stderr } = await typed(apply(restructurings['a new name for the group']))
  expect(stderr).toContain('shop stays disabled. To end that: muster resource enable shop')
  await done('resource enable shop')
  await done('resource clear shop --wait')
  expect(active()).toEqual(['files', 'web'])
})

test.each(['resource disable site', 'resource ban site alpha'])('"%s" outlasts ungroup', async command => {
  await done(apply(plain))
  await done(`${command} --wait`)
  await done('resource ungroup site --wait')
  expect(active()).toEqual([])
})

test.each([
  [/disk=\d/g, 'target-role=Started', 'resource disable site', 'resource enable site', /disabled.*disabled/s],
  [/^group.*/m, 'target-role=Started', 'resource disable site', 'resource enable site', /disabled.*disabled/s],
  [
    /disk=2/,
    'maintenance=false',
    'maintenance on --resource site',
    'maintenance off --resource site',
    /web.*maintenance/,
  ],
  [
    /disk=2/,
    'is-managed=true',
    'resource meta web is-managed=false',
    'resource meta web is-managed=',
    /web.*unmanaged/,
  ],
])(
  'an unchanged file with %s meta %s does not undo "%s", also the second time',
  async (line, meta, hold, release, shown) => {
    const text = withMeta(plain, line, meta)
    await done(apply(text))
    for (const command of [hold, release, hold]) await done(`${command} --wait`)
    expect(await done(apply(text))).toContain('No change')
    expect(await done('resource status')).toMatch(shown)
  },
)

test('nor does it undo the maintenance of the cluster, or a stop by crm_resource', async () => {
  const text = withMeta(plain, /disk=2/, 'target-role=Started').replace('=false', '=false maintenance-mode=false')
  await done(apply(text))
  await tool('crm_resource -r web --meta -p target-role -v Stopped')
  await done('maintenance on')
  expect(await typed(apply(text))).toMatchObject({
    stdout: expect.stringContaining('No change'),
    stderr: expect.stringMatching(/the cluster stays in maintenance.*web stays disabled/s),
  })
})

test('a file ends a hold with a value that is new in it, and so does an edit', async () => {
  const [started, stopped] = ['Started', 'Stopped'].map(role => withMeta(plain, /^group.*/m, `target-role=${role}`))
  await done(apply(plain))
  await done('resource disable site --wait')
  for (const [text, count] of [
    [started, 2],
    [stopped, 0],
    [started, 2],
  ] as const) {
    await done(apply(text as string))
    expect(active()).toHaveLength(count)
  }
  await done('resource disable site --wait')
  vi.stubEnv('VISUAL', "sed -i 's/Stopped/Started/'")
  await done('cib edit --wait')
  expect(active()).toHaveLength(2)
})

test.each([
  ['resource disable web', 'muster resource enable web'],
  ['resource ban web alpha', 'muster resource clear web'],
])('after "%s", a new primitive that may be the held one is refused', async (command, remedy) => {
  await done(apply(plain))
  await done(`${command} --wait`)
  await refused(apply(plain.replaceAll('web', 'www').replace('disk=2', 'disk=2 cache=1')), remedy, 4)
  await done(apply(plain.replaceAll('web', 'www').replace('disk=2', 'disk=3')))
  expect(active()).toEqual(['files', 'www'])
})

test.each(['resource disable web', 'resource ban web alpha'])(
  '"%s" follows a service that leaves its name to another',
  async command => {
    const loose = plain.replace(/^group.*/m, '')
    await done(apply(loose))
    await done(`${command} --wait`)
    await typed(apply(`${loose.replace('disk=2', 'disk=3')}primitive older ocf:muster:Trial params disk=2\n`))
    expect([active(), await exported()]).toEqual([['files'], expect.stringContaining('"older"')])
  },
)

test('a stop by the defaults stays if a tool has set it, but not if a file has', async () => {
  await done(apply(`${plain}rsc_defaults target-role=Stopped\n`))
  await done(apply(plain))
  expect(active()).toHaveLength(2)
  await tool('crm_attribute -t rsc_defaults -n target-role -v Stopped')
  await tool('crm_attribute -t op_defaults -n depth -v 10', 'web')
  expect(await done(apply(plain))).toContain('No change')
  await done(apply(`${plain}rsc_defaults resource-stickiness=1\n`))
  expect(active()).toEqual([])
})

test('a disabled fence device can be replaced by one with other parameters', async () => {
  await done(apply(`${plain}primitive power stonith:fence_muster params ip=1\n`))
  await done('resource disable power')
  await done(apply(`${plain}primitive spare stonith:fence_muster params ip=2\n`))
  expect(await exported()).not.toContain('Stopped')
})

test.each(['drbd-fence-by-handler', 'own-prefix'])("no change of structure escapes DRBD's ban %s", async prefix => {
  const text = `${plain}clone sites site meta promotable=true\n`
  await done(apply(text.replaceAll('files', 'former').replaceAll('sites', 'formers')))
  await done(apply(text))
  const ban = `<rsc_location\trsc="sites"\tid="${prefix}-r0-sites"><rule\trole="Promoted"\tscore="-INFINITY"\tid="${prefix}-r0-rule-sites"><expression\tattribute="#uname"\toperation="ne"\tvalue="beta"\tid="${prefix}-r0-expr-sites"/></rule></rsc_location>`
  await tool(`cibadmin -C -o constraints -X ${ban}`)
  expect(await done(apply(text))).toContain('No change')
  const renamed = text.replaceAll('sites', 'shops')
  for (const other of [
    renamed,
    renamed.replaceAll('files', 'mount').replaceAll('web', 'www'),
    text.replace('=true', '=false'),
    plain,
  ])
    await refused(apply(other), 'bans an outdated copy', 4)
  const rollback = await node().resources.requests?.['cib-rollback']?.(
    { do: 'cib-rollback', to: 1, checkAgents: true } as never,
    0,
  )
  expect(rollback).toEqual({ error: expect.stringContaining('bans an outdated copy') })
})

test("a database is not renamed away from its agent's record of an outdated copy", async () => {
  const text = `${plain}clone sites site meta promotable=true\n`
  await done(apply(text))
  await done('node attribute alpha files-data-status=DISCONNECT')
  await refused(apply(text.replaceAll('files', 'db')), 'would not see its attribute files-data-status', 4)
})

test('what agents and hooks have written stays, whatever its name', async () => {
  await done(apply(plain))
  await tool('crm_attribute -N alpha -l forever -n copy -v current', 'web')
  await tool('crm_attribute -t crm_config -s ours -n leader -v alpha', 'web')
  const stale = `${await done('cib show')}property ours: leader=alpha\n`.replace(
    /^node.*/m,
    '$& attributes copy=current',
  )
  await tool('crm_attribute -N alpha -l forever -n copy -v outdated', 'web')
  await tool('crm_attribute -t crm_config -s ours -n leader -v beta', 'web')
  await tool('crm_resource -r web -p round -v 7', 'web')
  await tool('crm_resource -r web -m -p generation -v 8')
  await tool('crm_resource -r web -z -p slots -v 9')
  await tool('crm_attribute -n by-hook -v 10')
  for (const text of [plain, stale]) expect(await done(apply(text))).toContain('No change')
  await done(apply(plain.replace('disk=2', 'disk=3')))
  for (const value of ['outdated', 'beta', '7', '8', '9', '10']) expect(await exported()).toContain(`value="${value}"`)
  const renamed = plain.replace('disk=2', 'disk=3').replaceAll('web', 'www')
  await done(apply(renamed))
  expect(await done('cib show')).toMatch(/www.*round=7.*generation=8.*slots=9/s)
  expect(await done(apply(renamed))).toContain('No change')
  await done('cib rollback 3 --force --allow-delete')
  expect(await exported()).toContain('name="leader" value="beta"')
})

test('a file still deletes the utilization and the properties that a file has set', async () => {
  await done(apply(`${plain.replace('disk=2', 'disk=2 utilization slots=1')}property ours: leader=alpha\n`))
  await done(apply(plain))
  expect(await exported()).not.toMatch(/slots|leader/)
})

test('a text that was cut off is refused in a script', async () => {
  await done(apply(`${plain}location home site 5: alpha\nrsc_defaults resource-stickiness=1\n`))
  const whole = await done('cib show')
  expect((await typed(apply(whole.replace('5:', '6:')))).stderr).toBe('')
  const { stderr } = await typed(`cib apply ${saved(whole.slice(0, whole.indexOf('location')))}`)
  expect(stderr).toContain('this would remove all constraints, all properties, all resource defaults')
})

test('a node without quorum warns that its difference may be outdated', async () => {
  await done(apply(plain))
  node().setQuorum(false)
  await vi.waitFor(async () => expect((await typed(`cib diff ${saved(plain)}`)).stderr).toContain('no quorum'))
})
