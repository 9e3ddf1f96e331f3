import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { confText } from '../../src/formats/print-conf.ts'
import { daemonArgs } from '../../src/launch/daemon.ts'
import { ask, controlPath } from '../../src/runtime/control/control.ts'
import { cibOf, primitive } from '../suites/services/cib.ts'

const conf = confText({ totem: { transport: 'udpu' }, nodes: [{ name: 'op1', nodeid: 1, ring0_addr: '127.77.0.1' }] })

/** Runs `program` as the only node of a cluster, with so many resources whose agent is absent, until `use` ends. */
export async function withLoneNode<T>(
  program: string,
  count: number,
  use: (node: { readonly folder: string; readonly pid: number }) => Promise<T>,
): Promise<T> {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-bench-'))
  const resources = Array.from({ length: count }, (_, i) => primitive(`r${i}`, 'ocf:absent:Agent', { i }))
  const cib = cibOf(1, { resources, devices: [], options: { 'stonith-enabled': false } })
  for (const [name, text] of Object.entries({ conf, cib })) writeFileSync(path.join(folder, name), text)
  const args = [program, ...daemonArgs('node', 'conf', 1, folder), '--cib', 'cib']
  const node = spawn(process.execPath, args, { cwd: folder, stdio: 'ignore' })
  const exited = once(node, 'exit')
  try {
    while (!(await isSettled(folder))) {
      if (node.exitCode !== null) throw new Error(`the node has exited with ${node.exitCode}`)
      await sleep(500)
    }
    return await use({ folder, pid: node.pid as number })
  } finally {
    node.kill('SIGKILL')
    await exited
    rmSync(folder, { recursive: true })
  }
}

export function isSettled(folder: string): Promise<boolean> {
  return ask(controlPath(folder), { do: 'resources' }).then(
    status => (status as { readonly settled: boolean }).settled,
    () => false,
  )
}
