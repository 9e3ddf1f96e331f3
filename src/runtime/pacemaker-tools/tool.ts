import type { FailCountEntry } from '../../../gen/policy/cib.ts'
import { readMs } from '../../formats/cib/data-types.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import type { Author } from '../../policy/edits/authorship.ts'
import type { Json } from '../../trace/values.ts'
import type { Request } from '../protocol/request.ts'
import { versionText } from '../protocol/tool-requests.ts'
import type { TransientAttribute } from '../resources/attributes.ts'
import type { ByHand } from '../resources/by-hand.ts'
import { accessDenied } from '../resources/cib/access.ts'
import type { EditRequest } from '../resources/cib/editor.ts'
import type { FencingEvent } from '../resources/fencing/fence-history.ts'
import { exit, ToolError } from './exit.ts'
import { type Parsed, parseOptions, spellings } from './options.ts'
import { type Formatted, wantsXml, xmlResult } from './xml-result.ts'

/** `reads`: the call is to be repeated with the text of this file as its `input`; `-` is standard input. */
export type Output = {
  readonly code: number
  readonly stdout: string
  readonly stderr: string
  readonly reads?: string
  /** The call is to be repeated after this many milliseconds. */
  readonly again?: number
}

/** The object that a tool works on: the cluster, or the file that `CIB_file` names. */
export interface Target {
  /** Seconds since 1970. */
  readonly now: number
  /** The CIB, possibly without its status section. */
  readonly configuration: () => Element
  readonly withStatus: () => Element
  /** The CIB with its XML comments. */
  readonly verbatim: (wanted: { readonly status: boolean }) => Element
  /** The fencing history, oldest first. It is empty for a file. */
  readonly fencings: () => readonly FencingEvent[]
  /** Explains a plan that fails. It is absent for a file. */
  readonly failedPlan?: () => readonly string[]
  /** The `ownProperties` of the cluster. It is absent for a file. */
  readonly ownProperties?: () => Readonly<Record<string, string>>
  /** Throws for a file. */
  readonly cluster: () => LiveCluster
}

/** Each change resolves once this node has applied it, or rejects with a `ToolError`. */
export interface LiveCluster {
  readonly self: ClusterNode
  readonly nodes: readonly ClusterNode[]
  readonly quorate: boolean
  /** Whether no transition is running or due. */
  readonly settled: () => boolean
  /** Resolves when every member has answered a multicast of this node. A dead node stays a member for a while. */
  readonly roundTrip: () => Promise<void>
  /** The last ring that this node shared with another, and the last before that node was fenced, unless it has returned. */
  readonly lastRingsOf: (id: number) => { readonly lastShared: number | null; readonly lastFenced: number | null }
  readonly attributes: () => readonly TransientAttribute[]
  readonly setTransient: (change: TransientChange) => Promise<void>
  readonly setFailCount: (node: string, entry: Omit<FailCountEntry, 'last' | 'reason' | 'canonical'>) => Promise<void>
  /** Who has called the tool. */
  readonly author: Author
  readonly setPermanent: (change: PermanentChange) => Promise<void>
  /** The output contains the warnings about the change. */
  readonly edit: (request: EditRequest) => Promise<Output>
  readonly byHand: ByHand
  /** Rejects with the exit code for a timeout if `work` takes longer than `ms`. */
  readonly within: <T>(ms: number | undefined, work: Promise<T>) => Promise<T>
  /** Sends a request to the handlers of the control socket. */
  readonly ask: (request: { readonly do: Request['do']; readonly [field: string]: unknown }) => Promise<Json>
}

export interface ClusterNode {
  readonly id: number
  readonly name: string
  readonly member: boolean
}

export interface TransientChange {
  readonly node: string
  readonly name: string
  readonly value: string | null | undefined
  readonly private: boolean | undefined
  readonly dampen: number | undefined
}

interface PermanentChange {
  readonly section: 'nodes' | 'crm_config' | 'rsc_defaults' | 'op_defaults'
  readonly node: string | undefined
  readonly set: string | undefined
  readonly id: string | undefined
  readonly name: string
  readonly value: string | null
}

