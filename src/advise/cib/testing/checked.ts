import { readCib } from '../../../formats/cib/read-cib.ts'
import { readCibOrText } from '../../../formats/cib/read-cib-or-text.ts'
import { type CibCheck, type CibOptions, checkCib } from '../check.ts'

type Values = Readonly<Record<string, string>>

export interface Parts extends Partial<CibOptions> {
  readonly nodes?: readonly string[]
  readonly options?: Values
  readonly defaults?: Values
  readonly devices?: string
  readonly resources?: string
  readonly constraints?: string
  readonly levels?: string
  readonly status?: string
}

const pairs = (set: string, id: string, values: Values) =>
  `<${set} id="${id}">${Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('')}</${set}>`

const meta = (of: string, values: Values) => pairs('meta_attributes', `${of}-meta`, values)
export const dummy = (id: string, values: Values = {}, type = 'Dummy') =>
  `<primitive id="${id}" class="ocf" provider="pacemaker" type="${type}">${meta(id, values)}<operations><op id="${id}-monitor" name="monitor" interval="10s"/></operations></primitive>`
export const clone = (id: string, values: Values = {}) =>
  `<clone id="${id}s">${meta(`${id}s`, values)}${dummy(id)}</clone>`
export const device = (id: string, values: Values = {}, type = 'fence_ipmilan') =>
  `<primitive id="${id}" class="stonith" type="${type}">${pairs('instance_attributes', `${id}-told`, values)}</primitive>`
export const location = (id: string, rsc: string, node: string, score = '-INFINITY') =>
  `<rsc_location id="${id}" rsc="${rsc}" node="${node}" score="${score}"/>`
export const colocation = (id: string, rsc: string, other: string, score = 'INFINITY') =>
  `<rsc_colocation id="${id}" rsc="${rsc}" with-rsc="${other}" score="${score}"/>`
export const order = (id: string, first: string, next: string) =>
  `<rsc_order id="${id}" first="${first}" then="${next}"/>`

/** A correct two-node CIB with one resource, overridden by `parts`. Resources are on line 4, constraints on line 5. */
export function cibOf(parts: Parts): string {
  const { nodes = ['a', 'b'], devices = device('power', { pcmk_delay_max: '5s' }), resources = dummy('web') } = parts
  return `<cib have-quorum="1"><configuration>
<crm_config>${pairs('cluster_property_set', 'options', parts.options ?? {})}</crm_config>
<nodes>${nodes.map(id => `<node id="${id}" uname="${id}"/>`).join('')}</nodes>
<resources>${devices}${resources}</resources>
<constraints>${parts.constraints ?? ''}</constraints>
<fencing-topology>${parts.levels ?? ''}</fencing-topology>
<rsc_defaults>${meta('all', { 'resource-stickiness': '1', ...parts.defaults })}</rsc_defaults>
</configuration><status>${parts.status ?? ''}</status></cib>`
}

export function checked(parts: Parts): Promise<CibCheck> {
  const { root, diagnostics } = readCib(cibOf(parts), 'cib.xml')
  if (!root) throw new Error('this is no CIB')
  return checkCib('cib.xml', root, diagnostics, { faults: 1, now: 1_700_000_000, ...parts })
}

/** Two nodes and a fence device in crm syntax, then these lines. */
export function checkedText(lines: string, options: Partial<CibOptions> = {}): Promise<CibCheck> {
  const text = `node 1: a\nnode 2: b\nprimitive power stonith:fence_ipmilan params pcmk_delay_max=5\n${lines}`
  const { root, diagnostics, ...read } = readCibOrText(text, 'cib.crm')
  if (!root) throw new Error('this is no CIB')
  return checkCib('cib.crm', root, diagnostics, { faults: 1, now: 1_700_000_000, ...read, ...options })
}

/** One line per finding: severity, property, meaning, schedule, and the remedy if it was checked. */
export async function found(parts: Parts): Promise<string> {
  const { findings } = await checked(parts)
  return findings
    .map(
      one =>
        `${one.severity} ${one.property}: ${one.meaning} [${one.schedule.join('; ')}]${one.remedyChecked ? ` ${one.remedy}` : ''}`,
    )
    .join('\n')
}
