// The checks that a command makes before it sends a change. The node then makes its own (`runtime/resources/cib/guards.ts`).

import { schemaErrors } from '../../../formats/cib/schema/validate.ts'
import type { Element } from '../../../formats/cib/xml.ts'
import { deletedResources, emptiedSections, lostTicketConstraints } from '../../../policy/edits/losses.ts'
import { devicesIn } from '../../../policy/edits/structure.ts'
import { Refusal } from '../../../runtime/control/control.ts'
import type { Ask } from '../../shared/live.ts'
import { agrees } from '../../shared/questions.ts'
import type { ChangeOptions } from '../change.ts'
import { Agents } from './agents.ts'
import { handovers, unstoppable } from './deleting.ts'
import { type Mistake, newMistakes } from './mistakes.ts'

export interface GuardOptions extends ChangeOptions {
  readonly force?: boolean
  /** False with `--no-stop`. */
  readonly stop?: boolean
  readonly allowDelete?: boolean
}

export interface Draft {
  readonly node: Ask
  readonly before: Element
  readonly after: Element
  /** The file to which the positions of new elements refer. */
  readonly file?: string | undefined
  /** The node has computed `after`, and has validated it. */
  readonly isValid?: true
}

interface Guard {
  /** Finds only what the change adds, so that a stored mistake blocks nothing. */
  readonly find: (draft: Draft, options: GuardOptions) => readonly string[] | Promise<readonly string[]>
  /** When its findings are only warnings. */
  readonly yields?: 'always' | 'to --force'
}

const noDeviceLeft = 'this leaves no fence device. Without sbd or stonith-enabled=false, nothing will start or stop'

const guards: readonly Guard[] = [
  { find: ({ before, after, file, isValid }) => (isValid ? [] : mistakeLines(schemaErrors(after, before), file)) },
  {
    find: async ({ node, before, after, file }) =>
      mistakeLines(await newMistakes(before, after, new Agents(node)), file),
    yields: 'to --force',
  },
  { find: ({ node, before, after }, { force }) => (force ? [] : handovers(node, before, after)) },
  {
    find: ({ node, before, after }, { stop }) =>
      stop === false ? [] : unstoppable(node, deletedResources(before, after)),
  },
  {
    find: ({ before, after }) => (devicesIn(before).length > 0 && devicesIn(after).length === 0 ? [noDeviceLeft] : []),
    yields: 'always',
  },
]

/** Throws the first refusal. Returns the warnings, which it has printed. */
export async function passGuards(draft: Draft, options: GuardOptions): Promise<string[]> {
  const warnings: string[] = []
  for (const { find, yields } of guards) {
    const found = await find(draft, options)
    if (found.length > 0 && yields !== 'always' && !(yields && options.force))
      throw new Refusal([...found, ...(yields ? ['To accept this all the same, use --force'] : [])].join('\n'))
    warnings.push(...found)
  }
  for (const line of warnings) process.stderr.write(`warning: ${line}\n`)
  return warnings
}

export function mistakeLines(mistakes: readonly Mistake[], file?: string): string[] {
  return mistakes.map(({ at, message }) =>
    file && at.line > 0 ? `${file}:${at.line}:${at.column}: ${message}` : message,
  )
}

/**
 * What needs the operator's consent. Each loss completes the sentence "this would …". A command that `isNamed` says what it deletes, but
 * even then a resource without its ticket starts at every site.
 */
export function lossesOf({ before, after }: Pick<Draft, 'before' | 'after'>, isNamed = false): string[] {
  if (after === before) return []
  const deleted = isNamed ? [] : deletedResources(before, after)
  const emptied = isNamed ? [] : emptiedSections(before, after, deleted).map(one => `all ${one}`)
  const unbound = lostTicketConstraints(before, after)
  return [
    deleted.length > 0 ? `delete ${deleted.join(', ')}` : [],
    emptied.length > 0 ? `remove ${emptied.join(', ')}` : [],
    unbound.map(([resource, ticket]) => `let ${resource} run without the ticket ${ticket}`),
  ].flat()
}

/** Throws unless the operator agrees. Consent that cannot be asked for is not given. */
export async function obtainConsent(losses: readonly string[], { allowDelete }: GuardOptions): Promise<void> {
  const all = losses.join(', and ')
  if (losses.length === 0 || allowDelete || (await agrees(`This would ${all}. Continue?`))) return
  throw new Refusal(`this would ${all}. Nothing was changed; to agree, use --allow-delete`)
}

export function warnOfLosses(losses: readonly string[]): void {
  for (const loss of losses) process.stderr.write(`warning: this would ${loss}\n`)
}
