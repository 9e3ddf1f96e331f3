import { optionsOf } from '../../../gen/policy/unpack/options.ts'
import { readBoolean } from '../../formats/cib/data-types.ts'
import { type ConfiguredResource, isPromotable, outermost, settingsIn } from './configured.ts'
import { type CibFinding, finding } from './finding.ts'
import type { Subject } from './subject.ts'

/** The settings that an agent inspects before it starts a resource. */
interface Settings {
  readonly hasFencing: boolean
  readonly parameter: (name: string) => string | undefined
  /** The clone around the resource, if the input shows its options. */
  readonly clone: ConfiguredResource | undefined
  /** A meta attribute of the resource, of a parent or of the defaults, by its present or its former name. */
  readonly meta: (...names: readonly string[]) => string | undefined
}

interface Refusal {
  /** Completes "its agent refuses". */
  readonly what: string
  readonly remedy: string
}

const isOn = (value: string | undefined): boolean => readBoolean(value ?? '') === true

/** The refusals that the CIB alone decides, by the agent's type. */
const refusals: Readonly<Record<string, (settings: Settings) => readonly (Refusal | false)[]>> = {
  controld: ({ hasFencing, parameter }) => [
    !hasFencing &&
      !isOn(parameter('allow_stonith_disabled')) && {
        what: 'a cluster without fencing',
        remedy: 'configure a power or storage fence device, with stonith-enabled=true',
      },
  ],
  drbd: settings => [
    !isOn(settings.parameter('ignore_missing_notifications')) && withoutNotify(settings),
    tooManyPromoted(settings, 2),
  ],
  pgsqlms: settings => [withoutNotify(settings), tooManyPromoted(settings, 1)],
  Filesystem: ({ clone, parameter }) => [
    clone !== undefined &&
      /^(?:ext[34]|xfs|jfs|reiserfs)$/.test(parameter('fstype') ?? '') &&
      !isOn(parameter('force_clones')) && {
        what: `to mount ${parameter('fstype')} in a clone`,
        remedy: 'make it a plain resource, or use a cluster file system',
      },
  ],
}

function withoutNotify({ clone, meta }: Settings): Refusal | false {
  if (!clone || !isPromotable(clone) || isOn(meta('notify'))) return false
  return { what: 'a clone without notifications', remedy: `set notify=true for ${clone.id}` }
}

function tooManyPromoted({ clone, meta }: Settings, most: number): Refusal | false {
  const given = Number(meta('promoted-max', 'master-max'))
  if (!clone || !(given > most)) return false
  return { what: `${given} promoted instances`, remedy: `lower promoted-max of ${clone.id} to at most ${most}` }
}

/** Finds the resources whose agents refuse this CIB on every node. `unshown` has the resources whose options were assumed. */
export function agentRefusals(subject: Subject, unshown: ReadonlySet<string>): readonly CibFinding[] {
  return [...subject.resources.values()].flatMap(one => {
    const { type = '', class: standard } = one.element.attributes
    if (standard !== 'ocf' || !Object.hasOwn(refusals, type) || unshown.has(one.id)) return []
    return (refusals[type]?.(settingsOf(one, subject, unshown)) ?? []).flatMap(refusal => {
      if (!refusal) return []
      const meaning = `${one.id} cannot start, although the search assumes so: its agent ${type} refuses ${refusal.what}.`
      return { ...finding('error', 'allRun', [one.element.line], meaning, refusal.remedy), names: [one.id] }
    })
  })
}

function settingsOf(one: ConfiguredResource, subject: Subject, unshown: ReadonlySet<string>): Settings {
  const parameters = settingsIn(subject.document, one.element, 'instance_attributes')
  const top = outermost(one)
  const inherited = (holder: ConfiguredResource | undefined, name: string): string | undefined =>
    holder ? (holder.meta.get(name)?.value ?? inherited(holder.parent, name)) : subject.defaults.get(name)?.value
  return {
    hasFencing: optionsOf(subject.input.cib).fencing,
    parameter: name => parameters.get(name)?.value,
    clone: /^(?:clone|master)$/.test(top.element.name) && !unshown.has(top.id) ? top : undefined,
    meta: (...names) => names.map(name => inherited(one, name)).find(value => value !== undefined),
  }
}
