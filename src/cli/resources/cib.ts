import { whyNoPatchset } from '../../formats/cib/patchset-apply.ts'
import { printVerbatim, readVerbatim } from '../../formats/cib/verbatim.ts'
import { type Element, limits, readXml } from '../../formats/cib/xml.ts'
import { bytesOf } from '../../formats/input/files.ts'
import { xmlTextIn } from '../../formats/input/xml-text.ts'
import { Refusal } from '../../runtime/control/control.ts'
import type { ErrorCode } from '../../runtime/protocol/errors.ts'
import type { CibHistory } from '../../runtime/resources/cib/handlers.ts'
import { type Ask, nodeAt } from '../shared/live.ts'
import {
  actionIn,
  type Change,
  type ChangeOptions,
  carryOut,
  changeOptions,
  checkedCib,
  cibChange,
  codes,
  Misuse,
  positionedIn,
  withErrorReport,
} from './change.ts'

interface CibOptions extends ChangeOptions {
  readonly state: string
  /** False with `--no-status`. */
  readonly status: boolean
  readonly satellitesAsNodes?: boolean
  readonly epoch?: number
  readonly replace?: string
  readonly patch?: string
  readonly history?: boolean
  readonly rollback?: number
  readonly ifEpoch?: number
  readonly force?: boolean
  readonly message?: string
}

const editing = [...changeOptions, 'ifEpoch', 'message']
const takes = {
  none: ['noStatus', 'satellitesAsNodes', 'epoch'],
  history: [],
  replace: [...editing, 'force'],
  patch: [...editing, 'force'],
  rollback: [...editing, 'force'],
}

/** Prints the CIB or its history, or changes it. The exit codes are those of `muster resource`. */
export function run(options: CibOptions): Promise<number> {
  return withErrorReport('cib', async () => {
    const { status, ...given } = options
    const action = actionIn({ ...given, ...(!status && { noStatus: true }) }, takes)
    const node = nodeAt(options.state)
    if (action === 'none') return exportCib(node, options)
    if (action === 'history') return showHistory(node, options)
    const change = await changeOf(options)
    return carryOut(node, (await import('./configure/revise.ts')).warningOfParameters(change), options)
  })
}

async function exportCib(node: Ask, { status, satellitesAsNodes, epoch, json }: CibOptions): Promise<number> {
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

async function showHistory(node: Ask, { json }: CibOptions): Promise<number> {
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

async function changeOf({
  replace,
  patch,
  rollback = 0,
  ifEpoch,
  force,
  message: summary,
}: CibOptions): Promise<Change> {
  const advice = 'Export the CIB again and repeat your edit, or use --force'
  const inFile = (file: string) => (line: string, code?: ErrorCode) =>
    code === 'stale' ? `${line}. ${advice}` : positionedIn(file)(line)
  const common = { summary, checkAgents: !force }
  if (patch !== undefined)
    return cibChange({ do: 'cib-patch', patch: patchIn(patch), epoch: ifEpoch, force, ...common }, inFile(patch))
  if (replace === undefined) return cibChange({ do: 'cib-rollback', to: rollback, epoch: ifEpoch, ...common })
  const text = await checkedCib(replace)
  const root = readXml(text, replace).root as Element
  const epoch = ifEpoch ?? (force ? undefined : epochOf(root, replace))
  return cibChange({ do: 'cib-replace', cib: withoutStatus(text, root), epoch, ...common }, inFile(replace), 'checked')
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
    `${file} has no epoch, so it could undo changes of others. Edit an export of muster cib, or use --force`,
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
