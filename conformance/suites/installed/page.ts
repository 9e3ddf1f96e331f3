import { readFileSync } from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import type { Host } from '../../lab/hosts/host.ts'
import type { Cluster } from '../services/cluster.ts'

export interface Block {
  readonly everywhere: boolean
  readonly script: string
}

/** The `sh` blocks under a heading of a page in src/docs, up to the next heading. The first line of each says where it runs. */
export function blocksOf(page: string, heading: string): Block[] {
  const text = readFileSync(path.join(packageRoot(), 'src/docs', page), 'utf8')
  const section = text.split(/^##+ /m).find(one => one.startsWith(`${heading}\n`)) ?? ''
  const blocks = [...section.matchAll(/^```sh\n(.*)\n([\s\S]*?)^```/gm)]
  if (blocks.length === 0) throw new Error(`${page} has no commands under ${heading}`)
  return blocks.map(([, where, script = '']) => ({ everywhere: where !== '# on one node', script }))
}

/** One node after the other, as an operator would. The first of `hosts` is the page's "one node". */
export async function follow(c: Cluster, blocks: readonly Block[], hosts: readonly Host[] = c.hosts): Promise<string> {
  let printed = ''
  for (const { everywhere, script } of blocks)
    for (const host of everywhere ? hosts : hosts.slice(0, 1)) {
      const { ok, output } = await host.run('sh', '-ec', script)
      c.lab.log(`${host.name}# ${script}${output}`)
      c.expect(`on ${host.name}, these commands succeed: ${script}${output}`, ok)
      printed += `${output}\n`
    }
  return printed
}
