// Written by `npm run gen` from spec/policy/models/cibs.mu. Do not edit.

import { alter, append, before, concat, emptyMap, pairs, put, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedMap, maker, mapOf } from '../../../src/core/value.ts'
import type {
  Cib,
  ColocationConstraint,
  ColocationSide,
  Constraint,
  Location,
  NodeEntry,
  Operation,
  Order,
  ResourceEntry,
  ResourceVariant,
  SetOrder,
  Ticket,
} from '../../policy/cib.ts'
import { type Fact, type Setting, numeral, settingValue, word } from '../../policy/models/facts.ts'
import { nodeEntries, valueSet } from '../../policy/models/status.ts'
import { taskMonitor, taskStart } from '../../policy/ocf.ts'
import { unknown_ } from '../../policy/state.ts'
import type { NameValueSet, Rule, Value } from '../../policy/values.ts'

/** Builds the scheduler's input from a list of facts, as the CIB reader does from XML. */

const file = 'spec/policy/models/cibs.mu'
const { int, itemAt, nested, range, replaceAt } = partialOps(file)

const Yes$ = maker<Setting>('kind')
const Cib$ = maker<Cib>(
  'now',
  'quorate',
  'panics',
  'coordinator',
  'settings',
  'resourceDefaults',
  'operationDefaults',
  'nodes',
  'resources',
  'constraints',
  'tickets',
)
const ResourceEntry$ = maker<ResourceEntry>(
  'name',
  'sort',
  'parent',
  'members',
  'class',
  'provider',
  'type',
  'meta',
  'operations',
)
const Inside$ = maker<Fact>('kind', 'name', 'container')
const Number$ = maker<Setting>('kind', '_1')
const Word$ = maker<Setting>('kind', '_1')
const No$ = maker<Setting>('kind')
const Operation$ = maker<Operation>('name', 'interval', 'role', 'values', 'blocks')
const NameValueSet$ = maker<NameValueSet>('rule', 'values')
const RscLocation$ = maker<Constraint>('kind', '_1')
const Attribute$ = maker<Rule>('kind', 'name', 'test', 'than', 'as')
const WithAs$ = maker<Fact>('kind', 'dependent', 'dependentRole', 'primary', 'primaryRole', 'score', 'attribute')
const ColocationSide$ = maker<ColocationSide>('resource', 'role')
const ColocationConstraint$ = maker<ColocationConstraint>(
  'name',
  'dependent',
  'primary',
  'score',
  'attribute',
  'influence',
)
const RscColocation$ = maker<Constraint>('kind', '_1')
const RscOrder$ = maker<Constraint>('kind', '_1')
const SetOrder$ = maker<SetOrder>('order', 'firstSet', 'nextSet', 'neighbours')
const RscSetOrder$ = maker<Constraint>('kind', '_1')
const Ticket$ = maker<Ticket>('ticket', 'resource', 'role', 'loss')
const RscTicket$ = maker<Constraint>('kind', '_1')
const Unowned$ = maker<Constraint>('kind', '_1')
const Location$ = maker<Location>('name', 'resource', 'role', 'rule', 'score', 'attribute', 'discovery')
const Order$ = maker<Order>('name', 'first', 'firstTask', 'next', 'nextTask', 'strength', 'symmetrical', 'requireAll')

export function cibOf(facts: List<Fact>): Cib {
  let cib: Cib = Cib$({
    now: 1000,
    quorate: true,
    panics: true,
    coordinator: 0,
    settings: List.of<NameValueSet>(valueSet('have-watchdog', Yes$({ kind: 'Yes' }))),
    resourceDefaults: List.of<NameValueSet>(),
    operationDefaults: List.of<NameValueSet>(),
    nodes: List.of<NodeEntry>(),
    resources: List.of<ResourceEntry>(),
    constraints: List.of<Constraint>(),
    tickets: emptyMap<string, boolean>(),
  })
  for (const fact of facts.items) {
    cib = declare(cib, fact)
  }
  for (const fact2 of facts.items) {
    cib = setOption(cib, fact2)
    cib = alter(cib, { constraints: concat(cib.constraints, constraintsOf(cib, fact2)) })
  }
  return alter(cib, { nodes: nodeEntries(cib.resources, facts) })
}

