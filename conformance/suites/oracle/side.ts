import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '../../../src/launch/until.ts'
import type { Exit } from '../../lab/command.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { Lab } from '../../lab/hosts/lab.ts'
import { closeAndRecheck } from '../../lab/hosts/recheck.ts'
import type { Observation } from './compare.ts'
import { type Driver, follow } from './driver.ts'
import { type Report, readFailCounts, readReport } from './report.ts'
import { type Action, type Change, cibText, hostNames, loading, resourceIds, type Step, stepText } from './scenario.ts'

const stateFolder = '/run/resource-agents'
/** A little more than the longest interval of a monitor. */
const monitorMs = 1_300
/** Only a cluster that never settles reaches one of these limits. */
const settleLimitMs = 90_000
const maxActions = 200

/** One of the two clusters that play a scenario. It keeps running from one scenario to the next. */
export class Side {
  readonly #lab: Lab
  readonly #driver: Driver
  readonly #newCalls: () => readonly string[]
  readonly #logs: ReadonlyMap<Host, () => readonly string[]>
  /** Each play appends its own suffix to the ids of resources, so that no history of an earlier play applies to them. */
  #plays = 0
  #exit: Exit | undefined
  /** Since the current step began. */
  #actions = new Map<string, string>()
  #decisions = new Set<string>()
  #monitored = new Set<string>()
  /** The instances whose latest action is a demotion. */
  readonly #demoted = new Set<string>()
  #actionCount = 0
  #lineCount = 0
  /** When the last activity was noticed, in milliseconds since 1970. */
  #activeAt = 0
  /** For each resource that was stopped by hand, its host. */
  readonly #stoppedOn = new Map<string, Host>()
  /** When a resource that is not cloned was first started by hand. */
  #startedByHandAt = Infinity

  constructor(folder: string, driver: Driver) {
    this.#lab = new Lab(folder, hostNames.length, { observed: false, release: driver.release })
    this.#driver = driver
    this.#logs = new Map(this.#lab.hosts.map(host => [host, follow(host.disk(`log/${driver.log}`))]))
    this.#newCalls = follow(path.join(folder, 'calls'))
  }

  get lab(): Lab {
    return this.#lab
  }

