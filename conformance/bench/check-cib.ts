import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { packageRoot } from '../../src/spec-loader/load.ts'

/** Pairs of node and group counts. With the fence devices and the clone, the first has 22 primitives. */
const sizes = [
  [3, 6],
  [16, 60],
] as const

/** Times the process of `muster check` on a CIB, until it prints the node losses and until it exits. */
export async function benchCheckCib(line: (what: string, value: string) => void): Promise<void> {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-bench-'))
  const file = path.join(folder, 'cluster.crm')
  try {
    const start = (await timed('--version')).end
    line('muster --version', `${start.toFixed(2)} s`)
    for (const [nodes, groups] of sizes) {
      writeFileSync(file, manyGroups(nodes, groups))
      const { losses, end } = await timed('check', file)
      if (losses === undefined) throw new Error('muster check printed no node losses')
      const shown = (seconds: number) => `${seconds.toFixed(2)} s (${(seconds / start).toFixed(0)} × --version)`
      line(
        `${nodes} nodes, ${nodes + 1 + 3 * groups} primitives`,
        `node losses ${shown(losses)}, verdict ${shown(end)}`,
      )
    }
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** A CIB in crm syntax: groups of three that depend on one clone and prefer a node each, and a fence device per node. */
function manyGroups(nodes: number, groups: number): string {
  const upTo = (count: number) => Array.from({ length: count }, (_, i) => i + 1)
  const agents = ['Filesystem', 'IPaddr2', 'apache']
  return [
    ...upTo(nodes).flatMap(n => [
      `node ${n}: n${n}`,
      `primitive f${n} stonith:fence_ipmilan params pcmk_host_list=n${n} op monitor interval=60s`,
      `location lf${n} f${n} -inf: n${n}`,
    ]),
    'primitive dlm ocf:pacemaker:controld op monitor interval=30s',
    'clone base dlm meta interleave=true',
    ...upTo(groups).flatMap(g => [
      ...agents.map(agent => `primitive ${agent}${g} ${agent} op monitor interval=30s`),
      `group g${g} ${agents.map(agent => agent + g).join(' ')}`,
      `location l${g} g${g} 50: n${(g % nodes) + 1}`,
      `order o${g} Mandatory: base g${g}`,
      `colocation c${g} inf: g${g} base`,
    ]),
    'rsc_defaults resource-stickiness=100\n',
  ].join('\n')
}

async function timed(...args: readonly string[]): Promise<{ losses: number | undefined; end: number }> {
  const began = performance.now()
  const seconds = () => (performance.now() - began) / 1000
  const muster = path.join(packageRoot(), 'dist', 'src', 'cli', 'main.js')
  const child = spawn(process.execPath, [muster, ...args], { stdio: ['ignore', 'pipe', 'ignore'] })
  let losses: number | undefined
  child.stdout.on('data', (piece: Buffer) => {
    if (piece.includes('without n1')) losses ??= seconds()
  })
  await once(child, 'close')
  return { losses, end: seconds() }
}