export function entryOf(cib: Cib, name2: string): number {
  return size(before(new List<string>(cib.resources.items.map(r => r.name)), name2))
}

export function declare(cib: Cib, fact: Fact): Cib {
  let cib2: Cib = cib
  if (fact.kind === 'Primitives') {
    const { names } = fact
    for (const name2 of names.items) {
      cib2 = addEntry(cib2, name2, 'Primitive', '')
    }
  } else if (fact.kind === 'FenceDevice') {
    const { name: name3 } = fact
    cib2 = addEntry(cib2, name3, 'Primitive', '')
    const key = entryOf(cib2, name3)
    cib2 = alter(cib2, {
      resources: replaceAt(
        cib2.resources,
        key,
        alter(itemAt(cib2.resources, key, '40:7'), { class: 'stonith' }),
        '40:7',
      ),
    })
  } else if (fact.kind === 'GroupOf') {
    const { name: name4, members } = fact
    cib2 = addCollective(cib2, name4, 'Group', '', members)
  } else if (fact.kind === 'CloneOf') {
    const { name: name5, member } = fact
    cib2 = addCollective(cib2, name5, 'Clone', '', List.of<string>(member))
  } else if (fact.kind === 'PromotableOf') {
    const { name: name6, member: member2 } = fact
    cib2 = addCollective(cib2, name6, 'Clone', '', List.of<string>(member2))
    cib2 = addMeta(cib2, name6, mapOf<string, Setting>([['promotable', Yes$({ kind: 'Yes' })]]))
  } else if (fact.kind === 'ClonedGroup') {
    const { name: name7, group, members: members2 } = fact
    cib2 = addEntry(cib2, name7, 'Clone', '')
    cib2 = addCollective(cib2, group, 'Group', name7, members2)
  } else if (fact.kind === 'RemoteNode') {
    const { name: name8 } = fact
    cib2 = addConnection(cib2, name8, '')
  } else if (fact.kind === 'GuestNode') {
    const { name: name9, container } = fact
    cib2 = addGuest(cib2, name9, container, '')
  } else if (fact.kind === 'BundleOf') {
    const { replicas, addresses, promotable, members: members3 } = fact
    cib2 = addBundle(cib2, replicas, addresses, promotable, members3)
  } else {
    // it declares no resource
  }
  return cib2
}

export function addEntry(cib: Cib, name2: string, variant: ResourceVariant, parent: string): Cib {
  let cib2: Cib = cib
  const p = entryOf(cib2, parent)
  if (parent !== '') {
    cib2 = alter(cib2, {
      resources: replaceAt(
        cib2.resources,
        p,
        alter(itemAt(cib2.resources, p, '62:5'), {
          members: append(itemAt(cib2.resources, p, '62:40').members, size(cib2.resources)),
        }),
        '62:5',
      ),
    })
  }
  cib2 = alter(cib2, {
    resources: append(
      cib2.resources,
      ResourceEntry$({
        name: name2,
        sort: variant,
        parent: parent === '' ? null : p,
        members: List.of<number>(),
        class: 'ocf',
        provider: 'pacemaker',
        type: 'Dummy',
        meta: List.of<NameValueSet>(),
        operations: List.of<Operation>(),
      }),
    ),
  })
  return cib2
}

export function addCollective(
  cib: Cib,
  name2: string,
  variant: ResourceVariant,
  parent: string,
  members: List<string>,
): Cib {
  let cib2: Cib = cib
  cib2 = addEntry(cib2, name2, variant, parent)
  for (const member of members.items) {
    cib2 = addEntry(cib2, member, 'Primitive', name2)
  }
  return cib2
}