  /** Without fencing, since a node that starts late would be fenced. */
  async start(): Promise<void> {
    this.#lab.write('cib.xml', cibText({ options: { 'stonith-enabled': false } }))
    for (const host of this.#lab.hosts) {
      await host.boot()
      await this.#driver.stack.install(host)
    }
    await Promise.all(this.#lab.hosts.map(host => this.#driver.stack.start(host)))
    if (!(await this.#settle(500))) throw new Error(`${this.#driver.stack.name} does not start in ${this.#lab.folder}`)
  }

  /** Returns the failures of the recheck of Muster's traces. It rightly rejects a second instance that was started by hand. */
  async close(): Promise<string[]> {
    const failures = await closeAndRecheck(this.#lab)
    const [, time = ''] = /^rejected at .*, (\S+Z): .*\n\s*runsOnce does not hold/m.exec(failures.join('\n')) ?? []
    return Date.parse(time) >= this.#startedByHandAt ? [] : failures
  }

  /** Removes all faults and resources. Returns whether the cluster is as good as new. */
  async reset(): Promise<boolean> {
    // A recheck ends at its first rejection, and would leave later plays unchecked.
    if (this.#startedByHandAt < Infinity) return false
    const faults = path.join(this.#lab.folder, 'faults')
    rmSync(faults, { recursive: true, force: true })
    mkdirSync(faults)
    this.#stoppedOn.clear()
    if (this.#powered().length < hostNames.length) {
      await this.#act({ do: 'return' })
      if (!(await this.#settle(300))) return false
    }
    const isClean = (report: Report | undefined) => report?.roles.size === 0 && this.#placement().size === 0
    await this.#act(loading({}))
    let report = await this.#settle(200)
    for (const key of report && !isClean(report) ? report.roles.keys() : [])
      await this.#tool(['crm_resource', '--cleanup', '-r', key.split(' ')[0] ?? ''])
    if (report && !isClean(report)) report = await this.#settle(2_000)
    const clean = isClean(report) && this.#powered().length === hostNames.length
    this.#demoted.clear()
    this.#plays++
    return clean
  }

  async perform(step: Step): Promise<void> {
    this.#lab.log(`${this.#suffix()}: ${stepText(step)}`)
    this.#activity()
    this.#actions = new Map()
    this.#decisions = new Set()
    this.#exit = undefined
    await this.#act(step)
  }

  /** Waits until the cluster has been idle and silent for `quietMs`, and returns all that has happened since the step began. */
  async observe(quietMs: number): Promise<Observation> {
    const report = await this.#settle(quietMs)
    const off = hostNames.filter(name => !this.#powered().some(host => host.name === name))
    // What a node still does before it is fenced depends on time.
    const actions = new Map([...this.#actions].filter(([key]) => !off.some(name => key.endsWith(name))))
    const placement = this.#placement()
    const failCounts = readFailCounts((await this.#tool(['cibadmin', '-Q', '-o', 'status'])).output)
    return { exit: this.#exit, report, off, actions, placement, failCounts, decisions: [...this.#decisions] }
  }

  /** The CIB with its status, which is the scheduler's input. */
  async cib(): Promise<string> {
    return (await this.#tool(['cibadmin', '-Q'])).output
  }

  /** Tells that a resource is about to be started by hand, although it may run only once. */
  expectSecondInstance(): void {
    this.#startedByHandAt = Math.min(this.#startedByHandAt, Date.now())
  }

  /** Whether the latest action of an instance of this primitive is a demotion. */
  hasDemoted(resource: string): boolean {
    return this.#powered().some(host => this.#demoted.has(`${resource} on ${host.name}`))
  }

  async #act(action: Action): Promise<void> {
    const { hosts } = this.#lab
    switch (action.do) {
      case 'command':
        this.#exit = await this.#tool(action.words)
        return
      case 'tamper':
        return this.#tamper(action.resource, action.hosts, action.change)
      case 'fault':
        for (const host of action.hosts)
          this.#lab.write(`faults/${this.#tagged(action.resource)}-${action.action}-${host}`, `${action.code}\n`)
        return
      case 'lose':
        if (hosts.every(host => host.powered)) await hosts.find(host => host.name === action.host)?.powerOff()
        return
      case 'return':
        // One at a time, since the order in which nodes join can decide a placement.
        for (const host of hosts.filter(one => !one.powered)) {
          await host.boot()
          await this.#driver.stack.start(host)
          await this.#settle(300)
        }
    }
  }

  async #tool(words: readonly string[]): Promise<Exit> {
    const host = this.#powered()[0] ?? (this.#lab.hosts[0] as Host)
    const exit = await this.#driver.tool(
      host,
      words.map(word => this.#tagged(word)),
    )
    return { ...exit, output: this.#untagged(exit.output) }
  }

  /** Resolves when a monitor has seen the change, or would have if there were one. */
  async #tamper(resource: string, names: readonly string[], change: Change): Promise<void> {
    const placement = this.#placement()
    const stateOn = (host: Host): string => placement.get(`${resource} on ${host.name}`) ?? 'stopped'
    const preferred = change === 'start' ? this.#stoppedOn.get(resource) : undefined
    const host = [preferred, ...names.map(name => this.#lab.hosts.find(one => one.name === name))].find(
      one => one?.powered && changed(stateOn(one), change) !== undefined,
    )
    if (!host) return
    // Pacemaker orders the results of one monitor by their time in seconds, and can overlook the later of two in the same second.
    await sleep(Math.max(0, Math.ceil(this.#activeAt / 1000) * 1000 - Date.now()))
    if (change === 'stop') this.#stoppedOn.set(resource, host)
    const file = host.file(`${stateFolder}/${this.#tagged(resource)}${typeof change === 'number' ? '.value' : ''}`)
    writeFileSync(`${file}.new`, `${changed(stateOn(host), change)}\n`)
    renameSync(`${file}.new`, file)
    this.#readCalls()
    this.#monitored = new Set()
    const seen = (): boolean => this.#readCalls().has(`${resource} on ${host.name}`)
    await until(seen, monitorMs, 40)
  }

  /** Undefined if the cluster does not settle. */
  async #settle(quietMs: number): Promise<Report | undefined> {
    const end = performance.now() + settleLimitMs
    const lastAction = this.#actionCount + maxActions
    let [mark, since] = [this.#activity(), performance.now()]
    for (; performance.now() < end && this.#actionCount < lastAction; await sleep(50)) {
      if (mark !== this.#activity()) [mark, since, this.#activeAt] = [this.#activity(), performance.now(), Date.now()]
      if (performance.now() - since < quietMs) continue
      const report = await this.#reportIfIdle()
      if (report && mark === this.#activity()) return report
      since = performance.now()
    }
    return undefined
  }

  async #reportIfIdle(): Promise<Report | undefined> {
    const hosts = this.#powered()
    const idle = await Promise.all(hosts.map(host => this.#driver.idle(host)))
    if (!hosts[0] || this.#lab.power.busy || idle.includes(false)) return undefined
    const report = readReport((await this.#tool(['crm_mon', '--output-as=xml'])).output)
    const agrees = report?.online.toSorted().join() === hosts.map(host => host.name).join()
    // Without quorum, lost nodes stay unclean.
    if (agrees && (!report?.changing || hosts.length === 1)) return report
    await sleep(500)
    return undefined
  }

  /** Changes whenever the stack logs, an agent does anything but monitor, or a host loses power. */
  #activity(): string {
    this.#readCalls()
    for (const [host, newLines] of this.#logs)
      for (const line of newLines()) {
        const decision = this.#driver.reads?.(host, line)
        if (decision !== undefined) this.#decisions.add(this.#untagged(decision))
        this.#lineCount++
      }
    return [this.#actionCount, this.#lineCount, this.#powered().length].join()
  }

  /** Returns the instances that have been monitored. */
  #readCalls(): ReadonlySet<string> {
    for (const line of this.#newCalls()) {
      const [host, resource, action, code] = this.#untagged(line).split(' ')
      const key = `${resource} on ${host}`
      if (action === 'monitor') this.#monitored.add(key)
      else {
        this.#actionCount++
        if (action === 'demote') this.#demoted.add(key)
        else this.#demoted.delete(key)
        this.#actions.set(key, `${this.#actions.get(key) ?? ''} ${action}${code === '0' ? '' : `=${code}`}`.trim())
      }
    }
    return this.#monitored
  }

  /** The true state of every active instance. */
  #placement(): Map<string, string> {
    const states = this.#powered().flatMap(host =>
      readdirSync(host.file(stateFolder))
        .filter(name => name.endsWith(this.#suffix()))
        .map(name => {
          const state = readFileSync(host.file(`${stateFolder}/${name}`), 'utf8').trim()
          return [`${this.#untagged(name)} on ${host.name}`, state] as const
        }),
    )
    return new Map(states.filter(([, state]) => state !== 'stopped'))
  }

  #powered(): readonly Host[] {
    return this.#lab.hosts.filter(host => host.powered)
  }
  #suffix(): string {
    return `x${this.#plays}x`
  }
  #tagged(text: string): string {
    return text.replace(resourceIds, `$&${this.#suffix()}`)
  }
  #untagged(text: string): string {
    return text.replaceAll(this.#suffix(), '')
  }
}

/** The new content of the agent's file, if the change applies to an instance in this state. */
function changed(state: string, change: Change): string | undefined {
  const [role, failed] = state.split(' ')
  if (role === 'stopped') return change === 'start' ? 'started' : undefined
  if (typeof change === 'number') return String(change)
  return { stop: 'stopped', start: undefined, fail: failed ? undefined : `${role} failed`, recover: failed && role }[
    change
  ]
}
