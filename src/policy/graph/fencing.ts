import type { Action, SchedulerState } from '../../../gen/policy/state.ts'
import { digestOf } from '../../formats/cib/digest.ts'
import type { Decision } from '../decide.ts'
import { allPrimitives, hostAt, resourceAt } from '../lookup.ts'
import { longName } from '../names.ts'
import { parametersIn } from '../parameters.ts'
import type { Values } from './configuration.ts'

/** `reboot`, `off`, or `on` for unfencing. */
export function fenceAction(work: SchedulerState, { key }: Action): string {
  return key.moment || work.options.fenceAction
}

/** The meta-attributes of a fencing action. */
export function fencingMeta(decision: Decision, action: Action): Values {
  const { work } = decision
  return {
    stonith_action: fenceAction(work, action),
    priority_fencing_delay: action.delay > 0 ? String(action.delay) : undefined,
    ...(work.options.unfencing && action.host !== null && deviceDigests(decision, action.host)),
  }
}

/** The digests of the unfencing devices. A node stores them after unfencing, so that a later change of a device is detected. */
function deviceDigests({ work, input }: Decision, host: number): Values {
  const find = parametersIn(input.document, input.resources, hostAt(work, host).attributes)
  const devices = allPrimitives(work)
    .map(id => resourceAt(work, id))
    .filter(one => one.device && (one.needsUnfencing || one.meta.get('provides')?.text === 'unfencing'))
    .reverse()
  const without = (secrets: readonly string[]) =>
    devices
      .map(one => {
        const parameters = [...(find(one.name)?.parameters ?? [])].filter(([name]) => !secrets.includes(name))
        return `${longName(one)}:${work.cib.resources.at(one.entry)?.type}:${digestOf(new Map(parameters))},`
      })
      .join('')
  return { digests_all: without([]), digests_secure: without(['user', 'passwd', 'password']) }
}
