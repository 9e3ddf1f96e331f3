import { execFile } from 'node:child_process'
import path from 'node:path'
import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { controlPath } from '../control/control.ts'
import { type ToolName, toolNames } from '../protocol/tool-requests.ts'
import { writeTools } from '../resources/agents/tool-folder.ts'
import { installedTools } from '../resources/agents/tools.ts'
import { clusterOf } from '../resources/cluster.ts'
import { loneNode } from '../resources/operator/testing/lone-node.ts'
import { cib, members, meta, trial, withIds } from '../resources/testing/cib.ts'
import { call } from './call.ts'
import { exit } from './exit.ts'
import { type AgentCall, agentCalls, preparation, sources } from './testing/agent-calls.ts'
import type { Output } from './tool.ts'

const configuration = withIds(
  cib(`${trial('web')}<clone id="all">${meta({ promotable: 'true', notify: 'true' })}${trial('db')}</clone>`).replace(
    '<crm_config/>',
    `<crm_config>${meta({ 'stonith-enabled': 'false' }, 'cluster_property_set')}</crm_config>`,
  ),
)

afterEach(() => void vi.unstubAllEnvs())

/** Whether a node refuses a CIB with this agent as a plain primitive, which is the form that it accepts most readily. */
function isRefused({ source, type }: AgentCall['callers'][number], hasWrappers: boolean): boolean {
  const text = cib(`<primitive id="r" class="ocf" provider="${sources[source].provider}" type="${type}"/>`)
  const toolsOf = installedTools(path.join(import.meta.dirname, 'absent'), () => hasWrappers)
  return clusterOf(text, 'CIB', members, { toolsOf }).cluster === undefined
}

async function preparedNode(): Promise<(words: readonly string[]) => Promise<Output>> {
  const node = await loneNode(configuration)
  onTestFinished(() => node.close())
  const [socket, folder] = [controlPath(node.folder), path.join(node.folder, 'tools')]
  vi.stubEnv('OCF_RESOURCE_INSTANCE', 'db')
  async function run([program = '', ...args]: readonly string[]): Promise<Output> {
    const tool = path.basename(program)
    if (toolNames.includes(tool as ToolName)) return call(socket, tool as ToolName, args)
    writeTools(folder, socket)
    return new Promise(resolve =>
      execFile(path.join(folder, tool), args, (error, stdout, stderr) =>
        resolve({ code: Number(error?.code ?? 0), stdout, stderr }),
      ),
    )
  }
  for (const words of [...preparation, ['crm_resource', '--wait']]) expect((await run(words)).code).toBe(exit.ok)
  return run
}

const served = agentCalls.filter(({ callers }) => !callers.every(one => isRefused(one, true)))

const isFencing = ({ line }: AgentCall): boolean => line.includes('--reboot')

test.each(served.filter(one => !isFencing(one)))('$line is supported', async ({ words, output = /^/ }) => {
  expect(await (await preparedNode())(words)).toMatchObject({ code: exit.ok, stdout: expect.stringMatching(output) })
})

test.each(served.filter(isFencing))('$line waits for the fencing, which this node cannot do', async ({ words }) => {
  expect(await (await preparedNode())([...words, '--timeout=1s'])).toMatchObject({ code: exit.timeout })
})

test('only the calls of ClusterMon are left out, because it is refused', () => {
  const types = agentCalls.filter(one => !served.includes(one)).flatMap(one => one.callers.map(({ type }) => type))
  expect(new Set(types)).toEqual(new Set(['ClusterMon']))
})

test.each(agentCalls.filter(one => one.line.startsWith('/')))(
  'the callers of $line are refused until the wrappers are installed',
  ({ callers }) => {
    for (const one of callers) expect([one, isRefused(one, false), isRefused(one, true)]).toEqual([one, true, false])
  },
)
