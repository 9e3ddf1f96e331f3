import { execFileSync, type SpawnSyncReturns, spawnSync } from 'node:child_process'
import { mkdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { type Settings, section } from '../../src/formats/print-conf.ts'
import { Daemon, daemonArgs } from '../../src/launch/daemon.ts'
import { ask, controlPath } from '../../src/runtime/control/control.ts'
import type { QuorumAnswer } from '../../src/runtime/groups/quorum.ts'
import type { QuorumStatus } from '../../src/runtime/groups/quorum-info.ts'
import { mainProgram } from '../../src/runtime/resources/agents/shipped.ts'
import type { Json } from '../../src/trace/values.ts'
import { controlSocketClient, libcpgClient, type RecordingClient } from './group-clients.ts'
import { inNamespace, nsenterArgs } from './namespaces.ts'
import type { Network } from './network.ts'

/** A node's view of membership and quorum, with the fields of corosync-quorumtool. */
export interface QuorumView {
  readonly members: readonly number[]
  readonly ring: string
  readonly quorate: boolean
  readonly expected: number
  readonly total: number
  readonly quorum: number
  readonly highest: number
  readonly flags: string
}

/** A knet link to another node. */
interface Link {
  readonly node: number
  readonly link: number
}

/** A ring node that can be started, stopped and queried. Its state on disk survives restarts. */
export interface Member extends Daemon {
  readonly node: number
  readonly real: boolean
  readonly start: () => void
  /** Queries the node's view; `undefined` if it does not answer. */
  readonly see: () => Promise<QuorumView | undefined>
  /** Empty if the node does not answer. */
  readonly linksUp: () => Promise<readonly Link[]>
  /** `expect` sets the expected votes, and `revote` the votes of a node. Both return `false` if votequorum refuses. */
  readonly expect: (votes: number) => Promise<boolean>
  readonly revote: (node: number, votes: number) => Promise<boolean>
  /** Cancels wait_for_all on all nodes that this one reaches. */
  readonly release: () => Promise<boolean>
  /** Reloads the configuration. On corosync, all nodes that this one reaches reload it too. */
  readonly reload: () => Promise<boolean>
  /** Starts a client on this node, which joins the group. */
  readonly person: (group: string) => Promise<RecordingClient>
  /** The node's log so far. */
  readonly log: () => string
  /** The log lines that report errors. */
  readonly complaints: () => readonly string[]
}

/** corosync's log lines about invalid input or internal errors, and those that only concern the test machine. */
const errorPattern = /assert|segfault|sanity|malformed|invalid|corrupt|crit\b|alert/i
const harmlessPattern = /sched|memlock|watchdog/i

const deviceProgram = fileURLToPath(new URL('../../../conformance/examples/clients/device-client.py', import.meta.url))

/** The sections of corosync.conf that a `RealMember` needs: no real-time priority, and a log file where `log` reads it. */
export function memberSections(logging: Settings): string[] {
  const toFile = { to_stderr: 'no', to_syslog: 'no', to_logfile: 'yes', logfile: '/var/log/corosync/corosync.log' }
  return [section('system', { sched_rr: 'no' }), section('logging', { ...toFile, ...logging })]
}

/** A daemon in the network namespace of a node, with a folder for its state and output. */
abstract class NodeDaemon extends Daemon {
  readonly node: number
  protected readonly folder: string
  protected readonly conf: string
  readonly #namespace: string

  constructor(node: number, network: Network, folder: string, conf: string) {
    super()
    this.node = node
    this.#namespace = network.of(node)
    this.folder = path.join(folder, `node${node}`)
    this.conf = conf
    mkdirSync(this.folder, { recursive: true })
  }

  /** The suites read the timestamps of logs as UTC. */
  protected launch(command: readonly string[]): void {
    this.run(inNamespace(this.#namespace, ...command), path.join(this.folder, 'output'), { TZ: 'UTC' })
  }
}

/** A real corosync in namespaces of its own; its /run, /dev/shm, /etc/hosts, state and log are private to it. */
export class RealMember extends NodeDaemon implements Member {
  readonly real = true

  start(): void {
    for (const one of ['state', 'log']) mkdirSync(path.join(this.folder, one), { recursive: true })
    const { dir } = path.parse(this.conf)
    // Without these corosync asks a name server for its own address, and hangs.
    const mounts = [
      'mount -t tmpfs tmpfs /run',
      'mount -t tmpfs tmpfs /dev/shm',
      `mount --bind ${dir}/hosts /etc/hosts`,
      `mount --bind ${dir}/resolv /etc/resolv.conf`,
      'mkdir -p /var/log/corosync /var/lib/corosync',
      `mount --bind ${this.folder}/state /var/lib/corosync`,
      `mount --bind ${this.folder}/log /var/log/corosync`,
      `exec corosync -f -c ${this.conf}`,
    ]
    this.launch(['unshare', '-m', '--propagation', 'private', 'sh', '-c', mounts.join(' && ')])
  }

  expect(votes: number): Promise<boolean> {
    return this.#ask('corosync-quorumtool', '-e', String(votes))
  }
  revote(node: number, votes: number): Promise<boolean> {
    return this.#ask('corosync-quorumtool', '-n', String(node), '-v', String(votes))
  }
  release(): Promise<boolean> {
    return this.#ask('corosync-cmapctl', '-s', 'quorum.cancel_wait_for_all', 'u8', '1')
  }
  reload(): Promise<boolean> {
    return this.#ask('corosync-cfgtool', '-R')
  }
  /** The values below a key, as corosync-cmapctl prints them. */
  values(prefix: string): ReadonlyMap<string, string> {
    const args = nsenterArgs(this.pid(), 'corosync-cmapctl', prefix)
    const text = execFileSync('nsenter', args, { timeout: 10_000, encoding: 'utf8' })
    return new Map(
      [...text.matchAll(/^(\S+) \(\w+\) = (.*)$/gm)].map(([, key = '', value = '']) => [
        key.slice(prefix.length),
        value,
      ]),
    )
  }
  async linksUp(): Promise<readonly Link[]> {
    const stdout = this.#tool(3000, 'corosync-cfgtool', '-n')?.stdout ?? ''
    return stdout.split(/^nodeid: /m).flatMap(part =>
      [...part.matchAll(/LINK: (\d).* connected/g)].map(([, link]) => ({
        node: Number.parseInt(part, 10),
        link: Number(link),
      })),
    )
  }
  /** Runs a tool on this node, and returns whether it succeeded. */
  async #ask(...command: readonly string[]): Promise<boolean> {
    return this.#tool(5000, ...command)?.status === 0
  }
  /** Runs a tool in the namespaces of the daemon, unless that is down. */
  #tool(timeout: number, ...command: readonly string[]): SpawnSyncReturns<string> | undefined {
    if (!this.up()) return undefined
    return spawnSync('nsenter', nsenterArgs(this.pid(), ...command), { timeout, encoding: 'utf8' })
  }
  /** corosync's log file, across restarts, with timestamps in UTC. */
  log(): string {
    return textOf(path.join(this.folder, 'log/corosync.log'))
  }

  async see(): Promise<QuorumView | undefined> {
    // Its exit status is that of the quorum, so only its output counts.
    return readQuorumtool(this.#tool(3000, 'corosync-quorumtool', '-s')?.stdout ?? '')
  }

  async person(group: string): Promise<RecordingClient> {
    return libcpgClient(this.node, this.pid(), group)
  }

  /** Registers a quorum device on this node, which always or never casts its vote. */
  device(name: string, votes: 'always' | 'never'): Daemon {
    const command = nsenterArgs(this.pid(), 'python3', deviceProgram, name, votes)
    return new Daemon().run(['nsenter', ...command], path.join(this.folder, 'device'))
  }

  complaints(): readonly string[] {
    return [textOf(path.join(this.folder, 'output')), this.log()]
      .join('\n')
      .split('\n')
      .filter(line => errorPattern.test(line) && !harmlessPattern.test(line))
  }
}

export interface MusterOptions {
  /** The node behaves as corosync 3.1 does where that differs from corosync's manual. */
  readonly likeCorosync: boolean
  /** The node records a trace file beside its store. */
  readonly recorded: boolean
  readonly corosyncIpc: boolean
  /** The node's group with views, and the nodes that take part in it. */
  readonly views?: { readonly group: string; readonly nodes: readonly number[] }
}

/** `muster node` in a network namespace of its own. */
export class MusterMember extends NodeDaemon implements Member {
  readonly real = false
  readonly #options: MusterOptions

  constructor(node: number, network: Network, folder: string, conf: string, options: MusterOptions) {
    super(node, network, folder, conf)
    this.#options = options
  }

  start(): void {
    const { likeCorosync, corosyncIpc, recorded, views } = this.#options
    this.launch([
      process.execPath,
      mainProgram,
      ...daemonArgs('node', this.conf, this.node, this.folder),
      ...(likeCorosync ? ['--promises', 'corosync31'] : []),
      ...(corosyncIpc ? ['--corosync-ipc'] : []),
      ...(recorded ? ['--trace', this.traceFile()] : []),
      ...(views ? ['--views', views.group, '--view-nodes', views.nodes.join(',')] : []),
    ])
  }

  async see(): Promise<QuorumView | undefined> {
    if (!this.up()) return undefined
    try {
      const status = (await ask(this.socket(), { do: 'quorum' }, 1000)) as unknown as QuorumStatus
      if (status.ring === undefined) return undefined
      const { ring, quorate, expectedVotes, highestExpected, totalVotes, quorum, flags } = status
      return {
        members: status.members.map(one => one.node),
        ring,
        quorate,
        expected: expectedVotes,
        highest: highestExpected,
        total: totalVotes,
        quorum,
        flags: flags.join(' '),
      }
    } catch {
      return undefined
    }
  }

  expect(votes: number): Promise<boolean> {
    return this.#ask({ do: 'set-expected', votes })
  }
  revote(node: number, votes: number): Promise<boolean> {
    return this.#ask({ do: 'set-votes', votes, node })
  }
  release(): Promise<boolean> {
    return this.#ask({ do: 'cancel-wait-for-all' })
  }
  async reload(): Promise<boolean> {
    try {
      await ask(this.socket(), { do: 'reload' })
      return true
    } catch {
      return false
    }
  }
  async linksUp(): Promise<readonly Link[]> {
    const status = await ask(this.socket(), { do: 'status' }, 1000).catch(() => ({}))
    const { links = [] } = status as { readonly links?: readonly (Link & { readonly up: boolean })[] }
    return links.filter(one => one.up)
  }
  async #ask(request: { readonly do: string } & Json): Promise<boolean> {
    const answer = (await ask(this.socket(), request)) as unknown as QuorumAnswer
    return 'result' in answer && answer.result === 'Ok'
  }
  /** The trace of all incarnations, if the node is `recorded`. */
  traceFile(): string {
    return path.join(this.folder, 'trace.jsonl')
  }

  /** The path of the node's control socket. */
  socket(): string {
    return controlPath(this.folder)
  }
  person(group: string): Promise<RecordingClient> {
    return controlSocketClient(this.node, this.socket(), group)
  }

  log(): string {
    return textOf(path.join(this.folder, 'output'))
  }

  complaints(): readonly string[] {
    return this.log()
      .split('\n')
      .filter(line => /halted|error/i.test(line))
  }
}

/** Parses the output of `corosync-quorumtool -s`; `undefined` if the tool could not reach its daemon. */
function readQuorumtool(text: string): QuorumView | undefined {
  const field = (name: string) => new RegExp(`^${name}:[ \\t]+(\\S+)`, 'm').exec(text)?.[1]
  const ring = field('Ring ID')
  if (ring === undefined) return undefined
  const list = text.slice(text.indexOf('Membership information'))
  return {
    // A quorum device has a line as node 0.
    members: [...list.matchAll(/^\s+(\d+)\s+\d+\s/gm)].map(one => Number(one[1])).filter(node => node > 0),
    ring,
    quorate: field('Quorate') === 'Yes',
    expected: Number(field('Expected votes')),
    total: Number(field('Total votes')),
    quorum: Number(field('Quorum')),
    highest: Number(field('Highest expected')),
    flags: /^Flags:[ \t]*(.*?)[ \t]*$/m.exec(text)?.[1] ?? '',
  }
}

/** The text of a file; empty if it cannot be read. */
export function textOf(file: string): string {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    return ''
  }
}
