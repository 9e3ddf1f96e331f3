import { isRefusal } from '../../runtime/control/control.ts'
import { attributesOf } from '../../runtime/resources/attributes.ts'
import { decrypted } from '../../trace/encrypted.ts'
import type { Json } from '../../trace/values.ts'
import { clusterAt } from './daemon-state.ts'
import type { Fault } from './schedule.ts'
import { isRunning, type Machine, type Process, violate, type World } from './world.ts'

/** Commands that each leave a unique name in the cluster, so that their fate can be checked. */
export interface Marks {
  /** Sets a transient attribute of the node `subject` through this machine. */
  readonly setAttribute: (fault: Fault, machine: Machine) => void
  /** Adds a cluster property, provided that the CIB has not changed since it was read. */
  readonly editConditionally: (machine: Machine) => Promise<void>
  /** To be called when the cluster is idle. */
  readonly check: () => void
}

/** Resolves with the answer, or with the error. */
export type Submit = (machine: Machine, label: string, body: object) => Promise<Json | Error>

export function createMarks(world: World, submit: Submit): Marks {
  /** For each attribute, the target's daemon at the time of the request. */
  const owners = new Map<string, { readonly target: Machine; readonly process: Process | undefined }>()
  /** The epochs on which a conditional edit was accepted. */
  const spent = new Set<string>()
  let count = 0
  // An epoch may be lost with a state folder, and is then free again. `neverMissed` checks whether that loss was avoidable.
  world.observers.push({ stateLost: (_, unit) => unit === 'node' && spent.clear() })

  function setAttribute({ subject, amount }: Fault, machine: Machine): void {
    const target = machine.site?.machines.find(one => one.name === subject)
    if (!target || !isRunning(machine, 'node')) return
    const name = `mark-${++count}`
    owners.set(name, { target, process: target.processes.get('node') })
    const body = { do: 'attribute-set', node: target.name, name, value: '1', ...(amount && { dampen: 1000 * amount }) }
    void submit(machine, `attribute ${name} of ${target.name}`, body)
  }

  async function editConditionally(machine: Machine): Promise<void> {
    if (!isRunning(machine, 'node')) return
    const name = `mark-${++count}-set`
    const { epoch } = (await submit(machine, 'query', { do: 'cib' })) as { readonly epoch?: number }
    const read = clusterAt(machine)?.source
    if (epoch === undefined) return
    const body = { do: 'resources-edit', action: 'property', values: { [name]: '1' }, epoch }
    const answer = await submit(machine, `${name} at epoch ${epoch}`, body)
    const source = clusterAt(machine)?.source
    if (answer instanceof Error) {
      if (isRefusal(answer, 'stale') && source && decrypted(source).includes(name))
        violate(world, 'staleHadNoEffect', `${name} was refused as stale, and is in the CIB of ${machine.name}`)
      return
    }
    const base = `${epoch} ${read}`
    if (spent.has(base) && world.faults.size === 0)
      violate(world, 'oneWinner', `${name} was accepted at epoch ${epoch}, as was another edit`)
    spent.add(base)
  }

  function check(): void {
    for (const machine of owners.size > 0 ? world.machines : []) {
      const host = isRunning(machine, 'node') ? machine.processes.get('node')?.host : undefined
      for (const { name } of host ? attributesOf(host.node, host.state()) : []) {
        const { target, process } = owners.get(name) ?? {}
        if (target && isRunning(target, 'node') && target.processes.get('node') !== process)
          violate(world, 'attributesEnd', `${machine.name} has ${name}, which was set before ${target.name} restarted`)
      }
    }
  }

  return { setAttribute, editConditionally, check }
}
