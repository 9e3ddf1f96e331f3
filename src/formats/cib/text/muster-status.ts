import type { Statement } from './lines.ts'
import { exitCodes, keepsStopped } from './status-lines.ts'

// Translates the output of `muster resource status` into that of crm_mon, so that one grammar reads both.

export const musterHeading: RegExp = /^Ring [\da-f.]{1,40}: (partition (?:with|WITHOUT) quorum)/m

const nodeStates: Readonly<Record<string, string>> = {
  Online: 'online',
  Leaving: 'online',
  Standby: 'standby',
  'Standby after a failure': 'standby (on-fail)',
  Maintenance: 'maintenance',
  Pending: 'pending',
  OFFLINE: 'OFFLINE',
  UNCLEAN: 'UNCLEAN (offline)',
}
const nodeList = new RegExp(
  String.raw`^(?:\* )?(Satellites )?(${Object.keys(nodeStates).join('|')})(?: \(to be fenced\))?: \[ (.*) \]$`,
)
const pendingRoles: Readonly<Record<string, string>> = {
  start: 'Starting',
  stop: 'Stopping',
  promote: 'Promoting',
  demote: 'Demoting',
}
const notes: readonly (readonly [RegExp, string])[] = [
  [/^Nothing starts: fencing is enabled.*/, 'No stonith devices and stonith-enabled is not false'],
  [/^Nothing is started or stopped: maintenance-mode is on/, '*** Resource management is DISABLED ***'],
  [/^Everything is stopped: stop-all-resources is on/, keepsStopped],
  [/^Fencing of (\S+) failed on every member.*/, 'fencing of $1 failed'],
  [/^(\S+) has rejoined while it is being fenced\..*/, 'reboot of $1 pending'],
  [/^Unfencing of (\S+) failed, and is being retried.*/, 'unfencing of $1 failed'],
  [/^Failed Resource Actions \(.*/, 'Failed Resource Actions:'],
  [/^\* (\S+): standby$/, '$1 granted [standby]'],
]
/** The nodes follow the heading within this many statements. */
const mostBeforeNodes = 4
const mostNodeLists = 16
const healthList = /^(?:\* )?Health is (RED|YELLOW): \[( .{1,2000} )\]$/
const longestLine = 2_000

/** Each translated statement keeps its position. The statements of other outputs are returned unchanged. */
export function withMusterTranslated(statements: readonly Statement[]): readonly Statement[] {
  let isOfMuster = false
  return statements.flatMap((at, i): Statement | Statement[] => {
    const [, quorum] = musterHeading.exec(at.text) ?? []
    if (quorum || at.prompted || at.text.includes('Current DC:')) isOfMuster = quorum !== undefined
    if (!isOfMuster || at.text.length > longestLine) return at
    if (healthList.test(at.text)) return []
    if (!quorum)
      return translated(at.text.replace(/\s+/g, ' ')).map(text => ({
        ...at,
        text: withHealth(text, statements.slice(i, i + mostNodeLists)),
      }))
    // Muster has no DC, so the first member stands for its partition.
    const [members = 'NONE'] = statements
      .slice(i, i + mostBeforeNodes)
      .flatMap(one => nodeList.exec(one.text)?.[3] ?? [])
    return { ...at, text: `Current DC: ${members.split(' ')[0]} - ${quorum}` }
  })
}

/** Muster lists the unhealthy nodes behind the others, whereas crm_mon marks the line of each. */
function withHealth(text: string, following: readonly Statement[]): string {
  const [, node] = /^\* (?:Remote)?Node (\S+): /.exec(text) ?? []
  for (const one of node ? following : []) {
    if (musterHeading.test(one.text)) break
    const [, colour, names] = healthList.exec(one.text) ?? []
    if (names?.includes(` ${node} `)) return `${text} (health is ${colour})`
  }
  return text
}

function translated(text: string): readonly string[] {
  const [, satellites, title = '', names] = nodeList.exec(text) ?? []
  if (names) return names.split(' ').map(name => `* ${satellites ? 'Remote' : ''}Node ${name}: ${nodeStates[title]}`)
  const [, node, pairs] = /^\* ([\w.-]+): ([\w#.-]+=.*)/.exec(text) ?? []
  if (pairs)
    return [
      `Node: ${node}:`,
      ...[...pairs.matchAll(/(?:^| )([\w#.-]+)=("[^"]*"|\S*)/g)].map(one => `${one[1]} : ${one[2]}`),
    ]
  const note = notes.find(([pattern]) => pattern.test(text))
  return instanceLines(text) ?? [failureLine(text) ?? (note ? text.replace(...note) : text)]
}

/** Muster has one line for all instances of a resource, with the actions in progress among its remarks. */
function instanceLines(text: string): readonly string[] | undefined {
  const [, label, state = '', marks = ''] = /^(\* \S+ \(\S+\):) (.*?)(?: \(([a-z][^()]*)\))?$/.exec(text) ?? []
  if (!label) return undefined
  const actions = [...marks.matchAll(/\b(start|stop|promote|demote) on ([\w.-]+)/g)]
  const busy = new Map(actions.map(([, action = '', node]) => [node, `${pendingRoles[action]} ${node}`]))
  const settled = state.split(', ').flatMap(part => {
    const [role = '', ...all] = part.replace(/ (?:\[|\]|\((?:UNCLEAN|OFFLINE)\))/g, '').split(' ')
    const nodes = all.filter(node => !busy.has(node))
    if (nodes.length === 0) return busy.size > 0 ? [] : role
    return `${role} ${nodes.length > 1 ? `[ ${nodes.join(' ')} ]` : nodes.join()}`
  })
  const remarks = marks.split(', ').filter(one => /^(?:disabled|maintenance|unmanaged|blocked)$/.test(one))
  const [before, after] = [marks.startsWith('removed') ? 'ORPHANED ' : '', remarks[0] ? ` (${remarks.join(', ')})` : '']
  return [...settled, ...busy.values()].map(role => `${label} ${before}${role}${after}`)
}

const failure =
  /^\* ([\w.:-]+): (\w+) (timed out|failed with (\d+)[a-z ()]*?|found it [a-z, ]+?) on (\S+)(?: at (\S+))? \((?:interval ([\d.]+)s, )?[\w ]+\)(?:: (.*))?$/

function failureLine(text: string): string | undefined {
  // Only the fail count is left of a failed monitor that a later failure on that node has replaced.
  if (/^\* [\w.:-]+: monitor failed on \S+ at /.test(text)) return ''
  const [, resource, task, outcome, given, node, time = '', seconds = 0, reason = ''] = failure.exec(text) ?? []
  if (!outcome) return undefined
  const code = Number(given ?? (outcome === 'found it stopped' ? 7 : outcome === 'found it promoted' ? 8 : 1))
  const result = Object.keys(exitCodes).find(name => exitCodes[name] === code) ?? 'error'
  const key = `${resource}_${task}_${Math.round(Number(seconds) * 1_000)}`
  const status = outcome === 'timed out' ? 'Timed Out' : 'complete'
  return `* ${key} on ${node} '${result}' (${code}): status='${status}', exitreason='${reason}', last-rc-change='${time}'`
}
