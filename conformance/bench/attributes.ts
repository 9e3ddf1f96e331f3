import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { ask, controlPath } from '../../src/runtime/control/control.ts'
import { mainProgram } from '../../src/runtime/resources/agents/shipped.ts'
import { cpuMsOf } from './cpu-time.ts'
import { withLoneNode } from './lone-node.ts'

const updates = 300
const clients = 50
const writesOfEach = 4

/** The cost of node attributes on one node. MUSTER_BASELINE names a built release to compare the permanent writes with. */
export async function benchAttributes(line: (what: string, value: string) => void): Promise<void> {
  const { MUSTER_BASELINE: baseline } = process.env
  const programs = {
    'this checkout': mainProgram,
    ...(baseline && { baseline: path.join(baseline, 'dist/src/cli/main.js') }),
  }
  for (const [name, program] of Object.entries(programs)) {
    const [small, large] = [await transientMs(program, 100), await transientMs(program, 1000)]
    line(
      `${name}: an unread attribute at 100 and 1,000 resources`,
      `${small.toFixed(1)} and ${large.toFixed(1)} CPU ms, ${(large / small).toFixed(1)} times`,
    )
    line(`${name}: permanent writes from ${clients} clients`, `${(await writesPerSecond(program)).toFixed(0)} a second`)
  }
}

/** The first half of the updates warms the daemon up. */
function transientMs(program: string, resources: number): Promise<number> {
  return withLoneNode(program, resources, async ({ folder, pid }) => {
    let before = 0
    for (let i = 0; i < 2 * updates; i++) {
      if (i === updates) before = cpuMsOf(pid)
      await accepted(folder, { do: 'attribute-set', name: 'lag', value: String(i) })
      await sleep(10)
    }
    return (cpuMsOf(pid) - before) / updates
  })
}

function writesPerSecond(program: string): Promise<number> {
  return withLoneNode(program, 100, async ({ folder }) => {
    async function write(client: number): Promise<void> {
      for (let i = 0; i < writesOfEach; i++)
        await accepted(folder, {
          do: 'cib-attribute',
          section: 'nodes',
          node: 'op1',
          name: `a${client}`,
          value: String(i),
        })
    }
    const began = performance.now()
    await Promise.all(Array.from({ length: clients }, (_, client) => write(client)))
    return (1000 * clients * writesOfEach) / (performance.now() - began)
  })
}

async function accepted(folder: string, request: { readonly do: string } & Record<string, string>): Promise<void> {
  const { error } = (await ask(controlPath(folder), request, 300_000)) as { readonly error?: string }
  if (error !== undefined) throw new Error(error)
}
