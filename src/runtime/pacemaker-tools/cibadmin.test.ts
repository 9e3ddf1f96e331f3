import { expect, test } from 'vitest'
import { bare, printVerbatim } from '../../formats/cib/verbatim.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { parsed } from '../resources/cib/changes.ts'
import { runTool } from './run-tool.ts'
import type { LiveCluster, Target, TransientChange } from './tool.ts'
import { select } from './xpath.ts'

const cibOf = (resources: string, epoch = 7): string =>
  `<cib admin_epoch="0" epoch="${epoch}" validate-with="pacemaker-3.7"><configuration><nodes/><resources>${resources}</resources>
  </configuration><status><node_state id="1" uname="alpha"><transient_attributes id="1"><instance_attributes id="s"/>
  </transient_attributes></node_state></status></cib>`
const first = '<!--why--><group id="g"><primitive id="a"/><primitive id="b"/></group>'

/** Runs cibadmin on a cluster that makes every change. */
async function cibadmin(args: readonly string[], input?: string) {
  let root = parsed(cibOf(first)) as Element
  const transient: TransientChange[] = []
  const cluster: Partial<LiveCluster> = {
    setTransient: async change => void transient.push(change),
    within: (_, work) => work,
    edit: async ({ change }) => {
      root = change(root) as Element
      return { code: 0, stdout: '', stderr: '' }
    },
  }
  const target = { verbatim: () => root, configuration: () => bare(root), cluster: () => cluster } as unknown as Target
  const output = await runTool({ tool: 'cibadmin', args, input }, target)
  const resources = select(root, '//resources')[0]?.children.map(printVerbatim).join('')
  return { ...output, transient, resources: resources?.replace(/\n */g, '') }
}

test.each([
  [['-R', '-o', 'configuration', '-X', cibOf('<primitive id="z"/>', 1)], '<primitive id="z"/>'],
  [['-R', '-X', cibOf('<primitive id="z"/>')], '<primitive id="z"/>'],
  [['-R', '-o', 'resources', '-X', '<resources/>'], ''],
  [['-R', '-X', '<group id="g"/>'], '<!--why--><group id="g"/>'],
  [['-C', '-o', 'resources', '-X', '<primitive id="z"/>'], `${first}<primitive id="z"/>`],
  [['-M', '-X', '<group id="g"><primitive id="b" type="t"/></group>'], first.replace('"b"', '"b" type="t"')],
  [['-M', '-X', '<group id="g" description="C++ team"/>'], first.replace('"g"', '"g" description="C++ team"')],
  [['-D', '-o', 'resources', '--xpath', '//group/primitive[@id="b"]/..'], '<!--why-->'],
  [['-D', '--xpath', '//primitive'], first.replace('<primitive id="a"/>', '')],
  [['-D', '-X', '<primitive id="a" type="other"/>'], first],
  [['-d', '-f', '--xpath', '//primitive'], '<!--why--><group id="g"/>'],
  [['-M', '-c', '-o', 'resources', '-X', '<primitive id="z"/>'], `${first}<primitive id="z"/>`],
  [['-E', '-f'], ''],
])('cibadmin %j', async (args, resources) => {
  expect(await cibadmin(args)).toMatchObject({ code: 0, resources })
})

test.each([
  [['-R', '-X', cibOf('', 6)], 103, /stale version/],
  [['-R', '-X', '<cib>\n<a></cib>'], 78, /2:\d/],
  [['-R', '-o', 'constraints', '-X', cibOf('')], 105, /the input has no/],
  [['-R', '-o', 'status', '-X', '<status/>'], 3, /status section/],
  [['-D', '--xpath', "//node_state[@uname='alpha']"], 3, /status section/],
  [['-D', '--xpath', '/cib'], 64, /root/],
  [['-D', '--xpath', '//transient_attributes'], 3, /status section/],
  [['-D', '-X', '<node_state id="1"/>'], 3, /status section/],
  [['-E'], 107, /needs --force/],
  [['-C', '-o', 'resources', '-X', '<group id="g"/>'], 108, /group g exists/],
  [['-C', '-o', 'resource', '-X', '<group id="h"/>'], 64, /no section/],
  [['-M', '-X', '<cib admin_epoch="admin_epoch++"/>'], 3, /not supported/],
  [['-P', '-X', '<diff format="2"><change operation="move" path="/cib/x" position="0"/></diff>'], 1, /1:\d+: cannot/],
])('cibadmin %j changes nothing', async (args, code, stderr) => {
  expect(await cibadmin(args)).toMatchObject({ code, stderr: expect.stringMatching(stderr), resources: first })
})

test('a query keeps comments, which the positions in a patch count', async () => {
  expect((await cibadmin(['-Q', '-o', 'resources'])).stdout).toContain('<!--why-->')
})

test('the node asks for the input that the command line names', async () => {
  expect(await cibadmin(['-Rp'])).toMatchObject({ reads: '-' })
  expect(await cibadmin(['-R', '-x', 'new.xml'])).toMatchObject({ reads: 'new.xml' })
  expect(await cibadmin(['-Rp'], cibOf(''))).toMatchObject({ code: 0, resources: '' })
})

test('standby is the only status change that a patch applies', async () => {
  const path = "/cib/status/node_state[@id='1']/transient_attributes[@id='1']/instance_attributes[@id='s']"
  const create = (name: string) =>
    `<change operation="create" path="${path}" position="0"><nvpair id="${name}" name="${name}" value="on"/></change>`
  const { transient } = await cibadmin(['-Pp'], `<diff format="2">${create('standby')}${create('master-a')}</diff>`)
  expect(transient).toMatchObject([{ node: 'alpha', name: 'standby', value: 'on' }])
})
