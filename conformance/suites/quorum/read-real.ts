import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import type { Named, NodeId } from '../../../src/core/machine.ts'
import { type Rec, rec } from '../../../src/core/value.ts'
import { readCorosyncConf } from '../../../src/formats/corosync-conf.ts'
import { neverStarted } from './play.ts'
import { readLog } from './read-log.ts'
import type { Action, LeftOut, LoggedRun, ObservedQuorum, Scenario } from './scenario.ts'

/** One entry of events.json: `t` is the time in seconds, and `ev` the kind of event. */
interface Entry {
  readonly t: number
  readonly ev: string
  readonly node?: number
  readonly sig?: string
  readonly groups?: readonly (readonly number[])[]
  readonly label?: string
  readonly rows?: readonly Row[]
  /** The command line that was run on the node. */
  readonly cmd?: string
}

/** The output of `corosync-quorumtool -s` on one node. Only `node` and `up` are present if there was none. */
interface Row {
  readonly node: number
  readonly up: boolean
  readonly members?: readonly number[]
  readonly quorate?: string
  readonly expected?: string
  readonly highest?: string
  readonly total?: string
  readonly quorum?: string
  readonly flags?: string
}

/** Reads a run of real corosync from a folder with corosync.conf and events.json, which lists the actions and observations. */
export function readReal(folder: string): Scenario | LoggedRun | LeftOut {
  const name = path.basename(folder)
  const file = path.join(folder, 'corosync.conf')
  const { conf, diagnostics } = readCorosyncConf(readFileSync(file, 'utf8'), file)
  if (!conf) return { name, leftOut: diagnostics.map(one => one.message).join('; ') }
  let entries: readonly Entry[]
  try {
    entries = JSON.parse(readFileSync(path.join(folder, 'events.json'), 'utf8')) as readonly Entry[]
  } catch (error) {
    return { name, leftOut: `events.json: ${(error as Error).message}` }
  }
  const begin = entries[0]?.t ?? 0
  const actions: Action[] = []
  for (const entry of entries) {
    const made = actionsOf(
      entry,
      (entry.t - begin) * 1000,
      conf.nodes.map(node => node.id),
    )
    // The outcome of such an event depends on timing below the membership layer, so the run is replayed from its logs.
    if (!made) return readLogs(folder)
    actions.push(...made)
  }
  if (!actions.some(action => action.kind === 'look')) return { name, leftOut: 'nothing was looked at' }
  if (neverStarted(actions) !== undefined) return readLogs(folder)
  // A new ring forms after the token timeout and then the consensus timeout.
  return { name, conf, actions, detection: conf.totem.token + conf.totem.consensus }
}

/** Reads a run from the log of each node, nI.corosync.log.gz. */
export function readLogs(folder: string): LoggedRun | LeftOut {
  const name = path.basename(folder)
  const file = path.join(folder, 'corosync.conf')
  const { conf, diagnostics } = readCorosyncConf(readFileSync(file, 'utf8'), file)
  if (!conf) return { name, leftOut: diagnostics.map(one => one.message).join('; ') }
  const entries = JSON.parse(readFileSync(path.join(folder, 'events.json'), 'utf8')) as readonly Entry[]
  const year = new Date((entries[0]?.t ?? 0) * 1000).getUTCFullYear()
  const logs = conf.nodes.flatMap(({ id }) => {
    const log = path.join(folder, `n${id}.corosync.log.gz`)
    // A node that did not run corosync has no log.
    if (!existsSync(log)) return []
    const looks = entries.flatMap(({ t, label = '', rows = [] }) =>
      rows.flatMap(row => (row.up && row.node === id ? [{ at: t * 1000, label, seen: seenOf(row) }] : [])),
    )
    return [{ node: id, entries: readLog(gunzipSync(readFileSync(log)).toString('utf8'), year), looks }]
  })
  const changes = entries.flatMap(({ ev, t, cmd = '', node = 0 }) => {
    const signal = ev === 'cmd' ? signalOf(cmd, node) : undefined
    return signal && signal !== 'nothing' ? [{ at: t * 1000, payload: payloadOf(signal, node) }] : []
  })
  return logs.length > 0 ? { name, conf, logs, changes } : { name, leftOut: 'there is no log' }
}

const ignoredEvents = ['capture', 'capture_stop', 'exited']

function actionsOf(entry: Entry, at: number, nodes: readonly NodeId[]): Action[] | undefined {
  const { ev, node = 0, sig, groups = [], label = '', rows = [], cmd = '' } = entry
  if (ev === 'cmd') {
    const signal = signalOf(cmd, node)
    return signal && (signal === 'nothing' ? [] : [{ at, kind: 'ask', node, signal }])
  }
  const link = /^link (down|up) node (\d+)$/.exec(ev)
  if (link?.[1] === 'up') return [{ at, kind: 'heal' }]
  if (link) return [{ at, kind: 'split', blocks: [nodes.filter(id => id !== Number(link[2])), [Number(link[2])]] }]
  if (ignoredEvents.includes(ev)) return []
  if (ev === 'start') return [{ at, kind: 'start', node }]
  if (ev === 'signal' && sig === 'SIGKILL') return [{ at, kind: 'crash', node }]
  if ((ev === 'signal' && sig === 'SIGTERM') || ev === 'cfgtool -H') return [{ at, kind: 'leave', node }]
  if (ev === 'cut') return [{ at, kind: 'split', blocks: groups }]
  if (ev === 'heal') return [{ at, kind: 'heal' }]
  if (ev === 'snap')
    return [{ at, kind: 'look', label, seen: new Map(rows.filter(row => row.up).map(row => [row.node, seenOf(row)])) }]
  return undefined
}

/** Translates a corosync-quorumtool command to a signal. Returns 'nothing' for a query, and `undefined` for any other program. */
function signalOf(command: string, node: NodeId): Named | 'nothing' | undefined {
  const [program = '', ...args] = command.trim().split(/\s+/)
  if (!/(?:^|\/)corosync-quorumtool$/.test(program)) return undefined
  const numberOf = (option: string) => {
    const text = args.map((arg, i) => (arg === option ? args[i + 1] : arg.startsWith(option) ? arg.slice(2) : ''))
    return Number(text.find(Boolean) || Number.NaN)
  }
  const [expected, votes, other] = [numberOf('-e'), numberOf('-v'), numberOf('-n')]
  if (expected >= 0) return rec({ kind: 'SetExpectedVotes', expected }) as Named
  if (votes >= 0) return rec({ kind: 'SetNodeVotes', node: other >= 1 ? other : node, votes }) as Named
  return 'nothing'
}

function payloadOf(signal: Named, by: NodeId): Rec {
  const { kind, node, votes, expected } = signal as Named & Readonly<Record<string, number>>
  return kind === 'SetExpectedVotes'
    ? rec({ kind: 'Reconfigure', about: by, change: rec({ kind: 'ExpectedVotes', votes: expected }) })
    : rec({ kind: 'Reconfigure', about: node, change: rec({ kind: 'NodeVotes', votes }) })
}

function seenOf(row: Row): ObservedQuorum {
  const number = (text: string | undefined) => (text === undefined || text === '' ? undefined : Number(text))
  const fields = {
    expected: number(row.expected),
    highest: number(row.highest),
    total: number(row.total),
    quorum: number(row.quorum),
  }
  const given = Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined))
  return {
    members: row.members ?? [],
    quorate: row.quorate === 'Yes',
    ...given,
    ...(row.flags !== undefined && { flags: row.flags.trim() }),
  }
}
