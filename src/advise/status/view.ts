import { namesIn, statusLine } from '../../formats/cib/text/status-lines.ts'
import { type FailedAction, failedAction, fencingTrouble } from './failures.ts'
import type { Line } from './trouble.ts'

/** The output of one run of crm_mon. */
export interface View {
  readonly lines: Line[]
  coordinator?: { readonly at: Line; readonly name: string; readonly quorate: boolean }
  /** The nodes, each with its state in lower case. */
  readonly nodes: Map<string, { readonly at: Line; readonly state: string }>
  readonly instances: Instance[]
  readonly failures: FailedAction[]
  /** The resources that the migration summary shows at their migration threshold. */
  readonly bans: { readonly at: Line; readonly resource: string; readonly node: string; readonly count: string }[]
  readonly attributes: { readonly at: Line; readonly node: string; readonly name: string; readonly value: string }[]
}

export interface Instance {
  readonly at: Line
  readonly resource: string
  readonly nodes: readonly string[]
  /** Role and remarks, such as `FAILED (blocked)`. */
  readonly words: string
  /** Such as `stonith:fence_scsi`, where the line has it. */
  readonly agent?: string
  /** The clone or bundle that it is listed in. */
  readonly set: Container | undefined
}

export interface Container {
  readonly at: Line
  readonly name: string
  readonly member: string | undefined
  readonly promotable: boolean
  readonly indent: number
}

export const isAiling = ({ words }: Instance): boolean =>
  /FAILED|blocked/.test(words) && !words.includes('failure ignored')
export const isStopped = ({ words }: Instance): boolean => /(?:^|\) )Stopped/.test(words)
export const isIntended = ({ words }: Instance): boolean => /disabled|target-role|unmanaged|maintenance/.test(words)

/** Splits the lines into views, since a text may hold the status of several nodes in turn. */
export function viewsOf(lines: readonly (Line & { readonly indent: number })[]): readonly View[] {
  const views: View[] = []
  let view: View | undefined
  let node: string | undefined
  let set: Container | undefined
  for (const at of lines) {
    const { text, indent } = at
    const dc = statusLine.dc(text)
    if (!view || (dc && view.coordinator) || view.lines[0]?.file !== at.file) {
      view = { lines: [], nodes: new Map(), instances: [], failures: [], bans: [], attributes: [] }
      views.push(view)
      node = undefined
    }
    view.lines.push(at)
    if (dc) view.coordinator = { at, name: dc.name, quorate: !dc.inquorate }
    const host = statusLine.nodeState(text)
    const { nodes = '', state = '' } = host ?? statusLine.nodeList(text) ?? {}
    for (const one of namesIn(nodes)) view.nodes.set(one, { at, state: state.toLowerCase() })
    // A heading of all resources ends the section of a node.
    if (/resources:$/i.test(text) && text !== 'Resources:') node = undefined
    node = host ? namesIn(host.nodes)[0] : (statusLine.nodeHeading(text)?.node ?? node)
    const listed = statusLine.instances(text)
    if (set && indent <= set.indent && !listed) set = undefined
    const opened = statusLine.clone(text) ?? statusLine.bundle(text)
    if (opened?.id)
      set = {
        at,
        name: opened.id,
        member: opened.member || undefined,
        indent,
        promotable: /^Master|promotable/.test(text),
      }
    if (listed && set) {
      const words = listed.role + listed.remark
      view.instances.push({ at, resource: set.member ?? set.name, nodes: namesIn(listed.nodes), words, set })
    }
    const primitive = statusLine.primitive(text)
    if (primitive?.agent) {
      const { id: resource, agent, state: words } = primitive
      const named = namesIn(words)
      view.instances.push({ at, resource, agent, nodes: named.length === 0 && node ? [node] : named, words, set })
    }
    const failure = failedAction(at)
    if (failure) view.failures.push(failure)
    const { id = '', threshold, count } = statusLine.failCount(text) ?? {}
    if (count && node && Number(threshold) > 0 && !(Number(count) < Number(threshold)))
      view.bans.push({ at, resource: id.replace(/:\d+$/, ''), node, count })
    const attribute = statusLine.attribute(text)
    if (attribute?.value && node)
      view.attributes.push({ at, node, name: attribute.name, value: attribute.value.replace(/ .*/, '') })
  }
  return views.filter(
    one =>
      one.coordinator ||
      one.nodes.size + one.instances.length + one.failures.length > 0 ||
      one.lines.some(at => fencingTrouble(at, new Set())),
  )
}
