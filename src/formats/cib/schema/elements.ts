// The elements of a CIB, in Pacemaker 2 and later. The suite `cib-schema` compares the verdicts with Pacemaker's.

import type { Element } from '../element.ts'
import { isRetiredOption } from '../upgrade.ts'
import { type Shape, type ShapeDefinition, type ShapeOf, shape } from './shape.ts'
import { boolean, id, integer, matching, natural, oneOf, positive, reference, score, singleLine } from './values.ts'

const role = oneOf('Started Stopped Promoted Unpromoted Master Slave')
const action = oneOf('start stop promote demote')
const orderKind = oneOf('Mandatory Optional Serialize')

/** An element that must have an id. */
function identified({ attributes, needs = [], ...rest }: ShapeDefinition): ShapeOf {
  return shape({ ...rest, attributes: { id, ...attributes }, needs: ['id', ...needs] })
}

/** An element that can instead refer to another of its kind. */
function reusable(own: ShapeOf, texts = ''): ShapeOf {
  const referring = shape({ attributes: { 'id-ref': reference }, texts })
  return element => (element.attributes['id-ref'] === undefined ? own : referring)(element)
}

function section(children: Readonly<Record<string, ShapeOf>>): ShapeOf {
  return shape({ children })
}

// Rules

const dateFields = 'years months weeks hours minutes seconds monthdays weekdays weekyears yearsdays moon'
const dateOperation = oneOf('in_range gt lt date_spec')
const dates = (definition: ShapeDefinition): ShapeOf =>
  identified({ ...definition, attributes: { operation: dateOperation } })
const dateExpressions: ReadonlyMap<string | undefined, ShapeOf> = new Map([
  ['gt', dates({ texts: 'start', needs: ['start'] })],
  ['lt', dates({ texts: 'end', needs: ['end'] })],
  [
    'date_spec',
    dates({
      children: { date_spec: identified({ texts: `${dateFields} yeardays` }) },
      needs: ['<date_spec>'],
      single: 'date_spec',
    }),
  ],
])
const dateRange = dates({
  texts: 'start end',
  children: { duration: identified({ texts: `${dateFields} days` }) },
  needs: ['operation', 'start end? | end'],
  single: 'duration',
})

const conditions: Readonly<Record<string, ShapeOf>> = {
  expression: identified({
    attributes: {
      operation: oneOf('eq ne lt gt lte gte defined not_defined'),
      type: oneOf('string integer number version'),
      'value-source': oneOf('literal param meta'),
    },
    texts: 'attribute value',
    needs: ['attribute operation'],
  }),
  date_expression: element => (dateExpressions.get(element.attributes.operation?.trim()) ?? dateRange)(element),
  rsc_expression: identified({ texts: 'class provider type' }),
  op_expression: identified({ texts: 'name interval', needs: ['name'] }),
  rule: element => rule(element),
}

const rule: ShapeOf = reusable(
  identified({
    attributes: { score, 'boolean-op': oneOf('and or') },
    texts: 'role score-attribute',
    children: conditions,
    needs: ['score? | score-attribute'],
    check: ({ children }) =>
      children.some(one => Object.hasOwn(conditions, one.name)) ? undefined : 'has no expression',
  }),
)

// Sets of names and values

/** `isRetired` finds the settings that Pacemaker 2 no longer takes in this kind of set. */
function pairs(isRetired?: (name: string, value: string | undefined) => boolean): ShapeOf {
  const check: Shape['check'] = ({ attributes: { name = '', value } }: Element) =>
    isRetired?.(name, value) ? `sets ${name} in a way that only Pacemaker 1 supported` : undefined
  const nvpair = reusable(identified({ texts: 'name value', needs: ['name'], check: isRetired && check }), 'name')
  return reusable(identified({ attributes: { score }, children: { rule, nvpair }, single: 'rule' }))
}

const set = pairs()
const sets = { 'meta_attributes instance_attributes': set }

