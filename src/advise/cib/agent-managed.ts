import type { Element } from '../../formats/cib/xml.ts'
import { settingsIn } from './configured.ts'
import type { Subject } from './subject.ts'

/** A constraint that a resource agent wrote, or controls through a node attribute. No remedy changes it. */
interface AgentManaged {
  readonly explanation: string
  readonly advice: string
  /** Absent where the agent writes the constraint itself. */
  readonly attribute?: string
}

/** Well-known node attributes: the pattern of the name, the agent that sets it, and the source of its value. */
const attributes: readonly (readonly [RegExp, string, string])[] = [
  [/^runs_ers_/, 'SAPInstance', 'where the enqueue replica runs'],
  [/^hana_\w+_/, 'the SAP HANA agents', 'the state of system replication'],
  [/-(?:data-status|xlog-loc|master-baseline|receiver-status)$|^pgsql.*-status$/, 'pgsql', 'the state of replication'],
  [/^(?:readable|writable)$/, 'the database agent', 'the state of replication'],
  [/^master-/, 'the resource agent', 'how current the data on the node is'],
  [/^pingd$/, 'the ping agent', 'which hosts the node reaches'],
  [/^(?:ethmonitor|ifspeed)/, 'the link monitor', 'the state of the interface'],
  [/^#health/, 'a health agent', 'the health of the node'],
]

export function agentManaged(id: string, subject: Subject): AgentManaged | undefined {
  if (/^drbd-fence-by-/.test(id))
    return {
      explanation: `DRBD set ${id} when replication broke: the data on the other nodes may be outdated.`,
      advice: `restore replication (see drbdadm status); DRBD lifts ${id} after the resync. Removing it by hand can promote stale data`,
    }
  const element = subject.document.byId(id)
  for (const attribute of element?.name === 'rsc_location' ? attributesIn(element) : []) {
    const [, agent, source] = attributes.find(([name]) => name.test(attribute)) ?? setterOf(attribute, subject) ?? []
    if (agent !== undefined)
      return {
        attribute,
        explanation: `${id} follows the node attribute ${attribute}, set by ${agent} from ${source}.`,
        advice: `keep ${id}; crm_mon -A shows ${attribute}, and the agent's log says why it has that value`,
      }
  }
  return undefined
}

/** Whether the CIB has a value of this attribute for any node. */
export function isRecorded(attribute: string, { document }: Subject): boolean {
  const has = (one: Element): boolean =>
    one.name === 'nvpair' ? one.attributes.name === attribute : one.name !== 'lrm' && one.children.some(has)
  return has(document.root)
}

function attributesIn({ attributes: own, children }: Element): readonly string[] {
  return [own.attribute ?? [], own['score-attribute'] ?? [], ...children.map(attributesIn)].flat()
}

/** Some agents take the name of their attribute as a parameter, or derive it from the resource. */
function setterOf(attribute: string, { document, resources }: Subject): readonly [null, string, string] | undefined {
  const setter = [...resources.values()].find(({ id, element }) => {
    const { type = '' } = element.attributes
    if (type === 'pgsql') return attribute === `${id}-status`
    if (!/^(?:pingd?|ethmonitor|ifspeed|attribute|mysql|mariadb)$/.test(type)) return false
    const parameters = settingsIn(document, element, 'instance_attributes')
    return attribute === ((parameters.get('name') ?? parameters.get('reader_attribute'))?.value ?? `opa-${id}`)
  })
  return setter && [null, setter.id, 'what its monitor finds']
}
