import { promoted } from '../../../gen/policy/state.ts'
import { escapeAttribute as escaped } from '../../formats/cib/escape.ts'
import { executionOf } from '../crm-simulate/execution.ts'
import { nodeStates } from '../crm-simulate/node-list.ts'
import type { Simulation } from '../crm-simulate/simulate.ts'
import { statusOf } from '../crm-simulate/status.ts'
import { fencingLines, stepsOf } from '../crm-simulate/transition-summary.ts'
import type { Decision } from '../decide.ts'
import { allPrimitives, grouped, hostName, resourceAt } from '../lookup.ts'
import { longName } from '../names.ts'
import { drawingOf } from './drawing.ts'
import { boxesOf } from './layout.ts'
import { script, style } from './style.ts'

/** A resource on a node's card. `kind` selects the colour, and is empty if the resource is unchanged. */
interface Chip {
  readonly name: string
  readonly kind: string
  readonly note: string
}

/** A self-contained HTML page that shows the nodes with their resources, and the actions in order. */
export function pageOf(title: string, { decision, modifications, outcome }: Simulation): string {
  const boxes = boxesOf(decision, outcome?.executed ?? executionOf(decision, []))
  const events = [...modifications, ...fencingLines(decision)]
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>${escaped(title)}: transition</title><style>${style}</style></head><body>
<h1>What the cluster would do</h1>
<p>${escaped(title)}, ${decision.work.options.quorate ? 'with' : 'without'} quorum. <a href="#actions">Go to the actions</a></p>
<ul>${events.map(one => `<li>${escaped(one)}</li>`).join('')}</ul>
<h2>Nodes and planned changes</h2>
<input type="search" placeholder="Find a resource" aria-label="Find a resource">
<div class="cards">${cardsOf(decision).join('\n')}</div>
<h2 id="actions">Actions</h2>
<p>${boxes.length === 0 ? 'No actions.' : 'From left to right. Point at an action to see what it waits for and what waits for it. Most edges from probes are omitted.'}</p>
${boxes.length === 0 ? '' : drawingOf(decision.work, boxes)}
<script>${script}</script></body></html>
`
}

function cardsOf(decision: Decision): readonly string[] {
  const { work, input } = decision
  const chips = grouped(allPrimitives(work).flatMap(id => chipsOf(decision, id)))
  const states = nodeStates(statusOf(input).work)
  const idle = chips.get(null)
  return [
    ...work.hosts.items.map(({ name }, at) => card(name, states[at] ?? '', chips.get(at) ?? [])),
    ...(idle ? [card('Not running', '', idle)] : []),
  ]
}

/** A primitive is shown on its current nodes and on its target node. */
function chipsOf(decision: Decision, id: number): readonly (readonly [number | null, Chip])[] {
  const { work } = decision
  const resource = resourceAt(work, id)
  const { active, place, next, managed, failed, removed } = resource
  const [step] = stepsOf(decision, id)
  const chip = (kind: string, ...notes: (string | false)[]) => ({
    name: longName(resource),
    kind,
    note: notes.filter(Boolean).join(' '),
  })
  if (!step) {
    const still = chip(
      failed ? 'failed' : '',
      failed && 'failed',
      next === promoted && 'promoted',
      !managed && 'unmanaged',
    )
    return (active.size > 0 || removed ? active.items : [null]).map(host => [host, still])
  }
  const what = step.what.toLowerCase()
  const to = what === 'stop' ? null : place
  const kind = (usual: string) => (step.blocked ? 'failed' : usual)
  const leaving = active.items
    .filter(host => host !== to)
    .map(host => [host, chip(kind('stop'), what, to !== null && `to ${hostName(work, to)}`, step.why)] as const)
  if (to === null) return leaving
  const stays = active.items.includes(to)
  return [
    ...leaving,
    [
      to,
      chip(
        kind(stays ? 'promote' : 'start'),
        what,
        !stays && active.size > 0 && `from ${hostName(work, active.at(0))}`,
        step.why,
      ),
    ],
  ]
}

/** Renders a node's card, with the changed resources first. */
function card(name: string, state: string, chips: readonly Chip[]): string {
  const items = [...chips]
    .sort((a, b) => Number(a.kind === '') - Number(b.kind === ''))
    .map(one => `<li class="${one.kind}"><b>${escaped(one.name)}</b> ${escaped(one.note)}</li>`)
  const look = state.startsWith('UNCLEAN') ? 'unclean' : state === 'online' ? 'online' : 'away'
  const facts = [state, chips.length > 8 && `${chips.length} resources`].filter(Boolean).join(', ')
  return `<section class="${look}"><h3>${escaped(name)} <small>${facts}</small></h3><ul>${items.join('')}</ul></section>`
}