export function addConnection(cib: Cib, name2: string, parent: string): Cib {
  let cib2: Cib = cib
  cib2 = addEntry(cib2, name2, 'Primitive', parent)
  const key = entryOf(cib2, name2)
  cib2 = alter(cib2, {
    resources: replaceAt(cib2.resources, key, alter(itemAt(cib2.resources, key, '87:3'), { type: 'remote' }), '87:3'),
  })
  cib2 = addOperation(cib2, name2, taskMonitor, 30, unknown_, '')
  return cib2
}

export function addGuest(cib: Cib, name2: string, container: string, parent: string): Cib {
  let cib2: Cib = cib
  cib2 = addEntry(cib2, container, 'Primitive', parent)
  cib2 = addConnection(cib2, name2, parent)
  cib2 = setOption(cib2, Inside$({ kind: 'Inside', name: name2, container }))
  return cib2
}

export function addBundle(
  cib: Cib,
  replicas: number,
  addresses: boolean,
  promotable: boolean,
  members: List<string>,
): Cib {
  let cib2: Cib = cib
  cib2 = addEntry(cib2, 'x', 'Bundle', '')
  for (const i of range(0, int(replicas - 1, '99:18'), '99:12').items) {
    const container = itemAt(List.of<string>('x-podman-0', 'x-podman-1'), i, '100:21')
    const connection = itemAt(List.of<string>('x-0', 'x-1'), i, '101:22')
    const address = itemAt(List.of<string>('x-ip-192.0.2.1', 'x-ip-192.0.2.2'), i, '102:19')
    if (size(members) === 0) {
      cib2 = addEntry(cib2, container, 'Primitive', 'x')
    } else {
      cib2 = addGuest(cib2, connection, container, 'x')
      cib2 = addMeta(cib2, connection, mapOf<string, Setting>([['#replica', Number$({ kind: 'Number', _1: i })]]))
    }
    cib2 = addMeta(
      cib2,
      container,
      mapOf<string, Setting>(
        [['#replica', Number$({ kind: 'Number', _1: i })], ['#part', Word$({ kind: 'Word', _1: 'container' })]],
      ),
    )
    cib2 = addOperation(cib2, container, taskMonitor, 60, unknown_, '')
    if (addresses) {
      cib2 = addEntry(cib2, address, 'Primitive', 'x')
      cib2 = addMeta(
        cib2,
        address,
        mapOf<string, Setting>(
          [['#replica', Number$({ kind: 'Number', _1: i })], ['#part', Word$({ kind: 'Word', _1: 'address' })]],
        ),
      )
      cib2 = addOperation(cib2, address, taskMonitor, 60, unknown_, '')
    }
  }
  if (size(members) === 0) {
    return cib2
  }
  const clone: string = promotable ? 'x-master' : 'x-clone'
  cib2 = addCollective(cib2, clone, 'Clone', 'x', members)
  cib2 = addMeta(
    cib2,
    clone,
    mapOf<string, Setting>(
      [
        ['ordered', Yes$({ kind: 'Yes' })],
        ['clone-max', Number$({ kind: 'Number', _1: replicas })],
        ['promotable', promotable ? Yes$({ kind: 'Yes' }) : No$({ kind: 'No' })],
      ],
    ),
  )
  return cib2
}

export function addMeta(cib: Cib, name2: string, options: SortedMap<string, Setting>): Cib {
  let cib2: Cib = cib
  const e = entryOf(cib2, name2)
  cib2 = alter(cib2, {
    resources: replaceAt(
      cib2.resources,
      e,
      alter(itemAt(cib2.resources, e, '125:3'), {
        meta: concat(
          new List<NameValueSet>(pairs(options).map(([option, value]) => valueSet(option, value))),
          itemAt(cib2.resources, e, '125:85').meta,
        ),
      }),
      '125:3',
    ),
  })
  return cib2
}

