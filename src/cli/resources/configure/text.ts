// The commands `muster cib show`, `diff`, `apply` and `edit`.

import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { differenceOf } from '../../../formats/cib/crm/difference.ts'
import { printObjects, type Secrets } from '../../../formats/cib/crm/print.ts'
import { readObjects } from '../../../formats/cib/crm/read.ts'
import { maxCharacters } from '../../../formats/cib/crm/statements.ts'
import { schemaErrors } from '../../../formats/cib/schema/validate.ts'
import { ParseError } from '../../../formats/cib/text/words.ts'
import type { Element } from '../../../formats/cib/xml.ts'
import { bytesOf } from '../../../formats/input/files.ts'
import { xmlTextIn } from '../../../formats/input/xml-text.ts'
import { applied } from '../../../policy/edits/apply.ts'
import type { Origin } from '../../../policy/edits/holds.ts'
import { shownObjects } from '../../../policy/edits/running-state.ts'
import type { Edit } from '../../../policy/edits/tree.ts'
import { Refusal } from '../../../runtime/control/control.ts'
import type { ResourcesStatus } from '../../../runtime/resources/status/status.ts'
import type { Ask } from '../../shared/live.ts'
import { agrees } from '../../shared/questions.ts'
import { listedSatellites } from '../added-satellites.ts'
import { codes, Misuse, revisedText } from '../change.ts'
import { Agents } from './agents.ts'
import { mistakeLines } from './guards.ts'
import { type ReviseOptions, revise, revisedBetween, storedCib } from './revise.ts'

export interface TextOptions extends ReviseOptions {
  readonly showSecrets?: boolean
  readonly epoch?: number
}

const secretsOf = ({ showSecrets }: TextOptions): Secrets => (showSecrets ? 'shown' : 'masked')
const nameOf = (file: string): string => (file === '-' ? 'standard input' : file)

export async function show(node: Ask, options: TextOptions): Promise<number> {
  const root = await storedCib(node, options.epoch)
  const text = printObjects(shownObjects(root), secretsOf(options))
  process.stdout.write(options.json ? `${JSON.stringify({ text, epoch: Number(root.attributes.epoch) })}\n` : text)
  return codes.done
}

/** As diff(1), it exits with 1 if there is a difference. */
export async function diff(node: Ask, options: TextOptions, file: string): Promise<number> {
  const edit = await applying(node, file, 'file', options)
  const before = await storedCib(node)
  const after = edit(before)
  const invalid = mistakeLines(schemaErrors(after, before), nameOf(file))
  if (invalid.length > 0) throw new Misuse(invalid.join('\n'))
  const revised = {
    ...revisedBetween(before, after),
    ...(options.showSecrets && { difference: differenceOf(before, after, 'shown') }),
  }
  if (!(await node<ResourcesStatus>({ do: 'resources' })).quorate)
    process.stderr.write(
      "warning: this partition has no quorum, so its configuration may be older than the cluster's\n",
    )
  process.stdout.write(options.json ? `${JSON.stringify(revised)}\n` : revisedText(revised, 'planned'))
  return Number(revised.changed)
}

export async function apply(node: Ask, options: TextOptions, file: string): Promise<number> {
  const revision = {
    summary: `apply ${path.basename(nameOf(file))}`,
    edit: await applying(node, file, 'file', options),
    file: nameOf(file),
  }
  return revise(node, { ...revision, needsConsent: true }, options)
}

/** The edited file is kept unless it has been applied. */
export async function edit(node: Ask, options: TextOptions): Promise<number> {
  const opened = await storedCib(node)
  const file = path.join(mkdtempSync(path.join(tmpdir(), 'muster-edit-')), 'cib.crm')
  writeFileSync(file, printObjects(shownObjects(opened), secretsOf(options)), { mode: 0o600 })
  let isKept = true
  try {
    const code = await editUntilAccepted(node, opened, file, options)
    isKept = options.dryRun === true
    return code
  } finally {
    if (isKept) process.stderr.write(`Your text is kept in ${file}\n`)
    else rmSync(path.dirname(file), { recursive: true })
  }
}

async function editUntilAccepted(node: Ask, opened: Element, file: string, options: TextOptions): Promise<number> {
  const editor = process.env.VISUAL || process.env.EDITOR || 'vi'
  if (spawnSync('sh', ['-c', `${editor} "$1"`, 'sh', file], { stdio: 'inherit' }).status !== 0)
    throw new Refusal(`the editor (${editor}) has failed, so nothing was changed`)
  try {
    const revision = { summary: 'edit', edit: await applying(node, file, 'edit', options), base: opened, file }
    return await revise(node, { ...revision, needsConsent: true }, options)
  } catch (error) {
    const isCorrectable = error instanceof Refusal || error instanceof Misuse
    if (!isCorrectable || !(await agrees(`${error.message}\nEdit it again?`))) throw error
    return editUntilAccepted(node, opened, file, options)
  }
}

async function applying(node: Ask, file: string, origin: Origin, { allowDelete }: TextOptions): Promise<Edit> {
  const satellites = { listed: await listedSatellites(node).catch(() => undefined), mayDelete: allowDelete }
  const agents = await new Agents(node).names().catch(() => undefined)
  const objects = positioned(file, () => readObjects(textIn(file), agents))
  // A failed command in a pipe leaves an empty text.
  if (objects.length === 0) throw new Misuse(`${nameOf(file)} defines nothing`)
  let isFirst = true
  return before => {
    const { root, notes } = positioned(file, () => applied(before, objects, origin, satellites))
    if (isFirst) for (const note of notes) process.stderr.write(`note: ${note}\n`)
    isFirst = false
    return root
  }
}

function textIn(file: string): string {
  try {
    return xmlTextIn(bytesOf(file, 2 * maxCharacters), 'exact')
  } catch (error) {
    throw new Misuse(`${nameOf(file)} cannot be read: ${(error as Error).message.replace(/, or begin it with.*/, '')}`)
  }
}

function positioned<T>(file: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw error instanceof ParseError
      ? new Misuse(`${nameOf(file)}:${error.at.line}:${error.at.column}: ${error.message}`)
      : error
  }
}
