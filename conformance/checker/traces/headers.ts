import { type AnyMachine, Breach, type Context } from '../../../src/core/machine.ts'
import type { Node } from '../../../src/core/stack.ts'
import type { Header } from '../../../src/trace/format.ts'
import { decodeSnapshot } from '../../../src/trace/snapshot.ts'
import { decode, show } from '../../../src/trace/values.ts'
import type { Opened } from './incarnation.ts'
import type { Release } from './linked-release.ts'

/** The release that has all machines of a header, if any has. */
export function releaseOf({ machines }: Header, release: Release): Release | undefined {
  return [release, ...(release.others ?? [])].find(one =>
    machines.every(({ name, hash }) => !('missing' in one.machineOf(name, hash))),
  )
}

/** Builds and configures the stack that a header describes. */
export function nodeOf(
  header: Header,
  release: Release,
): Omit<Opened, 'header'> | { readonly reasons: readonly string[]; readonly path?: readonly (string | number)[] } {
  const machines: AnyMachine[] = []
  for (const { name, hash } of header.machines) {
    const machine = release.machineOf(name, hash)
    if ('missing' in machine) return { reasons: [machine.missing] }
    machines.push(machine)
  }
  const contexts: Context<unknown>[] = []
  for (const machine of machines) {
    const given: Record<string, unknown> = {}
    for (const [field, json] of Object.entries(header.config[machine.name] ?? {})) {
      const path = ['config', machine.name, field]
      const shape = machine.config.find(one => one.name === field)?.shape
      if (!shape) return { path, reasons: [`${machine.name} has no configuration ${show(field)}`] }
      const value = decode(shape, json)
      if ('misfit' in value) {
        const { expected, found } = value.misfit
        return {
          path: [...path, ...value.misfit.path],
          reasons: [`${path.join('.')}: expected ${expected}, found ${found}`],
        }
      }
      given[field] = value.value
    }
    const missing = machine.config.find(field => !field.optional && given[field.name] === undefined)
    if (missing) return { path: ['config'], reasons: [`${machine.name} is not given ${missing.name}`] }
    try {
      const result = machine.configure(header.node, given)
      if ('refused' in result) return { path: ['config', machine.name], reasons: result.refused }
      contexts.push({ self: header.node, config: result.config })
    } catch (error) {
      if (!(error instanceof Breach)) throw error
      return { path: ['config', machine.name], reasons: [error.message] }
    }
  }
  const node: Node = { stack: { name: header.stack, machines }, self: header.node, contexts }
  if (!header.resumes) return { node }
  const snapshot = decodeSnapshot(node.stack, header.resumes.state)
  return 'why' in snapshot ? { path: snapshot.path, reasons: [snapshot.why] } : { node, snapshot }
}