const clusterProperties = pairs((name, value) =>
  name === 'cluster-infrastructure'
    ? value === undefined || /^(?:heartbeat|cman|openais|classic openais(?: \(with plugin\))?)$/.test(value)
    : isRetiredOption(name),
)

// Resources

const op = identified({
  attributes: {
    role,
    'enabled record-pending': boolean,
    'on-fail': oneOf('ignore block demote stop restart standby fence restart-container'),
    name: singleLine,
  },
  texts: 'interval timeout description start-delay interval-origin',
  children: { instance_attributes: set, meta_attributes: pairs(name => name === 'requires') },
  needs: ['name interval', 'start-delay? | interval-origin'],
})

function agent(needs: string, more: ShapeDefinition['attributes'] = {}): ShapeOf {
  return identified({
    attributes: {
      class: oneOf('ocf systemd lsb service stonith upstart nagios heartbeat'),
      'provider type': singleLine,
      ...more,
    },
    texts: 'description',
    children: {
      'instance_attributes utilization': set,
      meta_attributes: pairs(name => /^isolation(?:-host|-instance|-wrapper)?$/.test(name)),
      operations: shape({ attributes: { id, 'id-ref': reference }, children: { op } }),
    },
    needs: [needs],
    single: 'operations',
    check: ({ attributes }) => {
      if (attributes.class === undefined) return undefined
      if (attributes.class.trim() === 'ocf') return attributes.provider === undefined ? 'has no provider' : undefined
      return attributes.provider === undefined ? undefined : 'has a provider, which only the class ocf takes'
    },
  })
}

const primitive = agent('class type provider? | template', { template: reference })
const group = identified({ texts: 'description', children: { ...sets, primitive }, needs: ['<primitive>'] })
const clone = identified({
  texts: 'description',
  children: { ...sets, primitive, group },
  needs: ['<primitive> | <group>'],
  single: 'primitive group',
})

const bundle = identified({
  texts: 'description',
  children: {
    ...sets,
    primitive,
    'docker podman rkt': shape({
      attributes: { 'replicas replicas-per-host promoted-max masters': integer },
      texts: 'image run-command network options',
      needs: ['image', 'promoted-max? | masters'],
    }),
    network: shape({
      attributes: { 'control-port host-netmask': integer, 'add-host': boolean },
      texts: 'ip-range-start host-interface',
      children: {
        'port-mapping': identified({
          attributes: { 'port internal-port': integer, range: matching('a range such as 80-90', /^[\d-]+$/) },
          needs: ['port internal-port? | range'],
        }),
      },
    }),
    storage: section({
      'storage-mapping': identified({
        texts: 'source-dir source-dir-root target-dir options',
        needs: ['source-dir | source-dir-root', 'target-dir'],
      }),
    }),
  },
  needs: ['<docker> | <podman> | <rkt>'],
  single: 'docker podman rkt network storage primitive',
})

// Constraints

const member = shape({ attributes: { id: reference }, needs: ['id'] })
const lifetime = shape({ children: { rule }, needs: ['<rule>'] })
const resource_set = reusable(
  identified({
    attributes: {
      role,
      action,
      score,
      kind: orderKind,
      'sequential require-all': boolean,
      ordering: oneOf('group listed'),
    },
    children: { resource_ref: member },
    needs: ['<resource_ref>', 'score? | kind'],
  }),
)

