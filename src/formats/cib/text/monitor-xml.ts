import { SaxesParser } from 'saxes'
import { keepsStopped } from './status-lines.ts'

type Values = Readonly<Record<string, string>>

interface Open {
  readonly name: string
  readonly values: Values
  /** The names of the nodes that it contains, as far as they have been read. */
  readonly nodes: string[]
}

/** crm_mon nests five deep. */
const deepest = 16

/** Converts crm_mon's XML to its text form, with each statement on the line of its element. Never throws. */
export function monitorText(xml: string): string {
  const parser = new SaxesParser()
  const open: Open[] = []
  const lines: string[] = []
  const put = (text: string) => {
    while (lines.length < parser.line - 1) lines.push('')
    lines.push(text.replace(/[\r\n]/g, ' '))
  }
  parser.on('opentag', ({ name, attributes }) => {
    if (open.length >= deepest) throw new Error('too deep')
    const element: Open = { name, values: attributes as Values, nodes: [] }
    if (name === 'node') open.at(-1)?.nodes.push(element.values.name ?? '')
    const text = lineOf(element, open)
    const depth = open.filter(one => ['clone', 'group', 'bundle'].includes(one.name)).length
    if (text !== undefined) put(`${'  '.repeat(depth + 1)}${text}`)
    open.push(element)
  })
  parser.on('text', text => void (open.at(-1)?.name === 'error' && put(text)))
  parser.on('closetag', () => void open.pop())
  try {
    parser.write(xml.trimEnd()).close()
  } catch {
    // No parser accepts this line, so the verdict reports that input is missing.
    put('The XML is damaged from here on')
  }
  return lines.join('\n')
}

function lineOf({ name, values: a }: Open, open: readonly Open[]): string | undefined {
  switch (name) {
    case 'current_dc':
      return coordinatorLine(a)
    case 'nodes_configured':
      return a.number === '0' ? '0 nodes configured' : undefined
    case 'cluster_options':
      return optionsLine(a)
    case 'node':
      return nodeLine(a, open.at(-1))
    case 'resources':
      return 'Active Resources:'
    case 'clone':
      return `Clone Set: ${a.id}${a.multi_state === 'true' ? ' (promotable)' : ''}${a.unique === 'true' ? ' (unique)' : ''}:`
    case 'group':
      return `Resource Group: ${a.id}:`
    case 'bundle':
      return `Container bundle: ${a.id}:`
    case 'resource':
      return a.nodes_running_on === '0' ? resourceLine(a, []) : undefined
    case 'attribute':
      return `${a.name} : ${a.value}`
    case 'resource_history':
      return a['fail-count'] && `${a.id}: migration-threshold=${a['migration-threshold']} fail-count=${a['fail-count']}`
    case 'failure':
      return `${a.op_key ?? a.id} on ${a.node} '${a.exitstatus}' (${a.exitcode}): status='${a.status}', exitreason='${a.exitreason}', last-rc-change='${a['last-rc-change'] ?? ''}'`
    case 'fence_event':
      return fencingLine(a)
    case 'ticket':
      return `${a.id} ${a.status}${a.standby === 'true' ? ' [standby]' : ''}`
    default:
      return undefined
  }
}

function coordinatorLine(a: Values): string {
  return a.present === 'true'
    ? `Current DC: ${a.name} - partition ${a.with_quorum === 'true' ? 'with' : 'WITHOUT'} quorum`
    : 'Current DC: NONE'
}

function optionsLine(a: Values): string | undefined {
  if (a['stop-all-resources'] === 'true' && a['maintenance-mode'] !== 'true') return keepsStopped
  return a['maintenance-mode'] === 'true' ? '*** Resource management is DISABLED ***' : propertiesOf(a)
}

function nodeLine(a: Values, parent: Open | undefined): string | undefined {
  if (parent?.name === 'nodes')
    return `${a.type === 'remote' ? 'Remote' : ''}Node ${a.name}: ${stateOf(a)}${/^(?:red|yellow)$/.test(a.health ?? '') ? ` (health is ${a.health?.toUpperCase()})` : ''}`
  if (parent?.name !== 'resource') return `Node: ${a.name}:`
  // A resource that is active on several nodes has one line, as in the text.
  return parent.nodes.length === Number(parent.values.nodes_running_on ?? 1)
    ? resourceLine(parent.values, parent.nodes)
    : undefined
}

function fencingLine(a: Values): string {
  return `${a.action} of ${a.target} ${a.status === 'success' ? 'successful' : a.status}${a['exit-reason'] ? ` (${a['exit-reason']})` : ''}: delegate=${a.delegate ?? ''}, client=${a.client ?? ''}, origin=${a.origin ?? ''}, completed='${a.completed ?? ''}'`
}

/** Prints only values that differ from the default: the parser takes any stonith-enabled to mean that the devices are shown. */
function propertiesOf(a: Values): string | undefined {
  const pairs = [
    a['stonith-enabled'] === 'false' && 'stonith-enabled=false',
    /^(?:ignore|freeze|demote)$/.test(a['no-quorum-policy'] ?? '') && `no-quorum-policy=${a['no-quorum-policy']}`,
  ].filter(Boolean)
  return pairs.length > 0 ? `property ${pairs.join(' ')}` : undefined
}

function stateOf(a: Values): string {
  const presence = a.online === 'true' ? 'online' : 'OFFLINE'
  if (a.unclean === 'true') return `UNCLEAN (${presence.toLowerCase()})`
  if (a.standby_onfail === 'true' && a.online === 'true') return 'standby (on-fail)'
  const mode = ['pending', 'standby', 'maintenance'].find(one => a[one] === 'true')
  return mode === undefined ? presence : a.online === 'true' ? mode : `${presence} (${mode})`
}

function resourceLine(a: Values, nodes: readonly string[]): string {
  const remarks = [
    a.target_role?.toLowerCase() === 'stopped' && 'disabled',
    a.locked_to && 'LOCKED',
    a.blocked === 'true' ? 'blocked' : a.maintenance === 'true' ? 'maintenance' : a.managed === 'false' && 'unmanaged',
    a.failure_ignored === 'true' && 'failure ignored',
  ].filter(Boolean)
  const role =
    a.failed === 'true'
      ? `FAILED${/^(?:Master|Promoted)$/.test(a.role ?? '') ? ' Promoted' : ''}`
      : (a.pending ?? a.role)
  const words = [
    a.orphaned === 'true' && 'ORPHANED',
    role,
    nodes.length > 1 ? `[ ${nodes.join(' ')} ]` : (nodes[0] ?? a.locked_to),
    remarks.length > 0 && `(${remarks.join(', ')})`,
  ]
  return `${a.id} (${a.resource_agent}): ${words.filter(Boolean).join(' ')}`
}