export function addOperation(
  cib: Cib,
  name2: string,
  task: string,
  interval: number,
  role: number,
  onFail: string,
): Cib {
  let cib2: Cib = cib
  const e = entryOf(cib2, name2)
  const options = mapOf<string, Value>(
    List.of<string>(onFail).items.filter(given2 => given2 !== '').map(given2 => ['on-fail', word(given2)] as const),
  )
  const operation = Operation$({
    name: task,
    interval: int(1000 * interval, '131:51'),
    role,
    values: options,
    blocks: List.of<NameValueSet>(),
  })
  cib2 = alter(cib2, {
    resources: replaceAt(
      cib2.resources,
      e,
      alter(itemAt(cib2.resources, e, '132:3'), {
        operations: append(itemAt(cib2.resources, e, '132:41').operations, operation),
      }),
      '132:3',
    ),
  })
  return cib2
}

export function setOption(cib: Cib, fact: Fact): Cib {
  let cib2: Cib = cib
  if (fact.kind === 'WithoutQuorum') {
    cib2 = alter(cib2, { quorate: false })
  } else if (fact.kind === 'Property') {
    const { name: name2, value } = fact
    cib2 = alter(cib2, { settings: concat(List.of<NameValueSet>(valueSet(name2, value)), cib2.settings) })
  } else if (fact.kind === 'TicketGranted') {
    const { standby } = fact
    cib2 = alter(cib2, { tickets: put(cib2.tickets, 'site', standby) })
  } else if (fact.kind === 'Inside') {
    const { name: name3, container } = fact
    cib2 = addMeta(
      cib2,
      name3,
      mapOf<string, Setting>([['#container', Number$({ kind: 'Number', _1: entryOf(cib2, container) })]]),
    )
  } else if (fact.kind === 'Meta') {
    const { name: name4, option, value: value2 } = fact
    cib2 = addMeta(cib2, name4, mapOf<string, Setting>([[option, value2]]))
  } else if (fact.kind === 'DefaultIf') {
    const { rule, option: option2, value: value3 } = fact
    const defaults = List.of<NameValueSet>(
      NameValueSet$({ rule, values: mapOf<string, Value>([[option2, settingValue(value3)]]) }),
    )
    if (option2 === 'on-fail') {
      cib2 = alter(cib2, { operationDefaults: concat(cib2.operationDefaults, defaults) })
    } else {
      cib2 = alter(cib2, { resourceDefaults: concat(cib2.resourceDefaults, defaults) })
    }
  } else if (fact.kind === 'Monitored') {
    const { name: name5, interval, role } = fact
    cib2 = addOperation(cib2, name5, taskMonitor, interval, role, '')
  } else if (fact.kind === 'OnFail') {
    const { name: name6, task, interval: interval2, role: role2, policy } = fact
    cib2 = addOperation(cib2, name6, task, interval2, role2, policy)
  } else {
    // it sets no option
  }
  return cib2
}

