import { execFileSync } from 'node:child_process'
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { hostname, tmpdir, userInfo } from 'node:os'
import path from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { makeTrustedFolder } from '../../../os/trust.ts'
import { hasExited } from './process-identity.ts'
import { appendToJournal } from './trial-journal.ts'

/**
 * The resource agent `ocf:muster:Trial`: a dummy resource that only records whether it is running, and when it started and stopped. It
 * has few imports, since it has to start quickly. The metadata omits `promote` and `demote`, or `muster resource create` would give every
 * such resource operations for them.
 */
const metadata = `<?xml version="1.0"?>
<!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
<resource-agent name="Trial" version="1.0">
<version>1.0</version>
<longdesc lang="en">
Keeps track of whether it runs, and does nothing else. For trials and demonstrations: it can be slow, fail on demand,
and keep a journal. It stops running when the node that started it ends, as a program does when its machine loses power.
</longdesc>
<shortdesc lang="en">A resource for trials</shortdesc>
<parameters>
<parameter name="state" unique="0">
<longdesc lang="en">
A file that exists while the resource runs. Of a folder, one file for each node and instance.
</longdesc>
<shortdesc lang="en">State file or folder</shortdesc>
<content type="string"/>
</parameter>
<parameter name="database" unique="0">
<longdesc lang="en">
The name of what the actions act on, in a folder of state files. The default is the name of the instance.
</longdesc>
<shortdesc lang="en">What the actions act on</shortdesc>
<content type="string"/>
</parameter>
<parameter name="promotion_score" unique="0">
<longdesc lang="en">
In a promotable clone, each instance sets this promotion score while it runs.
</longdesc>
<shortdesc lang="en">Promotion score</shortdesc>
<content type="integer"/>
</parameter>
<parameter name="journal" unique="0">
<longdesc lang="en">
A file that gets a line for each start, stop, promote and demote that took effect: time, node, resource and action.
</longdesc>
<shortdesc lang="en">Journal</shortdesc>
<content type="string"/>
</parameter>
<parameter name="stops" unique="0">
<longdesc lang="en">
A file that gets a line for each call of stop: node, resource, where a start is planned, and the recoveries left.
</longdesc>
<shortdesc lang="en">What stops were told</shortdesc>
<content type="string"/>
</parameter>
<parameter name="delay" unique="0">
<longdesc lang="en">
How long start, stop, promote and demote take, such as 500ms or 2s. A number alone means seconds.
</longdesc>
<shortdesc lang="en">Delay</shortdesc>
<content type="string" default="0"/>
</parameter>
<parameter name="fail" unique="0">
<longdesc lang="en">
Actions that fail, as start, stop, promote, demote or monitor, everywhere or on one node, as start@alpha. Or the path of a
file: while it exists, all of them fail. A monitor fails only where the resource runs.
</longdesc>
<shortdesc lang="en">What fails</shortdesc>
<content type="string"/>
</parameter>
<parameter name="settling_stop" unique="0">
<longdesc lang="en">
Needs no value. By declaring it, this agent asks for one more stop when a planned start is abandoned.
</longdesc>
<shortdesc lang="en">Asks for settling stops</shortdesc>
<content type="boolean"/>
</parameter>
</parameters>
<actions>
<action name="start" timeout="20s"/>
<action name="stop" timeout="20s"/>
<action name="monitor" timeout="20s" interval="10s" depth="0"/>
<action name="migrate_to" timeout="20s"/>
<action name="migrate_from" timeout="20s"/>
<action name="meta-data" timeout="5s"/>
<action name="validate-all" timeout="20s"/>
</actions>
</resource-agent>
`

const [ok, generic, badArguments, unimplemented, notRunning, promoted] = [0, 1, 2, 3, 7, 8]

const env = process.env
const instance = env.OCF_RESOURCE_INSTANCE ?? 'trial'
const node = env.OCF_RESKEY_CRM_meta_on_node ?? hostname()
const { OCF_RESKEY_journal: journal, OCF_RESKEY_fail: fail = '', OCF_RESKEY_delay: delay = '0' } = env
const task = process.argv[2] ?? ''
/** The `ownIdentity` of the node that runs this agent, or empty under another resource manager. */
const nodeIdentity = env.MUSTER_LIFE ?? ''

/** A failure with an OCF exit code and an exit reason. */
class Failure extends Error {
  readonly code: number
  constructor(code: number, reason: string) {
    super(reason)
    this.code = code
  }
}

try {
  process.exitCode = await act()
} catch (error) {
  process.stderr.write(`${env.OCF_EXIT_REASON_PREFIX ?? 'ocf-exit-reason:'}${(error as Error).message}\n`)
  process.exitCode = error instanceof Failure ? error.code : generic
}

async function act(): Promise<number> {
  switch (task) {
    case 'meta-data':
      process.stdout.write(metadata)
      return ok
    case 'start':
    case 'migrate_from':
      await change('start')
      setScore(true)
      return ok
    case 'stop':
    case 'migrate_to':
      noteStop()
      await change('stop')
      setScore(false)
      return ok
    case 'promote':
    case 'demote':
      await changeRole(task)
      return ok
    case 'monitor':
      return monitor(stateFile())
    case 'reload':
    case 'notify':
      return ok
    case 'validate-all':
      milliseconds()
      stateFile()
      return ok
    default:
      process.stderr.write(
        'usage: Trial start|stop|promote|demote|monitor|notify|reload|migrate_to|migrate_from|validate-all|meta-data\n',
      )
      return unimplemented
  }
}