export interface Invocation {
  readonly tool: string
  readonly args: readonly string[]
  /** The caller's `OCF_RESOURCE_INSTANCE`. */
  readonly instance?: string | undefined
  /** The caller's `CIB_user`. */
  readonly user?: string | undefined
  readonly input?: string | undefined
}

export type Tool = (invocation: Invocation, target: Target) => Promise<Output>

type Result = string | Output | (Formatted & { readonly code?: number })

const common = { help: '--help --help-all -?', version: '-$ --version', verbose: '-V --verbose' }

/** `run` returns its standard output, or throws a `ToolError`. */
export function defineTool<Key extends string>(
  options: Readonly<Record<Key, string>>,
  run: (call: Parsed<Key | 'verbose'> & Invocation, target: Target) => Result | Promise<Result>,
  usageCode: number = exit.usage,
): Tool {
  return async (invocation, target) => {
    const { tool, args } = invocation
    let isXml = false
    try {
      const parsed = parseOptions<Key | keyof typeof common>(args, { ...options, ...common })
      const operand = parsed.operands.find(one => one !== '')
      if (operand !== undefined) throw new ToolError(exit.usage, `Unexpected argument ${operand}`)
      if ('version' in parsed.flags) return success(`${versionText}\n`)
      if ('help' in parsed.flags) return success(helpOf(tool, Object.values(options)))
      isXml = wantsXml(parsed.flags['outputAs' as Key])
      const denied = accessDenied(invocation.user, target.configuration)
      if (denied !== undefined) throw new ToolError(exit.noPermission, denied)
      const result = await run({ ...invocation, ...(parsed as Parsed<Key | 'verbose'>) }, target)
      if (typeof result !== 'string' && 'stdout' in result) return result
      const { text, xml, code = exit.ok } = typeof result === 'string' ? { text: result, xml: [] } : result
      return { code, stdout: isXml ? xmlResult([tool, ...args], xml, code, code ? 'Error' : 'OK') : text, stderr: '' }
    } catch (error) {
      if (!(error instanceof ToolError)) throw error
      const { code, message } = error
      if (isXml) return { code, stdout: xmlResult([tool, ...args], [], code, message), stderr: '' }
      return { code: code === exit.usage ? usageCode : code, stdout: '', stderr: `${tool}: ${message}\n` }
    }
  }
}

function success(stdout: string): Output {
  return { code: exit.ok, stdout, stderr: '' }
}

function helpOf(tool: string, options: readonly string[]): string {
  const suffixes: Readonly<Record<string, string>> = { '=': ' VALUE', '?': ' [VALUE]' }
  const lines = options.map(one => `  ${spellings(one).join(', ')}${suffixes[one.slice(-1)] ?? ''}\n`)
  return `Usage: ${tool} [OPTION...]\nMuster supports these options of ${tool}(8):\n${lines.join('')}`
}

/** Returns the last of these mutually exclusive options on the command line. */
export function lastOf<Key extends string, Some extends Key>(
  { given }: Parsed<Key>,
  ...keys: readonly Some[]
): Some | undefined {
  return given.findLast(([key]) => keys.includes(key as Some))?.[0] as Some | undefined
}

/** Ignores case, as Pacemaker does: some agents convert node names to lower case. */
export function findNode(root: Element, name: string): Element | undefined {
  const nodes = childrenOf(within(root, 'configuration', 'nodes'), 'node')
  return nodes.find(one => one.attributes.uname?.toLowerCase() === name.toLowerCase())
}

/** Rejects increments such as `value++`. Pacemaker evaluates them, so storing them literally would be wrong. */
export function literal(value: string): string {
  if (/^value\+[+=]/.test(value)) throw new ToolError(exit.unimplemented, 'value++ and value+=N are not supported')
  return value
}

/** In milliseconds. A bare number is in seconds. */
export function timeoutOf(text: string | undefined): number | undefined {
  const ms = text === undefined ? 0 : readMs(text)
  if (ms === null) throw new ToolError(exit.usage, '--timeout needs a duration, such as 60s')
  return ms || undefined
}
