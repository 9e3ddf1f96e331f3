import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { cibOf, primitive } from '../../conformance/suites/services/cib.ts'
import { confText } from '../formats/print-conf.ts'
import { daemonArgs } from '../launch/daemon.ts'
import { ask, controlPath } from '../runtime/control/control.ts'
import { mainProgram } from '../runtime/resources/agents/shipped.ts'
import { median } from './figures.ts'

const conf = confText({ totem: { transport: 'udpu' }, nodes: [{ name: 'op1', nodeid: 1, ring0_addr: '127.77.0.1' }] })

/** `N` is replaced by the number of the round, so that each update changes a value. */
const calls = [
  'crm_node -n',
  'attrd_updater -n a -U N',
  'crm_attribute -l reboot -n a -G',
  'crm_master -r r0 -l forever -v N',
  'crm_resource -r r0 --meta -g resource-stickiness',
  'cibadmin -Q',
  'crm_mon --output-as=xml',
]
/** Commands of `muster`, which are compared by their CPU time. */
const commands = ['resource status', 'resource move r0 op1', 'property set cluster-recheck-interval=Nmin']
const rounds = 21

/** Compares the wall time of each tool on a live node with that of Node on an empty script. */
export async function benchTools(line: (what: string, value: string) => void): Promise<void> {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-tools-'))
  const count = Number(process.env.MUSTER_RESOURCES ?? 50)
  const resources = Array.from({ length: count }, (_, i) => primitive(`r${i}`, 'ocf:absent:Agent', { i }))
  const files = {
    conf,
    cib: cibOf(1, { resources, devices: [], options: { 'stonith-enabled': false } }),
    'empty.js': '',
  }
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, name), text)
  const args = [mainProgram, ...daemonArgs('node', 'conf', 1, folder), '--cib', 'cib']
  const node = spawn(process.execPath, args, { cwd: folder, stdio: 'ignore' })
  const exited = once(node, 'exit')
  try {
    while (!(await isSettled(folder))) {
      if (node.exitCode !== null) throw new Error(`the node has exited with ${node.exitCode}`)
      await sleep(500)
    }
    for (const call of calls) {
      const times = Array.from({ length: rounds }, (_, round) => {
        const [tool = '', ...rest] = call.replace(/N$/, String(round)).split(' ')
        return { bare: timed(process.execPath, [`${folder}/empty.js`]), own: timed(`${folder}/tools/${tool}`, rest) }
      })
      const [bare, own] = [median(times.map(one => one.bare)), median(times.map(one => one.own))]
      line(call, `${own.toFixed(0)} ms, ${(own / bare).toFixed(2)} times a bare start`)
    }
    for (const command of commands) {
      const times = Array.from({ length: rounds }, (_, round) => ({
        bare: cpuMs(['-e', '0']),
        own: cpuMs([mainProgram, ...command.replace('N', String(round + 1)).split(' '), '--state', folder]),
      }))
      const [bare, own] = [median(times.map(one => one.bare)), median(times.map(one => one.own))]
      line(`muster ${command}`, `${own.toFixed(0)} CPU ms, ${(own / bare).toFixed(2)} times node -e 0`)
    }
  } finally {
    node.kill('SIGKILL')
    await exited
    rmSync(folder, { recursive: true })
  }
}

function isSettled(folder: string): Promise<boolean> {
  return ask(controlPath(folder), { do: 'resources' }).then(
    status => (status as { readonly settled: boolean }).settled,
    () => false,
  )
}

/** The CPU time of Node with these arguments. Bash reports it to the millisecond. */
function cpuMs(args: readonly string[]): number {
  const script = 'TIMEFORMAT="%3U %3S"; { time "$@" >/dev/null 2>&1; } 2>&1'
  const output = execFileSync('bash', ['--norc', '-c', script, 'bash', process.execPath, ...args], {
    env: {},
    encoding: 'utf8',
  })
  return 1000 * output.split(' ').reduce((sum, seconds) => sum + Number(seconds), 0)
}

/** Runs with an empty environment, as for an agent: NODE_EXTRA_CA_CERTS alone can double the startup time. */
function timed(program: string, args: readonly string[]): number {
  const began = performance.now()
  execFileSync(program, args, { env: {}, maxBuffer: 1 << 28 })
  return performance.now() - began
}
