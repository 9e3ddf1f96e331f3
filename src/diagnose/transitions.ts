import { inputName } from '../formats/input/series.ts'
import { millisecondsOf, timeIn } from '../formats/log-times.ts'
import { type LoggedLine, type LogText, linesOf } from './lines.ts'

/** A transition, as Pacemaker's scheduler and controller log it. */
export interface LoggedTransition {
  readonly number: number
  /** The name of its input without folder and extension: `pe-input-7`. */
  readonly input: string
  readonly file: string
  readonly line: number
  readonly host: string | undefined
  /** Seconds, by the log's clock and zone. */
  readonly at: number | undefined
  /** An input that equals the previous one is not saved again. In that case, this is the transition that it was saved for. */
  readonly repeats: LoggedTransition | undefined
  /** The steps of the scheduler's summary, and the actions that the controller initiated, in order and with line numbers. */
  readonly planned: Map<string, number>
  readonly initiated: Map<string, number>
  /** Some lines of the transition may be missing. */
  gaps: boolean
  /** The number of actions, including pseudo-actions, if all of them were carried out. */
  completed?: number
}

export interface TransitionLog {
  readonly transitions: LoggedTransition[]
  /** The number of transitions whose inputs are not wanted. */
  others: number
  /** Whether the log has such lines at all. It may be filtered, or from a version with other messages. */
  plans: boolean
  initiates: boolean
}

/** Which instance of a clone gets which number is of no consequence. */
export function actionText(key: string, node: string): string {
  return `${key.replace(/:\d+(?=_)/, '').replace('_reload-agent_', '_reload_')} on ${node}`
}

/** A line of a summary, without reasons and roles, which each version words in its own way. */
export function stepText(what: string, resource: string, where: string): string {
  const nodes = where
    .split(/\s+/)
    .filter(word => !/^(?:|->|Started|Stopped|Master|Slave|Promoted|Unpromoted)$/.test(word))
  return `${what} ${resource.replace(/:\d+$/, '')} (${nodes.join(' -> ')})`
}

const daemon = /(?:([A-Za-z][\w.-]{0,80})\s{1,20})?(?:pacemaker-(?:sched|contr)\w*|pengine|crmd)\s*[[:]/
const summary =
  /(?:\sActions:|\s\*) (?:Fence \((\w+)\) (\S+)|(Start|Stop|Move|Restart|Recover|Migrate|Reload|Promote|Demote|Re-promote) +(\S+) +\(([^()]*)\)(?!.*\bblocked\)?$))/
const calculated = /Calculated [Tt]ransition (\d+)[^/]*(\/[^\s,)]+)?/
const initiating = /Initiating (?:(\S+) operation|action \d+: (\S+)) (\S+)(?: locally)? on (\S+)/
const fencing =
  /(?:Requesting fencing \((\w+)\) (?:of|targeting) node|Executing (\w+) fencing operation \(\d+\) on) (\S+)/
const ended = /Transition (\d+) \(Complete=(\d+), Pending=0, Fired=0, Skipped=0, Incomplete=0,.*\): Complete/

/** No other lines of a long log reach `transitionsIn`. */
export const transitionPatterns: readonly RegExp[] = [summary, calculated, initiating, fencing, ended]
export const transitionPrograms: RegExp = /pacemaker-(?:sched|contr)|pengine|crmd/

/** The limits on the lines and hosts that are retained from one log. */
const most = { lines: 1_000_000, hosts: 1_000 }

/** The state of the parser for one host. */
interface Reading {
  planned: Map<string, number>
  /** The log has no gap directly before the summary, so the summary is complete. */
  whole: boolean
  current?: LoggedTransition
}

/** Reads the transitions whose inputs are `wanted` from a log. Throws if the log is unreadable or exceeds the limits. */
export async function transitionsIn(text: LogText, wanted: ReadonlySet<string>): Promise<TransitionLog> {
  const log: TransitionLog = { transitions: [], others: 0, plans: false, initiates: false }
  const hosts = new Map<string | undefined, Reading>()
  let kept = 0

  function begin(
    of: Reading,
    line: LoggedLine,
    host: string | undefined,
    [, number, path = '']: RegExpExecArray,
  ): void {
    const input = inputName(path) ?? ''
    const ms = millisecondsOf(timeIn(line.text) ?? '')
    of.current = {
      number: Number(number),
      input,
      file: text.file,
      line: line.number,
      host,
      at: ms === undefined ? ms : Math.floor(ms / 1000),
      repeats: of.current?.input === input ? (of.current.repeats ?? of.current) : undefined,
      planned: of.planned,
      initiated: new Map(),
      gaps: !of.whole,
    }
    kept += wanted.has(input) ? 1 : -of.planned.size
    if (wanted.has(input)) log.transitions.push(of.current)
    else log.others++
    Object.assign(of, { planned: new Map(), whole: true })
  }

  function hear(of: Reading, line: LoggedLine, host: string | undefined): void {
    const [step, action, found, end] = [
      stepIn(line.text),
      actionIn(line.text),
      calculated.exec(line.text),
      ended.exec(line.text),
    ]
    const keep = (all: Map<string, number>, one: string) => all.has(one) || (all.set(one, line.number) && kept++)
    log.plans ||= step !== undefined
    log.initiates ||= action !== undefined
    if (step) keep(of.planned, step)
    else if (found) begin(of, line, host, found)
    // After a gap, an action may belong to a later transition.
    else if (action && of.whole && of.current && wanted.has(of.current.input)) keep(of.current.initiated, action)
    else if (end && of.current?.number === Number(end[1])) of.current.completed = Number(end[2])
  }

  for await (const lines of linesOf(text))
    for (const line of lines) {
      const [known, host] = daemon.exec(line.text.slice(0, 200)) ?? []
      if (known === undefined) {
        if (line.gap) for (const of of hosts.values()) interrupt(of)
        continue
      }
      if (kept > most.lines || hosts.size > most.hosts)
        throw new Error(`at line ${line.number} it is too long to check at once: pass fewer inputs`)
      const of = hosts.get(host) ?? {
        planned: new Map(),
        whole: !summary.test(line.text) && !calculated.test(line.text),
      }
      hosts.set(host, of)
      hear(of, line, host)
    }
  return log
}

function interrupt(of: Reading): void {
  of.whole = false
  of.planned.clear()
  if (of.current && of.current.completed === undefined) of.current.gaps = true
}

function stepIn(text: string): string | undefined {
  const [found, how, node = '', what = '', resource = '', where = ''] = summary.exec(text.trimEnd()) ?? []
  return found && (how ? stepText('Fence', node, how) : stepText(what, resource, where))
}

function actionIn(text: string): string | undefined {
  const [, task, oldTask, key, node = ''] = initiating.exec(text) ?? []
  if (key) return actionText((task ?? oldTask) === 'cancel' ? `cancel ${key}` : key, node)
  const [, how, oldHow, victim] = fencing.exec(text) ?? []
  return victim && actionText(`fencing (${how ?? oldHow})`, victim)
}
