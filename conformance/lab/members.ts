import { type SpawnSyncReturns, spawnSync } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { type Settings, section } from '../../src/formats/print-conf.ts'
import { Daemon, daemonArgs } from '../../src/launch/daemon.ts'
import { ask, controlPath } from '../../src/runtime/control/control.ts'
import type { QuorumAnswer } from '../../src/runtime/groups/quorum.ts'
import type { QuorumStatus } from '../../src/runtime/groups/quorum-info.ts'
import { mainProgram } from '../../src/runtime/resources/agents/shipped.ts'
import type { Json } from '../../src/trace/values.ts'
import { controlSocketClient, libcpgClient, type RecordingClient } from './group-clients.ts'
import type { Host } from './hosts/host.ts'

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
  readonly host: Host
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

/** A daemon on a host of the lab. Unlike those of `Host.daemon`, it is started, signalled and watched without a wait. */
abstract class NodeDaemon extends Daemon {
  readonly node: number
  readonly host: Host
  protected readonly conf: string
  #pid: number | undefined

  constructor(host: Host, conf: string) {
    super()
    this.node = host.id
    this.host = host
    this.conf = conf
  }

  /** The daemon's own process id, outside the host. The command that enters the host forks it within milliseconds. */
  override pid(): number {
    const [parent, deadline] = [super.pid(), performance.now() + 5000]
    while (!this.#pid && performance.now() < deadline && !/\) Z /.test(textOf(`/proc/${parent}/stat`)))
      this.#pid = Number.parseInt(textOf(`/proc/${parent}/task/${parent}/children`), 10)
    return this.#pid || parent
  }

  override signal(name: NodeJS.Signals): void {
    try {
      if (this.up()) process.kill(this.pid(), name)
    } catch {
      // It has just exited.
    }
    // That command stops itself when its child is stopped.
    if (name !== 'SIGSTOP') super.signal('SIGCONT')
  }

  /** The suites read the timestamps of logs as UTC. */
  protected launch(command: readonly string[]): void {
    this.#pid = undefined
    this.run(this.host.inside('TZ=UTC', ...this.host.daemonEnvironment, ...command), this.host.disk('log/output'))
  }

  protected output(): string {
    return this.host.log('output')
  }
}

export class RealMember extends NodeDaemon implements Member {
  readonly real = true

  start(): void {
    for (const one of ['lib/corosync', 'log/corosync']) mkdirSync(this.host.disk(one), { recursive: true })
    // A corosync that was killed has left its buffers behind.
    for (const one of readdirSync(this.host.file('/dev/shm')))
      rmSync(this.host.file(`/dev/shm/${one}`), { recursive: true })
    this.launch(['corosync', '-f', '-c', this.conf])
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
    const text = this.#tool(10_000, 'corosync-cmapctl', prefix)?.stdout ?? ''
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
  /** Runs a tool on the host, unless the daemon is down. */
  #tool(timeout: number, ...command: readonly string[]): SpawnSyncReturns<string> | undefined {
    if (!this.up()) return undefined
    const [program = '', ...args] = this.host.inside(...command)
    return spawnSync(program, args, { timeout, encoding: 'utf8' })
  }
  /** corosync's log file, across restarts, with timestamps in UTC. */
  log(): string {
    return this.host.log('corosync/corosync.log')
  }

  async see(): Promise<QuorumView | undefined> {
    // Its exit status is that of the quorum, so only its output counts.
    return readQuorumtool(this.#tool(3000, 'corosync-quorumtool', '-s')?.stdout ?? '')
  }

  async person(group: string): Promise<RecordingClient> {
    return libcpgClient(this.host, group)
  }

  /** Registers a quorum device on this node, which always or never casts its vote. */
  device(name: string, votes: 'always' | 'never'): Daemon {
    return new Daemon().run(this.host.inside('python3', deviceProgram, name, votes), this.host.disk('log/device'))
  }

  complaints(): readonly string[] {
    return [this.output(), this.log()]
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

export class MusterMember extends NodeDaemon implements Member {
  readonly real = false
  readonly #options: MusterOptions
  readonly #state: string = this.host.disk('lib/muster')

  constructor(host: Host, conf: string, options: MusterOptions) {
    super(host, conf)
    mkdirSync(this.#state, { recursive: true })
    this.#options = options
  }

  start(): void {
    const { likeCorosync, corosyncIpc, recorded, views } = this.#options
    this.launch([
      process.execPath,
      mainProgram,
      ...daemonArgs('node', this.conf, this.node, this.#state),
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
    return this.host.disk('log/trace.jsonl')
  }

  /** The path of the node's control socket. */
  socket(): string {
    return controlPath(this.#state)
  }
  person(group: string): Promise<RecordingClient> {
    return controlSocketClient(this.node, this.socket(), group)
  }

  log(): string {
    return this.output()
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
