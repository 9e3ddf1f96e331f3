import type { AnyMachine, Input, Named, Watch } from '../../core/machine.ts'
import { bodyOf } from '../../core/work.ts'
import type { Spec } from './daemons.ts'

/**
 * A number that stands for a branch of a spec, together with the previous branch of its step, or with the step's input, or with the
 * machine's previous input. It is derived from the branch's text, so that it stays the same when other lines change.
 */
export type Feature = number

/** The ring's machines are left out. They take most steps, and their own models and simulations cover them. */
const watchedFolders = /spec\/(cluster|ticket|satellite)\//

/** Returns the same machines, which now add the features of each step to `reached`. */
export function covering(spec: Spec, reached: Set<Feature>): Spec {
  const machines = new Map<string, AnyMachine>()
  return name => {
    if (!machines.has(name)) machines.set(name, watched(spec(name), reached))
    return machines.get(name) as AnyMachine
  }
}

function watched(machine: AnyMachine, reached: Set<Feature>): AnyMachine {
  const { sites, quick } = machine
  if (!quick || !watchedFolders.test(sites[0]?.file ?? '')) return machine
  const ids = sites.map(({ text, reason }) => hashOf(`${machine.name} ${text} ${reason}`))
  /** The last input that changed the state, for each running machine. */
  const lastInputs = new WeakMap<object, number>()
  let [input, before, previous] = [0, 0, 0]
  const watch: Watch = (site, held) => {
    const branch = (ids[site] as number) + Number(held === true)
    reached.add(combined(previous, branch)).add(combined(input, branch))
    if (previous === input) reached.add(combined(before + 1, combined(input, branch)))
    previous = branch
  }
  const step: typeof quick = (context, state, given, _, left) => {
    input = previous = hashOf(nameOf(given))
    before = lastInputs.get(context) ?? 0
    const result = quick(context, state, given, watch, left)
    if (result.state !== state) lastInputs.set(context, input)
    return result
  }
  return { ...machine, quick: step }
}

/** A multicast message counts by its content, and an operation by its action. */
function nameOf(input: Input): string {
  const body = bodyOf(input) as Named & { readonly word?: typeof body; readonly job?: { readonly task: string } }
  const { kind, job } = body.word ?? body
  return job?.task ?? kind
}

const hashes = new Map<string, number>()

/** FNV-1a, cut to the 30 bits that V8 stores without allocating. */
function hashOf(text: string): number {
  let hash = hashes.get(text)
  if (hash === undefined) {
    hash = [...text].reduce((sum, one) => Math.imul(sum ^ one.charCodeAt(0), 0x0100_0193), 0x811c_9dc5) >>> 2
    hashes.set(text, hash)
  }
  return hash
}

const combined = (one: number, other: number): Feature => (Math.imul(one, 0x9e37_79b1) + other) & 0x3fff_ffff