const constraints = section({
  rsc_location: identified({
    attributes: { rsc: reference, role, score, 'resource-discovery': oneOf('always never exclusive') },
    texts: 'rsc-pattern node',
    children: { resource_set, rule, lifetime },
    needs: ['rsc role? | rsc-pattern role? | <resource_set>', 'node score | <rule>'],
    single: 'lifetime',
    order: 'resource_set rule lifetime',
  }),
  rsc_colocation: identified({
    attributes: { 'rsc with-rsc': reference, 'rsc-role with-rsc-role': role, score },
    texts: 'node-attribute influence',
    children: { resource_set, lifetime },
    needs: ['rsc with-rsc rsc-role? with-rsc-role? node-attribute? | <resource_set>'],
    single: 'lifetime',
    order: 'lifetime resource_set',
  }),
  rsc_order: identified({
    attributes: {
      'first then': reference,
      'first-action then-action': action,
      'symmetrical require-all': boolean,
      kind: orderKind,
      score,
    },
    children: { resource_set, lifetime },
    needs: ['first then first-action? then-action? | <resource_set>', 'kind? | score'],
    single: 'lifetime',
    order: 'lifetime resource_set',
  }),
  rsc_ticket: identified({
    attributes: {
      rsc: reference,
      'rsc-role': role,
      ticket: singleLine,
      'loss-policy': oneOf('stop demote fence freeze'),
    },
    children: { resource_set },
    needs: ['ticket', 'rsc rsc-role? | <resource_set>'],
  }),
})

// The other sections

const nodes = section({
  node: shape({
    attributes: { 'id uname': singleLine, type: oneOf('member remote ping'), score },
    texts: 'description',
    children: { 'instance_attributes utilization': set },
    needs: ['id uname'],
  }),
})

const fencingTopology = section({
  'fencing-level': identified({
    attributes: {
      index: positive,
      devices: matching('ids of devices, with commas and no spaces between them', /^(?!,|.*,,|.*,$)[\w.,-]+$/),
    },
    texts: 'target target-pattern target-attribute target-value',
    needs: ['index devices', 'target | target-pattern | target-attribute target-value'],
  }),
})

const acls = section({
  acl_target: shape({ texts: 'id name', children: { role: member }, needs: ['id'] }),
  acl_group: identified({ texts: 'name', children: { role: member } }),
  acl_role: identified({
    texts: 'description',
    children: {
      acl_permission: identified({
        attributes: { kind: oneOf('read write deny'), reference },
        texts: 'xpath object-type attribute description',
        needs: ['kind', 'xpath | reference | object-type attribute?'],
      }),
    },
  }),
})

const tags = section({
  tag: identified({ children: { obj_ref: shape({ texts: 'id', needs: ['id'] }) }, needs: ['<obj_ref>'] }),
})

const alerts = section({
  alert: identified({
    texts: 'path description',
    children: {
      ...sets,
      recipient: identified({ texts: 'value description', children: sets, needs: ['value'] }),
      select: shape({
        children: {
          'select_nodes select_fencing select_resources': shape({}),
          select_attributes: section({ attribute: identified({ texts: 'name', needs: ['name'] }) }),
        },
        single: 'select_nodes select_fencing select_resources select_attributes',
      }),
    },
    needs: ['path'],
    single: 'select',
  }),
})

const sections = {
  crm_config: section({ cluster_property_set: clusterProperties }),
  nodes,
  resources: section({ primitive, template: agent('class type'), group, 'clone master': clone, bundle }),
  constraints,
  'rsc_defaults op_defaults': section({ meta_attributes: set }),
  'fencing-topology': fencingTopology,
  acls,
  tags,
  alerts,
}

/** Unlike Pacemaker, Muster needs neither the version attributes nor the empty sections. */
export const cibShape: ShapeOf = shape({
  attributes: {
    'validate-with': matching(
      'the name of a schema, such as pacemaker-3.9',
      /^(?:none|transitional-0\.6|pacemaker-(?:next|0\.[67]|1\.[0-3]|[23]\.(?:\d|10)|4\.\d))$/,
    ),
    'admin_epoch epoch num_updates remote-tls-port remote-clear-port': natural,
    'have-quorum no-quorum-panic': boolean,
  },
  texts: 'crm_feature_set dc-uuid execution-date cib-last-written update-origin update-client update-user',
  children: {
    configuration: shape({ children: sections, single: Object.keys(sections).join(' ') }),
    status: shape({ opaque: true }),
  },
  needs: ['<configuration>'],
  single: 'configuration status',
  order: 'configuration status',
})
