import { shellWord } from '../../core/shell.ts'
import { printXml, type Tag, tag } from '../../formats/cib/print-xml.ts'
import { propertySet, standbyProperty, ticketsOnStandby } from '../../formats/cib/ticket-properties.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { withPair } from '../../policy/edits/values.ts'
import { grantWarning } from '../resources/tickets/warnings.ts'
import { exit, ToolError } from './exit.ts'
import { defineTool, type LiveCluster, lastOf, type Target, type Tool } from './tool.ts'

const options = {
  ticket: '-t --ticket=',
  info: '-l --info',
  details: '-L --details',
  raw: '-w --raw',
  xml: '-q --query-xml',
  constraints: '-c --constraints',
  get: '-G --get-attr=',
  fallback: '-d --default=',
  grant: '-g --grant',
  revoke: '-r --revoke',
  standby: '-s --standby',
  activate: '-a --activate',
  force: '-f --force',
  quiet: '-Q --quiet',
}

type Attributes = Element['attributes']

/** Shows the tickets of the site, and changes those that no member manages. */
export const crmTicket: Tool = defineTool(options, async (call, target) => {
  const { flags } = call
  const { ticket } = flags
  const changes = call.given.flatMap(([key]) => (['grant', 'revoke', 'standby', 'activate'].includes(key) ? key : []))
  const query = lastOf(call, 'info', 'details', 'raw', 'xml', 'constraints', 'get')
  if (changes.length === 0 && query === undefined) throw new ToolError(exit.usage, 'expected a query or a command')
  if (!ticket && (changes.length > 0 || query === 'get')) throw new ToolError(exit.usage, 'name the ticket with -t')
  if (changes.length > 0) {
    const cluster = target.cluster()
    if (!('force' in flags)) refuseUnforced(ticket as string, changes)
    for (const action of changes) await change(ticket as string, action, cluster, target)
    return ''
  }
  const root = target.withStatus()
  const isWanted = (id: string | undefined): boolean => !ticket || id === ticket
  const constraints = childrenOf(within(root, 'configuration', 'constraints'), 'rsc_ticket')
  const states = childrenOf(within(root, 'status', 'tickets'), 'ticket_state').filter(one =>
    isWanted(one.attributes.id),
  )
  if (query === 'constraints')
    return xmlOf(
      'Constraints',
      constraints.filter(one => isWanted(one.attributes.ticket)),
    )
  if (query === 'xml') return xmlOf('State', states)
  const all = new Map<string, Attributes>()
  for (const { attributes } of constraints) if (isWanted(attributes.ticket)) all.set(attributes.ticket ?? '', {})
  for (const {
    attributes: { id = '', ...rest },
  } of states)
    all.set(id, rest)
  if (query === 'get') {
    const known = all.has(ticket as string) && flags.get === 'granted' ? 'false' : undefined
    const value = all.get(ticket as string)?.[flags.get ?? ''] ?? flags.fallback ?? known
    return value === undefined ? { code: exit.noSuchObject, stdout: '', stderr: '' } : `${value}\n`
  }
  if (ticket && all.size === 0) throw new ToolError(exit.noSuchObject, `there is no ticket ${ticket}`)
  return [...all].map(([id, state]) => (query === 'raw' ? `${id}\n` : lineOf(id, state, query === 'details'))).join('')
})

/** As in Pacemaker, a standby outlasts a revocation, and may precede a grant. */
async function change(ticket: string, action: string, cluster: LiveCluster, target: Target): Promise<void> {
  const states = childrenOf(within(target.withStatus(), 'status', 'tickets'), 'ticket_state')
  const { granted, standby } = states.find(one => one.attributes.id === ticket)?.attributes ?? {}
  const ask = (wanted: string): Promise<unknown> =>
    cluster.ask({ do: 'resources-ticket-by-hand', ticket, action: wanted })
  const isRemembered = ticketsOnStandby(target.configuration()).includes(ticket)
  const remember = async (isWanted: boolean): Promise<void> => {
    const pair = {
      section: 'crm_config',
      set: propertySet,
      name: standbyProperty(ticket),
      value: isWanted ? 'true' : null,
    }
    if (isWanted !== isRemembered)
      await cluster.edit({ summary: `${action} ${ticket}`, change: root => withPair(root, pair) })
  }
  if (action === 'standby' && granted !== 'true') {
    // This changes nothing, but is refused if a member manages the ticket.
    await ask('activate')
    return remember(true)
  }
  await ask(action === 'grant' && standby === 'true' ? 'grant-on-standby' : action)
  // A revocation needs no quorum, and must not fail for the lack of it.
  if (cluster.quorate) await remember(action === 'revoke' && standby === 'true')
}

function refuseUnforced(ticket: string, changes: readonly string[]): void {
  if (changes.includes('grant')) throw new ToolError(exit.noPermission, `nothing was done: ${grantWarning(ticket)}`)
  if (!changes.includes('revoke')) return
  const first = `crm_ticket --ticket ${shellWord(ticket)} --standby`
  throw new ToolError(
    exit.noPermission,
    `nothing was done: revoking ${ticket} applies the loss-policy of its constraints, which may fence nodes. To stop its resources cleanly first, run ${first}. Then add --force`,
  )
}

function xmlOf(title: string, elements: readonly Element[]): string {
  if (elements.length === 0) throw new ToolError(exit.noSuchObject, 'nothing was found')
  const tagOf = ({ name, attributes, children }: Element): Tag => tag(name, attributes, children.map(tagOf))
  return `${title} XML:\n\n${elements.map(one => `${printXml(tagOf(one)).trimEnd()}\n`).join('')}`
}

/** The columns are Pacemaker's. */
function lineOf(id: string, state: Attributes, withDetails: boolean): string {
  const pairs = Object.entries(state).map(([name, value]) => `${name}=${value}`)
  const details = withDetails && pairs.length > 0 ? ` (${pairs.join(', ')})` : ''
  const standby = state.standby === 'true' ? '[standby]' : ''
  return `${id}\t${state.granted === 'true' ? 'granted' : 'revoked'} ${standby.padEnd(9)}${details}\n`
}
