import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { connectGroup, listNodes, readKeys, trackShutdown, watchQuorum } from '../../src/client/index.ts'
import { controlPath } from '../../src/runtime/control/control.ts'
import { mainProgram } from '../../src/runtime/resources/agents/shipped.ts'
import { cpuMsOf, timedNode } from './cpu-time.ts'
import { isSettled, withLoneNode } from './lone-node.ts'

/** They run in this order in the node's state folder. `> FILE` keeps the output for later ones. */
const live = [
  ...['status', 'reload', 'quorum status', 'quorum expected 1', 'quorum votes 1', 'view list'],
  ...['resource status', 'resource move r0 op1', 'resource ban r1 op1', 'resource clear r1', 'resource disable r2'],
  ...['resource enable r2', 'resource meta r3 priority=1', 'resource set r3 i=x --force', 'resource cleanup r4'],
  ...['resource create new ocf:absent:Agent --force', 'resource group g r5 r6', 'resource ungroup g'],
  ...['resource clone r7', 'resource unclone r7', 'resource delete new', 'constraint location r8 op1'],
  ...['constraint colocation r8 r9', 'constraint order r8 r9', 'constraint ticket r10 t', 'constraint list'],
  ...['constraint delete cli-prefer-r0', 'agent list', 'agent describe ocf:heartbeat:Dummy'],
  ...['agent create-alert a /bin/true', 'agent test-alert a', 'agent delete-alert a', 'maintenance on'],
  ...['maintenance off', 'fence list', 'fence history', 'property list', 'property set batch-limit=9'],
  ...['node attribute op1 rack=1', 'node standby op1', 'node online op1', 'cib show > text', 'cib diff text'],
  ...['cib apply text', 'cib export > xml', 'cib replace xml', 'cib history', 'cib rollback 3 --allow-delete'],
  ...['fence create f fence_absent pcmk_host_list=op1 --force', 'fence create-level op1 1 f'],
  ...['fence delete-level op1 1', 'fence delete f', 'satellite list', 'satellite rebalance'],
  ...['quorum cancel-wait-for-all', 'recheck run', 'recheck clear', 'report --output report.tar.gz'],
].map(one => one.replace(/( >|$)/, ' --state .$1'))
const offline = [
  ...['check xml', 'check text', 'policy xml', 'conform traces', 'explain traces', 'show traces', 'tools list'],
  // These do not depend on the CIB.
  ...['simulate cluster --seed 1 --runs 1', 'new project', 'gen --spec project/spec --out project/gen'],
  'evidence --spec project/spec',
]

const calls: Readonly<Record<string, (socket: string, round: number) => Promise<unknown>>> = {
  listNodes: socket => listNodes({ socket }),
  readKeys: socket => readKeys({ socket }),
  watchQuorum: async socket => (await watchQuorum({ socket, onChange: () => {} })).close(),
  trackShutdown: async socket => (await trackShutdown({ socket, onShutdown: () => true })).close(),
  'connectGroup, join and send': async (socket, round) => {
    const client = await connectGroup({ socket, onEvent: () => {} })
    await client.join(`g${round}`)
    await client.send(new Uint8Array(1024))
    await client.close()
  },
}

/** Times commands and the client's calls on one node with 100 resources, and with 1,000. MUSTER_BENCH selects commands. */
export async function benchCommands(line: (what: string, value: string) => void): Promise<void> {
  const [small, large] = [await timesWith(100), await timesWith(1000)]
  line('CPU ms of the command + the daemon', '100 resources; 1,000 resources')
  for (const [name, time] of small) line(name.replace(' --state .', ''), `${time}; ${large.get(name)}`)
}

function timesWith(resources: number): Promise<Map<string, string>> {
  return withLoneNode(mainProgram, resources, async ({ folder, pid }) => {
    const times = new Map<string, string>()
    const isWanted = (one: string): boolean => one.includes('>') || new RegExp(process.env.MUSTER_BENCH ?? '').test(one)
    for (const command of [...live, ...offline].filter(isWanted)) {
      const before = cpuMsOf(pid)
      const [words = '', file] = command.split(' > ')
      const { cpuMs, status, stdout } = timedNode([mainProgram, ...words.split(' ')], folder)
      if (file) writeFileSync(path.join(folder, file), stdout)
      while (!(await isSettled(folder))) await sleep(500)
      times.set(command, `${cpuMs.toFixed(0)} + ${cpuMsOf(pid) - before}${status === 0 ? '' : ` (exit ${status})`}`)
    }
    for (const [name, call] of Object.entries(calls)) {
      const began = performance.now()
      for (let i = 0; i < 100; i++) await call(controlPath(folder), i)
      times.set(name, `${((performance.now() - began) / 100).toFixed(1)} ms of wall time`)
    }
    return times
  })
}
