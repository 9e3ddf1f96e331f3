// Two operators who apply texts and hold resources, with the client's own functions. `text-checks` checks the outcome.

import { type Random, random } from '../../core/random.ts'
import { keyOf } from '../../formats/cib/crm/objects.ts'
import { readObjects } from '../../formats/cib/crm/read.ts'
import { ParseError } from '../../formats/cib/text/words.ts'
import { readVerbatim } from '../../formats/cib/verbatim.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { applied } from '../../policy/edits/apply.ts'
import { shownObjects } from '../../policy/edits/running-state.ts'
import { swapped } from '../../policy/edits/swap.ts'
import type { Edit } from '../../policy/edits/tree.ts'
import { WrongRequest } from '../../policy/wrong-request.ts'
import { isRefusal } from '../../runtime/control/control.ts'
import type { ResourcesStatus } from '../../runtime/resources/status/status.ts'
import type { TextChecks } from './checks/text-checks.ts'
import { editedLayout, isDrawn, type LayoutEdit, layoutOf, textOf, topOf } from './layouts.ts'
import type { Submit } from './marks.ts'
import type { Fault } from './schedule.ts'
import { isRunning, type Machine, violate, type World } from './world.ts'

/** The node has not answered, or the client has died. */
class Abandoned extends Error {}

export function createTexts(
  world: World,
  submit: Submit,
  checks: TextChecks,
): (fault: Fault, at: Machine) => Promise<void> {
  let count = 0

  async function ask<T>(machine: Machine, label: string, body: object): Promise<T> {
    // `submit` would turn to another node, whereas a client stays with its own.
    if (!isRunning(machine, 'node')) throw new Abandoned('the node does not answer')
    const answer = await submit(machine, label, body)
    if (answer instanceof Error) throw new Abandoned(answer.message)
    return answer as T
  }

  async function read(machine: Machine): Promise<Element> {
    const root = readVerbatim((await ask<{ xml: string }>(machine, 'query', { do: 'cib' })).xml, 'CIB').root as Element
    checks.seen(machine, root)
    return root
  }

  async function apply(r: Random, machine: Machine, how: LayoutEdit, dies: boolean): Promise<void> {
    const before = await read(machine)
    const old = layoutOf(before)
    const { layout, concerned } = editedLayout(r, old, how, () => ++count)
    const others = shownObjects(before).filter(one => !isDrawn(keyOf(one)))
    const edit: Edit = root => applied(root, [...others, ...readObjects(textOf(layout))], 'file').root
    const after = edit(before)
    // The operator reads the question, while the other one may act.
    await new Promise<void>(resolve => world.clock.at(world.clock.now() + r.between(0, 500), resolve))
    const staying = new Set(layout.bundles.flatMap(one => one.members))
    const { resources } = await ask<ResourcesStatus>(machine, 'status', { do: 'resources' })
    if (resources.some(one => isDrawn(one.name) && !staying.has(one.name) && one.unmanaged)) return
    const acknowledge = checks.sent(old, layout, concerned)
    const write = async (patch: string, epoch: number): Promise<{ readonly epoch: number } | undefined> => {
      if (!isRunning(machine, 'node')) throw new Abandoned('the node does not answer')
      const answer = submit(machine, `apply (${how})`, { do: 'cib-patch', patch, epoch })
      const result = dies ? new Error('the client dies') : await answer
      if (!(result instanceof Error)) return result as { readonly epoch: number }
      if (!isRefusal(result, 'stale')) throw new Abandoned(result.message)
      return undefined
    }
    const { epoch } = await swapped({ read: () => read(machine), write }, { before, after, edit })
    acknowledge(machine, epoch)
    const now = await read(machine)
    if (Number(now.attributes.epoch) === epoch && edit(now) !== now)
      violate(world, 'appliedOnce', `a second apply would change epoch ${epoch} again`)
  }

  async function hold(r: Random, machine: Machine, how: string): Promise<void> {
    const root = await read(machine)
    const { bundles } = layoutOf(root)
    if (bundles.length === 0) return
    const bundle = r.pick(bundles)
    const send = (body: object): Promise<{ readonly epoch: number }> =>
      ask(machine, `${how} ${JSON.stringify(body)}`, { do: 'resources-edit', ...body })
    if (how === 'release') {
      const ended = checks.releasing()
      try {
        for (const action of ['enable', 'maintenance-off', 'clear']) await send({ action, resource: topOf(bundle) })
      } finally {
        ended()
      }
      return
    }
    const member = bundle.clone || r.chance(0.6) ? undefined : r.pick(bundle.members)
    const node = how === 'ban' ? r.pick(machine.site?.machines ?? []).name : undefined
    const acknowledge = checks.holding(member ? [member] : bundle.members, node)
    const action = how === 'maintenance' ? 'maintenance-on' : how
    const { epoch } = await send({
      action,
      resource: member ?? topOf(bundle),
      node,
      epoch: Number(root.attributes.epoch),
    })
    acknowledge(machine, epoch)
  }

  return async ({ kind, action = '', amount = 0 }, given) => {
    const machine = [given, ...(given.site?.machines ?? [])].find(one => isRunning(one, 'node')) ?? given
    const r = random(amount)
    try {
      await (kind === 'hold' ? hold(r, machine, action) : apply(r, machine, action as LayoutEdit, kind !== 'apply'))
    } catch (error) {
      if (!(error instanceof Abandoned || error instanceof WrongRequest || error instanceof ParseError)) throw error
      world.log('operator', `${kind} ${action} ends: ${error.message}`)
    }
  }
}