async function change(to: 'start' | 'stop'): Promise<void> {
  const state = stateFile()
  const wanted = to === 'start'
  if (isRunning(state) === wanted) return
  await work(to)
  rmSync(promotionFile(state), { force: true })
  if (wanted) writeFileSync(state, nodeIdentity)
  else rmSync(state, { force: true })
  if (env.MUSTER_STATE) {
    const sharesState = state === env.OCF_RESKEY_state
    appendToJournal(env.MUSTER_STATE, { node, instance, action: to, process: nodeIdentity, sharesState })
  }
  note(to)
}

async function changeRole(to: 'promote' | 'demote'): Promise<void> {
  const state = stateFile()
  if (!isRunning(state)) throw new Failure(notRunning, `${state} is not there, or its node has ended`)
  if (existsSync(promotionFile(state)) === (to === 'promote')) return
  await work(to)
  if (to === 'promote') writeFileSync(promotionFile(state), '')
  else rmSync(promotionFile(state))
  note(to)
}

function promotionFile(state: string): string {
  return `${state}.promoted`
}

async function work(action: string): Promise<void> {
  failIfAsked(action)
  await wait(milliseconds())
  // Simulates a power loss: an action has no effect if its node has exited in the meantime.
  if (nodeIdentity !== '' && hasExited(nodeIdentity)) throw new Failure(generic, 'its node has ended')
}

/** Each line is appended by a single write, so nodes can share a journal. */
function note(action: string): void {
  if (journal) appendFileSync(journal, `${new Date().toISOString()} ${node} ${instance} ${action}\n`)
}

/** A stop must not fail for the sake of a score. */
function setScore(runs: boolean): void {
  const score = env.OCF_RESKEY_promotion_score
  if (!score) return
  if (runs && !/^[-+]?(\d+|INFINITY)$/.test(score))
    throw new Failure(badArguments, `promotion_score is '${score}', and no score`)
  try {
    execFileSync('crm_attribute', ['--promotion', runs ? `--update=${score}` : '--delete'], { stdio: 'pipe' })
  } catch (error) {
    if (runs) throw new Failure(generic, `the promotion score cannot be set: ${(error as Error).message}`)
  }
}

function noteStop(): void {
  const { OCF_RESKEY_CRM_meta_start_planned: planned = '-', OCF_RESKEY_CRM_meta_recoveries_left: left = '-' } = env
  if (env.OCF_RESKEY_stops) appendFileSync(env.OCF_RESKEY_stops, `${node} ${instance} ${planned} ${left}\n`)
}

function monitor(state: string): number {
  if (!isRunning(state)) {
    if (env.OCF_RESKEY_CRM_meta_interval === '0') return notRunning
    throw new Failure(notRunning, `${state} is not there, or its node has ended`)
  }
  failIfAsked('monitor')
  // A restarted daemon has no score, and finds the instance by its probe.
  if (env.OCF_RESKEY_CRM_meta_interval === '0') setScore(true)
  return existsSync(promotionFile(state)) ? promoted : ok
}

/** The resource runs if its state file exists and the node that started it, if recorded, is still alive. */
function isRunning(state: string): boolean {
  if (!existsSync(state)) return false
  const starter = readFileSync(state, 'utf8')
  return starter === '' || !hasExited(starter)
}

function stateFile(): string {
  // Several clusters on one machine may have equal names of nodes and resources.
  const chosen = env.OCF_RESKEY_state || (env.MUSTER_STATE && path.join(env.MUSTER_STATE, 'trial/'))
  const state = chosen || path.join(tmpdir(), `muster-trial-${userInfo().uid}/`)
  const folder = state.endsWith('/') || (existsSync(state) && statSync(state).isDirectory())
  try {
    // The path under /tmp is predictable, so another user could create it first.
    if (!chosen) makeTrustedFolder(state, 0o700)
    else mkdirSync(folder ? state : path.dirname(state), { recursive: true, mode: 0o700 })
  } catch (error) {
    throw new Failure(badArguments, `state cannot be kept: ${(error as Error).message}`)
  }
  const name = env.OCF_RESKEY_database || instance
  return folder ? path.join(state, `${encodeURIComponent(node)}.${encodeURIComponent(name)}`) : state
}

function failIfAsked(action: string): void {
  if (fail.includes('/')) {
    if (existsSync(fail)) throw new Failure(generic, `${action} fails while ${fail} exists`)
    return
  }
  const named = fail.split(/[\s,]+/)
  if (named.includes(action) || named.includes(`${action}@${node}`))
    throw new Failure(generic, `${action} fails, as asked`)
}

function milliseconds(): number {
  const found = /^(\d+(?:\.\d+)?)(ms|s|)$/.exec(delay.trim())
  if (!found) throw new Failure(badArguments, `delay is '${delay}', and no time such as 500ms or 2s`)
  return Number(found[1]) * (found[2] === 'ms' ? 1 : 1000)
}