export function constraintsOf(cib: Cib, fact: Fact): List<Constraint> {
  return nested(
    () => {
      if (fact.kind === 'Prefers') {
        const { name: name2, node, score } = fact
        return List.of<Constraint>(RscLocation$({ kind: 'Places', _1: locationOf(cib, name2, onNode(node), score) }))
      }
      if (fact.kind === 'PrefersAs') {
        const { name: name3, role, node: node2, score: score2 } = fact
        return List.of<Constraint>(
          RscLocation$({ kind: 'Places', _1: alter(locationOf(cib, name3, onNode(node2), score2), { role }) }),
        )
      }
      if (fact.kind === 'PrefersIf') {
        const { name: name4, rule, score: score3 } = fact
        return List.of<Constraint>(RscLocation$({ kind: 'Places', _1: locationOf(cib, name4, rule, score3) }))
      }
      if (fact.kind === 'PrefersBy') {
        const { name: name5, attribute: key } = fact
        return List.of<Constraint>(
          RscLocation$({
            kind: 'Places',
            _1: alter(locationOf(
              cib,
              name5,
              Attribute$({ kind: 'Attribute', name: key, test: 'Defined', than: numeral(0), as: 'Text' }),
              0,
            ), { attribute: key }),
          }),
        )
      }
      if (fact.kind === 'Discovers') {
        const { name: name6, node: node3, discovery: mode } = fact
        return List.of<Constraint>(
          RscLocation$({ kind: 'Places', _1: alter(locationOf(cib, name6, onNode(node3), 0), { discovery: mode }) }),
        )
      }
      if (fact.kind === 'With') {
        const { dependent, primary, score: score4 } = fact
        return constraintsOf(
          cib,
          WithAs$({
            kind: 'WithAs',
            dependent,
            dependentRole: 0,
            primary,
            primaryRole: 0,
            score: score4,
            attribute: '#uname',
          }),
        )
      }
      if (fact.kind === 'WithAs') {
        const { dependent: dependent2, dependentRole, primary: primary2, primaryRole, score: score5, attribute } = fact
        return List.of<Constraint>(
          RscColocation$({
            kind: 'Together',
            _1: ColocationConstraint$({
              name: 'colocation',
              dependent: ColocationSide$({ resource: entryOf(cib, dependent2), role: dependentRole }),
              primary: ColocationSide$({ resource: entryOf(cib, primary2), role: primaryRole }),
              score: score5,
              attribute,
              influence: null,
            }),
          }),
        )
      }
      if (fact.kind === 'Before') {
        const { first: one, next } = fact
        return List.of<Constraint>(RscOrder$({ kind: 'Ordered', _1: orderOf(cib, one, next) }))
      }
      if (fact.kind === 'BeforeAs') {
        const { first: one2, firstTask: task, next: next2, nextTask, strength: kind, symmetrical: both } = fact
        return List.of<Constraint>(
          RscOrder$({
            kind: 'Ordered',
            _1: alter(orderOf(cib, one2, next2), { firstTask: task, nextTask, strength: kind, symmetrical: both }),
          }),
        )
      }
      if (fact.kind === 'AnyBefore') {
        const { firsts, next: next3 } = fact
        return new List<Constraint>(
          firsts.items.map(
            one3 => RscSetOrder$({
              kind: 'OrderedAmong',
              _1: SetOrder$({ order: orderOf(cib, one3, next3), firstSet: 'set', nextSet: null, neighbours: true }),
            })
          ),
        )
      }
      if (fact.kind === 'NeedsTicket') {
        const { name: name7, role: role2, loss } = fact
        return List.of<Constraint>(
          RscTicket$({
            kind: 'Needs',
            _1: Ticket$({ ticket: 'site', resource: entryOf(cib, name7), role: role2, loss }),
          }),
        )
      }
      if (fact.kind === 'NeedsNoTicket') {
        const { name: name8, role: role3, loss: loss2 } = fact
        return List.of<Constraint>(
          Unowned$({
            kind: 'Unowned',
            _1: Ticket$({ ticket: 'site', resource: entryOf(cib, name8), role: role3, loss: loss2 }),
          }),
        )
      }
      return List.of<Constraint>()
    },
    '156:1',
  )
}

export function onNode(node: string): Rule {
  return Attribute$({ kind: 'Attribute', name: '#uname', test: 'Equal', than: word(node), as: 'Text' })
}

export function locationOf(cib: Cib, name2: string, rule: Rule, score: number): Location {
  return Location$({
    name: 'location',
    resource: entryOf(cib, name2),
    role: unknown_,
    rule,
    score,
    attribute: null,
    discovery: 'always',
  })
}

export function orderOf(cib: Cib, one: string, next: string): Order {
  return Order$({
    name: 'order',
    first: entryOf(cib, one),
    firstTask: taskStart,
    next: entryOf(cib, next),
    nextTask: taskStart,
    strength: 'Mandatory',
    symmetrical: null,
    requireAll: true,
  })
}
