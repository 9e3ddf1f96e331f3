import { appendFileSync, symlinkSync } from 'node:fs'
import path from 'node:path'
import { connectGroup } from '../../../src/client/index.ts'
import { confText, section } from '../../../src/formats/print-conf.ts'
import { reservePort } from '../../../src/launch/ports.ts'
import { controlPath } from '../../../src/runtime/control/control.ts'
import type { QuorumStatus } from '../../../src/runtime/groups/quorum-info.ts'
import type { ResourcesStatus } from '../../../src/runtime/resources/status/status.ts'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { cibOf } from '../resources/cib.ts'
import type { Patch } from './patched-copy.ts'
import type { Stage } from './stage.ts'

export type WorkloadName = 'restart' | 'ring' | 'resources' | 'fencing' | 'ticket' | 'protocol'

/** Each starts its nodes on loopback, and leaves them running. */
export const workloads: Readonly<Record<WorkloadName, (stage: Stage) => Promise<void>>> = {
  restart,
  ring,
  resources,
  fencing,
  ticket,
  protocol,
}

const files = path.join(packageRoot(), 'conformance/suites/planted/files')
export const protocolSpec: string = path.join(files, 'spec')

/** Every run has this patch, so a faulty node finds no agent of this machine. */
export const mockAgents: Patch = {
  file: 'resources/agents/run.ts',
  edits: { "['/usr/lib/ocf']": JSON.stringify([files]), "['/usr/sbin']": JSON.stringify([files]) },
}

const addressOf = (id: number): string => `127.96.0.${id}`
const freePort = (): Promise<number> => reservePort([1, 2, 3].map(addressOf), 21_405)

async function restart(stage: Stage): Promise<void> {
  const config = await corosyncConf(stage, ['alpha'])
  stage.startNode(1, config)
  await ringForms(stage, 1)
  await stage.stop(1)
  stage.startNode(1, config)
  await ringForms(stage, 1)
}

/** A client multicasts two messages to itself. */
async function ring(stage: Stage): Promise<void> {
  const config = await corosyncConf(stage, ['alpha', 'beta'])
  for (const id of [1, 2]) stage.startNode(id, config)
  await ringForms(stage, 2)
  const received: string[] = []
  const client = await connectGroup({
    socket: controlPath(stage.file('1')),
    onEvent: event => event.event === 'deliver' && received.push(Buffer.from(event.body).toString()),
  })
  try {
    await stage.within('the client has sent its messages', async () => {
      await client.join('news')
      for (const text of ['first', 'second']) await client.send(Buffer.from(text))
    })
    await stage.until('the messages arrive', async () => received.includes('second'))
  } finally {
    appendFileSync(stage.file('calls'), `received ${received}\n`)
    void client.close()
  }
}

/** One start succeeds, one is killed, and one times out. The two that fail are stopped. */
async function resources(stage: Stage): Promise<void> {
  const common = { agent: 'ocf:mock:Agent', parameters: { folder: stage.folder } }
  const cib = cibOf({ 'stonith-enabled': 'false' }, [
    { ...common, id: 'plain', monitor: 1000 },
    { ...common, id: 'killed' },
    { ...common, id: 'slow', start: 1000 },
  ])
  stage.startNode(1, await corosyncConf(stage, ['alpha']), '--cib', stage.write('cib.xml', cib))
  await stage.until('two starts have failed', async () => {
    const { settled, resources } = await stage.ask<ResourcesStatus>({ do: 'resources' })
    return settled && resources.filter(one => one.failures.length > 0).length === 2
  })
}

/** An operator fences two nodes that never ran, and the device fails for one. */
async function fencing(stage: Stage): Promise<void> {
  const parameters = {
    folder: stage.folder,
    pcmk_host_map: 'beta:2;beta2:20;stuck:3',
    pcmk_delay_base: '1s',
    pcmk_reboot_retries: '1',
  }
  const cib = cibOf({ 'startup-fencing': 'false' }, [{ id: 'power', agent: 'stonith:fence_mock', parameters }])
  stage.startNode(1, await corosyncConf(stage, ['alpha', 'beta', 'stuck']), '--cib', stage.write('cib.xml', cib))
  await stage.until('beta is fenced', () => stage.ask({ do: 'fence', node: 'beta' }))
  const answer = await stage.ask({ do: 'fence', node: 'stuck' }).then(JSON.stringify, String)
  if (!answer.includes('failed on every member')) throw new Error(`the fencing of stuck was answered with ${answer}`)
}

/** A site gets a ticket, gives it up, gets it again and renews it. The arbitrator never runs. */
async function ticket(stage: Stage): Promise<void> {
  const members = ['site', 'site', 'arbitrator'].map((role, i) => `${role} = ${addressOf(i + 1)}`)
  const times = ['expire = 20', 'renewal-freq = 3', 'timeout = 500ms', 'retries = 3', 'acquire-after = 1']
  const lines = [`port = ${await freePort()}`, ...members, 'ticket = shop', ...times, '']
  const config = stage.write('booth.conf', lines.join('\n'))
  for (const id of [1, 2]) {
    symlinkSync(path.join(files, 'ticket_mock'), stage.file(`site${id}`))
    stage.startNode(id, config, '--ticket-command', stage.file(`site${id}`))
  }
  await grant(stage)
  await stage.ask({ do: 'ticket-revoke', ticket: 'shop' })
  await grant(stage)
}

function grant(stage: Stage): Promise<void> {
  return stage.until('the ticket is granted', async () => {
    const { tickets } = await stage.ask<{ tickets: { granted: boolean }[] }>({ do: 'status' })
    if (!tickets[0]?.granted) await stage.ask({ do: 'ticket-grant', ticket: 'shop', immediate: true })
    return tickets[0]?.granted
  })
}

/** A user's protocol under `muster run`, which has no store. */
async function protocol(stage: Stage): Promise<void> {
  const port = await freePort()
  const addresses = [1, 2].flatMap(id => ['--address', `${id}=${addressOf(id)}:${port}`])
  for (const id of [1, 2]) {
    const own = ['--node', `${id}`, '--state', stage.file(`${id}`), '--trace', stage.file(`${id}.jsonl`)]
    stage.run(id, 'run', 'Beats', '--spec', protocolSpec, ...addresses, ...own)
  }
  await stage.until('a heartbeat arrives', async () => stage.log(1).includes('Heard'))
}

/** Node 1 has quorum alone. */
async function corosyncConf(stage: Stage, names: readonly string[]): Promise<string> {
  const nodes = names.map((name, i) => ({
    name,
    nodeid: i + 1,
    ring0_addr: addressOf(i + 1),
    quorum_votes: i === 0 ? 3 : 1,
  }))
  const totem = { transport: 'udpu', token: 1000 }
  const inTotem = [section('interface', { mcastport: await freePort() })]
  return stage.write('corosync.conf', confText({ totem, inTotem, nodes }))
}

function ringForms(stage: Stage, size: number): Promise<void> {
  return stage.until('the ring forms', async () => {
    const { quorate, members } = await stage.ask<QuorumStatus>({ do: 'quorum' })
    return quorate && members.length === size
  })
}
