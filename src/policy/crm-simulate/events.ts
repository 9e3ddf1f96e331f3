import { shellWord } from '../../core/shell.ts'
import { readBoolean } from '../../formats/cib/data-types.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { ocf } from '../exit-codes.ts'
import { parametersOf, settingsOf } from '../graph/configuration.ts'
import { primitiveOf } from '../graph/graph-text.ts'
import { resourceAt } from '../lookup.ts'
import type { NodeName } from '../nodes.ts'
import { unknownName, WrongRequest } from '../wrong-request.ts'
import type { Status } from './cluster-status.ts'
import { bringUp, type Draft, draftOf, pairOf, part, set, takeDown } from './draft.ts'
import { primitiveNamed, readOperationSpec } from './operation-spec.ts'
import { countFailure, record } from './results.ts'

/** The events to inject before scheduling, named after crm_simulate's options. */
export interface Events {
  readonly quorum?: string
  readonly watchdog?: string
  readonly nodeUp?: readonly string[]
  readonly nodeDown?: readonly string[]
  readonly nodeFail?: readonly string[]
  readonly ticketGrant?: readonly string[]
  readonly ticketRevoke?: readonly string[]
  readonly ticketStandby?: readonly string[]
  readonly ticketActivate?: readonly string[]
  readonly opInject?: readonly string[]
}

interface Injection extends Status {
  readonly draft: Draft
  /** The nodes, including those that the events add. */
  readonly nodes: NodeName[]
}

/** Applies an event to the draft, and returns the lines that describe it. */
type Effect = (injection: Injection, value: string) => string | readonly string[]

/** The effects, in the order in which they are applied. */
const effects: Readonly<Record<keyof Events, Effect>> = {
  quorum: ({ draft }, value) => {
    set(draft.root, { 'have-quorum': truthOf('--quorum', value) })
    return `Setting quorum: ${value}`
  },
  watchdog: ({ draft }, value) => {
    const options = part(part(draft.root, 'configuration'), 'crm_config')
    set(pairOf(options, 'cluster_property_set', 'cib-bootstrap-options', 'have-watchdog'), {
      value: truthOf('--watchdog', value),
    })
    return `Setting watchdog: ${value}`
  },
  nodeUp: (injection, name) => {
    bringUp(
      injection.draft.stateOf(
        injection.nodes.some(one => one.name === name) ? member(injection, name) : newMember(injection, name),
      ),
    )
    return `Bringing node ${name} online`
  },
  nodeDown: (injection, name) => {
    takeDown(injection.draft.stateOf(member(injection, name)))
    return `Taking node ${name} offline`
  },
  nodeFail: (injection, name) => {
    const state = injection.draft.stateOf(member(injection, name))
    bringUp(state)
    set(state, { in_ccm: 'false' })
    return `Failing node ${name}`
  },
  ticketGrant: ticket({ granted: 'true' }, id => `Granting ticket ${id}`),
  ticketRevoke: ticket({ granted: 'false' }, id => `Revoking ticket ${id}`),
  ticketStandby: ticket({ standby: 'true' }, id => `Making ticket ${id} standby`),
  ticketActivate: ticket({ standby: 'false' }, id => `Activating ticket ${id}`),
  opInject: inject,
}

/** Applies the events to a copy of the CIB, and returns it with a line for each change. */
export function afterEvents(
  status: Status,
  events: Events,
): { readonly root: Element; readonly lines: readonly string[] } {
  const { document, nodes } = status.input
  const asked = Object.entries(effects).flatMap(([kind, effect]) =>
    [events[kind as keyof Events] ?? []].flat().map(value => ({ effect, value })),
  )
  if (asked.length === 0) return { root: document.root, lines: [] }
  const injection = { ...status, draft: draftOf(document.root), nodes: [...nodes] }
  return { root: injection.draft.root, lines: asked.flatMap(({ effect, value }) => effect(injection, value)) }
}

function truthOf(option: string, value: string): string {
  const truth = readBoolean(value)
  if (truth === null) throw new WrongRequest(`${option} takes true or false, not ${value}`)
  return String(truth)
}

export function nodeNamed(nodes: readonly NodeName[], name: string): NodeName {
  return (
    nodes.find(one => one.name === name) ??
    unknownName(
      'node',
      name,
      nodes.map(one => one.name),
    )
  )
}

/** Finds a cluster node. Remote and guest nodes are refused, because a change of membership would have no effect on them. */
function member({ nodes }: Injection, name: string): NodeName {
  const node = nodeNamed(nodes, name)
  if (node.kind === 'cluster') return node
  throw new WrongRequest(
    `${name} is a remote or guest node, and has the state of its connection: use --op-inject ${shellWord(name)}_monitor_MILLISECONDS@NODE=CODE`,
  )
}

function newMember({ draft, nodes }: Injection, name: string): NodeName {
  const holder = nodes.find(one => one.id === name)
  if (holder) throw new WrongRequest(`${name} is the id of node ${holder.name}: give its name`)
  const node = { id: name, name, kind: 'cluster' } as const
  draft.entry(part(part(draft.root, 'configuration'), 'nodes'), 'node', name, { uname: name })
  nodes.push(node)
  return node
}

function ticket(change: Element['attributes'], describe: (id: string) => string): Effect {
  return ({ draft }, id) => {
    set(draft.entry(part(part(draft.root, 'status'), 'tickets'), 'ticket_state', id), change)
    return describe(id)
  }
}

/** Injects an operation result. It is recorded with the current parameters, or its digest would look outdated and clear the failure. */
function inject(injection: Injection, text: string): readonly string[] {
  const { draft, work, nodes } = injection
  const spec = readOperationSpec(text)
  const resource = primitiveNamed(work, spec.resource)
  const state = draft.stateOf(nodeNamed(nodes, spec.node))
  const host = work.hosts.items.findIndex(one => one.name === spec.node)
  const call = { resource, host: host < 0 ? null : host, key: spec }
  const parameters = parametersOf(injection, call, spec.operation)
  const attributes = { parameters, meta: settingsOf(injection, call, spec.operation, parameters) }
  const primitive = primitiveOf(work, resourceAt(work, resource))
  record(draft, state, spec, { primitive, attributes, expected: ocf.ok, now: work.cib.now })
  return [`Injecting ${text} into the configuration`, ...countFailure(work, state, spec)]
}
