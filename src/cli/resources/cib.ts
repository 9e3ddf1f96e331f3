import { whyNoPatchset } from '../../formats/cib/patchset-apply.ts'
import { printVerbatim, readVerbatim } from '../../formats/cib/verbatim.ts'
import { type Element, limits, readXml } from '../../formats/cib/xml.ts'
import { bytesOf } from '../../formats/input/files.ts'
import { xmlTextIn } from '../../formats/input/xml-text.ts'
import { isRefusal, Refusal } from '../../runtime/control/control.ts'
import type { ErrorCode } from '../../runtime/protocol/errors.ts'
import type { CibHistory } from '../../runtime/resources/cib/handlers.ts'
import type { Ask, NodeRequest } from '../shared/live.ts'
import { type CibChange, checkedCib, cibChange, codes, Misuse, positionedIn } from './change.ts'
import type { GuardOptions } from './configure/guards.ts'

// The commands that print the CIB or its history as they are stored, or change it as XML. The exit codes are those of `muster resource`.

interface ExportOptions {
  /** False with `--no-status`. */
  readonly status: boolean
  readonly satellitesAsNodes?: boolean
  readonly epoch?: number
  readonly json?: boolean
}

interface EditOptions extends GuardOptions {
  readonly ifEpoch?: number
  readonly message?: string
}

export async function exportCib(node: Ask, { status, satellitesAsNodes, epoch, json }: ExportOptions): Promise<number> {
  const answer = await node<{ readonly xml: string }>({ do: 'cib', epoch, status: status && epoch === undefined })
  const xml = satellitesAsNodes ? withSatellitesAsNodes(answer.xml) : answer.xml
  process.stdout.write(json ? `${JSON.stringify({ ...answer, xml })}\n` : xml)
  return codes.done
}

/** Pacemaker takes a remote node without a connection resource for a lost one. */
function withSatellitesAsNodes(xml: string): string {
  const asMember = (one: Element): Element =>
    one.name === 'node' && one.attributes.type === 'remote'
      ? { ...one, attributes: { ...one.attributes, type: 'member' } }
      : { ...one, children: one.children.map(asMember) }
  return printVerbatim(asMember(readVerbatim(xml, 'the CIB').root as Element))
}

export async function showHistory(node: Ask, { json }: { readonly json?: boolean }): Promise<number> {
  const history = await node<CibHistory>({ do: 'cib-history' })
  process.stdout.write(json ? `${JSON.stringify(history, null, 2)}\n` : historyText(history))
  return codes.done
}

function historyText({ oldest, changes }: CibHistory): string {
  const width = Math.max('Node'.length, ...changes.map(one => one.node.length))
  const row = (epoch: string | number, at: string, node: string, summary: string): string =>
    `${String(epoch).padStart(5)}  ${at.padEnd(20)}  ${node.padEnd(width)}  ${summary}\n`
  return [
    row('Epoch', 'Time', 'Node', 'Change'),
    ...changes.map(one =>
      row(one.epoch, new Date(one.at * 1000).toISOString().replace('.000', ''), one.node, one.summary),
    ),
    row(oldest, '', '', oldest === 0 ? '(the first CIB)' : '(the oldest that is stored)'),
  ].join('')
}

export async function replace(node: Ask, options: EditOptions, file: string): Promise<number> {
  const text = await checkedCib(file)
  const root = readXml(text, file).root as Element
  const epoch = options.ifEpoch ?? (options.force ? undefined : epochOf(root, file))
  const request = { do: 'cib-replace', cib: withoutStatus(text, root), ...editOf(options), epoch } as const
  const ask = options.ifEpoch === undefined ? besideAgents(node) : node
  return edit(ask, cibChange(request, inFile(file), 'checked'), forced(options))
}

/** Repeats a stale replacement, and lets the node keep what agents have written since the export. */
function besideAgents(node: Ask): Ask {
  return <Answer>(request: NodeRequest, timeoutMs?: number) =>
    node<Answer>(request, timeoutMs).catch((error: unknown) => {
      if (request.do !== 'cib-replace' || !isRefusal(error, 'stale')) throw error
      return node<Answer>({ ...request, besideAgents: true }, timeoutMs)
    })
}

export function patch(node: Ask, options: EditOptions, file: string): Promise<number> {
  const request = { do: 'cib-patch', patch: patchIn(file), force: options.force, ...editOf(options) } as const
  return edit(node, cibChange(request, inFile(file)), forced(options))
}

export function rollback(node: Ask, options: EditOptions, to: number): Promise<number> {
  return edit(node, cibChange({ do: 'cib-rollback', to, ...editOf(options) }), options)
}

/** The fields that the requests of all three changes have. */
interface Edit {
  readonly epoch: number | undefined
  readonly summary: string | undefined
  readonly checkAgents: boolean
}

function editOf({ ifEpoch, message, force }: EditOptions): Edit {
  return { epoch: ifEpoch, summary: message, checkAgents: !force }
}

/** XML that is forced on the cluster is taken as it is. */
function forced(options: EditOptions): EditOptions {
  return options.force ? { ...options, allowDelete: true } : options
}

/** `--force` is also for a ring without a CIB, which has no status to show whether a deleted resource can stop. */
async function edit(node: Ask, change: CibChange, given: EditOptions): Promise<number> {
  const options = given.force ? { ...given, stop: false } : given
  return (await import('./configure/revise.ts')).reviseOnNode(node, change, options, true)
}

function inFile(file: string): (line: string, code?: ErrorCode) => string {
  const advice = 'Export the CIB again and repeat your edit, or use --force'
  return (line, code) => (code === 'stale' ? `${line}. ${advice}` : positionedIn(file)(line))
}

function patchIn(file: string): string {
  const text = textOf(file)
  const { root, diagnostics } = readXml(text, file)
  const wrong = ({ line, column }: { line: number; column: number }, what: string): string =>
    `${file === '-' ? 'standard input' : file}:${line}:${column}: ${what}`
  if (!root) throw new Misuse(diagnostics.map(one => wrong(one.span, one.message)).join('\n'))
  const mistake = whyNoPatchset(root)
  if (mistake !== undefined) throw new Misuse(wrong(root, mistake))
  return text
}

function textOf(file: string): string {
  try {
    return xmlTextIn(bytesOf(file, limits.characters), 'exact')
  } catch (error) {
    throw new Misuse(`${file} cannot be read: ${(error as Error).message}`)
  }
}

function epochOf({ attributes: { epoch = '' } }: Element, file: string): number {
  if (/^\d{1,12}$/.test(epoch)) return Number(epoch)
  throw new Refusal(
    `${file} has no epoch, so it could undo changes of others. Edit the output of muster cib export, or use --force`,
  )
}

/** Removes the status, which the node ignores and which is most of an export. The remaining text keeps its positions. */
function withoutStatus(text: string, { children }: Element): string {
  const last = children.at(-1)
  if (last?.name !== 'status') return text
  const lines = text.split('\n').slice(0, last.line)
  const rest = lines.pop() ?? ''
  return rest.startsWith('<status', last.column - 1)
    ? [...lines, `${rest.slice(0, last.column - 1)}</cib>\n`].join('\n')
    : text
}
