// Written by `npm run gen` from spec/policy/models/facts.mu. Do not edit.

import { alter } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { EnumShape } from '../../../src/core/shape.ts'
import { type List, type Rec, maker } from '../../../src/core/value.ts'
import { type OrderKind, OrderKindShape, type ParameterChange, ParameterChangeShape } from '../../policy/cib.ts'
import { type Rule, RuleShape, type Value } from '../../policy/values.ts'

/**
 * A short notation for the CIBs of models and scenarios: a list of facts, which `cibOf` (policy/models/cibs) turns into a `Cib`.
 *
 * Unless the facts say otherwise, the cluster has quorum and fencing by watchdog. Its nodes are n1, which is the DC, and n2. Both are
 * online, and a probe has found each primitive stopped on them. The time is 1,000, and the history is about 100 seconds old.
 */

const file = 'spec/policy/models/facts.mu'
const { int } = partialOps(file)

/** The value of an option or attribute. As a duration, a number counts seconds. */
export type Setting =
  | Rec & { readonly kind: 'Yes' }
  | Rec & { readonly kind: 'No' }
  | Rec & { readonly kind: 'Number'; readonly _1: number }
  | Rec & { readonly kind: 'Word'; readonly _1: string }

/** Roles are the constants of policy/state, and intervals are in seconds. */
export type Fact =
  | Rec & { readonly kind: 'ThirdNode' }
  | Rec & { readonly kind: 'WithoutQuorum' }
  | Rec & { readonly kind: 'Property'; readonly name: string; readonly value: Setting }
  | Rec & { readonly kind: 'NodeAttribute'; readonly node: string; readonly name: string; readonly value: Setting }
  | Rec & { readonly kind: 'TicketGranted'; readonly standby: boolean }
  | Rec & { readonly kind: 'NodeLost'; readonly node: string }
  | Rec & { readonly kind: 'NodeOff'; readonly node: string }
  | Rec & {
    readonly kind: 'NodeStatus'
    readonly node: string
    readonly member: number
    readonly online: number
    readonly join: string
    readonly expected: string
  }
  | Rec & { readonly kind: 'NoNodeStatus'; readonly node: string }
  | Rec & { readonly kind: 'Primitives'; readonly names: List<string> }
  | Rec & { readonly kind: 'FenceDevice'; readonly name: string }
  | Rec & { readonly kind: 'GroupOf'; readonly name: string; readonly members: List<string> }
  | Rec & { readonly kind: 'CloneOf'; readonly name: string; readonly member: string }
  | Rec & { readonly kind: 'PromotableOf'; readonly name: string; readonly member: string }
  | Rec & {
    readonly kind: 'ClonedGroup'
    readonly name: string
    readonly group: string
    readonly members: List<string>
  }
  | Rec & { readonly kind: 'RemoteNode'; readonly name: string }
  | Rec & { readonly kind: 'GuestNode'; readonly name: string; readonly container: string }
  | Rec & {
    readonly kind: 'BundleOf'
    readonly replicas: number
    readonly addresses: boolean
    readonly promotable: boolean
    readonly members: List<string>
  }
  | Rec & { readonly kind: 'Inside'; readonly name: string; readonly container: string }
  | Rec & { readonly kind: 'Meta'; readonly name: string; readonly option: string; readonly value: Setting }
  | Rec & { readonly kind: 'DefaultIf'; readonly rule: Rule; readonly option: string; readonly value: Setting }
  | Rec & { readonly kind: 'Monitored'; readonly name: string; readonly interval: number; readonly role: number }
  | Rec & {
    readonly kind: 'OnFail'
    readonly name: string
    readonly task: string
    readonly interval: number
    readonly role: number
    readonly policy: string
  }
  | Rec & { readonly kind: 'Prefers'; readonly name: string; readonly node: string; readonly score: number }
  | Rec & {
    readonly kind: 'PrefersAs'
    readonly name: string
    readonly role: number
    readonly node: string
    readonly score: number
  }
  | Rec & { readonly kind: 'PrefersIf'; readonly name: string; readonly rule: Rule; readonly score: number }
  | Rec & { readonly kind: 'PrefersBy'; readonly name: string; readonly attribute: string }
  | Rec & { readonly kind: 'Discovers'; readonly name: string; readonly node: string; readonly discovery: string }
  | Rec & { readonly kind: 'With'; readonly dependent: string; readonly primary: string; readonly score: number }
  | Rec & {
    readonly kind: 'WithAs'
    readonly dependent: string
    readonly dependentRole: number
    readonly primary: string
    readonly primaryRole: number
    readonly score: number
    readonly attribute: string
  }
  | Rec & { readonly kind: 'Before'; readonly first: string; readonly next: string }
  | Rec & {
    readonly kind: 'BeforeAs'
    readonly first: string
    readonly firstTask: string
    readonly next: string
    readonly nextTask: string
    readonly strength: OrderKind
    readonly symmetrical: boolean
  }
  | Rec & { readonly kind: 'AnyBefore'; readonly firsts: List<string>; readonly next: string }
  | Rec & { readonly kind: 'NeedsTicket'; readonly name: string; readonly role: number; readonly loss: string }
  | Rec & { readonly kind: 'NeedsNoTicket'; readonly name: string; readonly role: number; readonly loss: string }
  | Rec & { readonly kind: 'NothingProbed' }
  | Rec & { readonly kind: 'Unprobed'; readonly name: string; readonly node: string }
  | Rec & { readonly kind: 'Runs'; readonly name: string; readonly node: string }
  | Rec & { readonly kind: 'Leads'; readonly name: string; readonly node: string }
  | Rec & {
    readonly kind: 'Exited'
    readonly name: string
    readonly node: string
    readonly task: string
    readonly interval: number
    readonly code: number
  }
  | Rec & {
    readonly kind: 'Ended'
    readonly name: string
    readonly node: string
    readonly task: string
    readonly interval: number
    readonly status: number
  }
  | Rec & { readonly kind: 'Migrated'; readonly name: string; readonly task: string; readonly code: number }
  | Rec & { readonly kind: 'RecordedAs'; readonly name: string; readonly node: string; readonly instance: number }
  | Rec & {
    readonly kind: 'Changed'
    readonly name: string
    readonly interval: number
    readonly change: ParameterChange
  }
  | Rec & { readonly kind: 'ChangedSinceStart'; readonly name: string; readonly change: ParameterChange }
  | Rec & { readonly kind: 'AgentChanged'; readonly name: string }
  | Rec & { readonly kind: 'FailCount'; readonly name: string; readonly node: string; readonly count: number }
  | Rec & { readonly kind: 'PromotionScore'; readonly name: string; readonly node: string; readonly score: number }

export const SettingShape: EnumShape = {
  kind: 'enum',
  name: 'Setting',
  cases: [
    { name: 'Yes', fields: [] },
    { name: 'No', fields: [] },
    { name: 'Number', fields: [{ name: '_1', shape: { kind: 'int' } }] },
    { name: 'Word', fields: [{ name: '_1', shape: { kind: 'text' } }] },
  ],
}

export const FactShape: EnumShape = {
  kind: 'enum',
  name: 'Fact',
  cases: [
    { name: 'ThirdNode', fields: [] },
    { name: 'WithoutQuorum', fields: [] },
    { name: 'Property', fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'value', shape: SettingShape }] },
    {
      name: 'NodeAttribute',
      fields: [
        { name: 'node', shape: { kind: 'text' } },
        { name: 'name', shape: { kind: 'text' } },
        { name: 'value', shape: SettingShape },
      ],
    },
    { name: 'TicketGranted', fields: [{ name: 'standby', shape: { kind: 'bool' } }] },
    { name: 'NodeLost', fields: [{ name: 'node', shape: { kind: 'text' } }] },
    { name: 'NodeOff', fields: [{ name: 'node', shape: { kind: 'text' } }] },
    {
      name: 'NodeStatus',
      fields: [
        { name: 'node', shape: { kind: 'text' } },
        { name: 'member', shape: { kind: 'int' } },
        { name: 'online', shape: { kind: 'int' } },
        { name: 'join', shape: { kind: 'text' } },
        { name: 'expected', shape: { kind: 'text' } },
      ],
    },
    { name: 'NoNodeStatus', fields: [{ name: 'node', shape: { kind: 'text' } }] },
    { name: 'Primitives', fields: [{ name: 'names', shape: { kind: 'list', of: { kind: 'text' } } }] },
    { name: 'FenceDevice', fields: [{ name: 'name', shape: { kind: 'text' } }] },
    {
      name: 'GroupOf',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'members', shape: { kind: 'list', of: { kind: 'text' } } },
      ],
    },
    {
      name: 'CloneOf',
      fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'member', shape: { kind: 'text' } }],
    },
    {
      name: 'PromotableOf',
      fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'member', shape: { kind: 'text' } }],
    },
    {
      name: 'ClonedGroup',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'group', shape: { kind: 'text' } },
        { name: 'members', shape: { kind: 'list', of: { kind: 'text' } } },
      ],
    },
    { name: 'RemoteNode', fields: [{ name: 'name', shape: { kind: 'text' } }] },
    {
      name: 'GuestNode',
      fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'container', shape: { kind: 'text' } }],
    },
    {
      name: 'BundleOf',
      fields: [
        { name: 'replicas', shape: { kind: 'int' } },
        { name: 'addresses', shape: { kind: 'bool' } },
        { name: 'promotable', shape: { kind: 'bool' } },
        { name: 'members', shape: { kind: 'list', of: { kind: 'text' } } },
      ],
    },
    {
      name: 'Inside',
      fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'container', shape: { kind: 'text' } }],
    },
    {
      name: 'Meta',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'option', shape: { kind: 'text' } },
        { name: 'value', shape: SettingShape },
      ],
    },
    {
      name: 'DefaultIf',
      fields: [
        { name: 'rule', shape: RuleShape },
        { name: 'option', shape: { kind: 'text' } },
        { name: 'value', shape: SettingShape },
      ],
    },
    {
      name: 'Monitored',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'interval', shape: { kind: 'int' } },
        { name: 'role', shape: { kind: 'int' } },
      ],
    },
    {
      name: 'OnFail',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'task', shape: { kind: 'text' } },
        { name: 'interval', shape: { kind: 'int' } },
        { name: 'role', shape: { kind: 'int' } },
        { name: 'policy', shape: { kind: 'text' } },
      ],
    },
    {
      name: 'Prefers',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'node', shape: { kind: 'text' } },
        { name: 'score', shape: { kind: 'int' } },
      ],
    },
    {
      name: 'PrefersAs',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'role', shape: { kind: 'int' } },
        { name: 'node', shape: { kind: 'text' } },
        { name: 'score', shape: { kind: 'int' } },
      ],
    },
    {
      name: 'PrefersIf',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'rule', shape: RuleShape },
        { name: 'score', shape: { kind: 'int' } },
      ],
    },
    {
      name: 'PrefersBy',
      fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'attribute', shape: { kind: 'text' } }],
    },
    {
      name: 'Discovers',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'node', shape: { kind: 'text' } },
        { name: 'discovery', shape: { kind: 'text' } },
      ],
    },
    {
      name: 'With',
      fields: [
        { name: 'dependent', shape: { kind: 'text' } },
        { name: 'primary', shape: { kind: 'text' } },
        { name: 'score', shape: { kind: 'int' } },
      ],
    },
    {
      name: 'WithAs',
      fields: [
        { name: 'dependent', shape: { kind: 'text' } },
        { name: 'dependentRole', shape: { kind: 'int' } },
        { name: 'primary', shape: { kind: 'text' } },
        { name: 'primaryRole', shape: { kind: 'int' } },
        { name: 'score', shape: { kind: 'int' } },
        { name: 'attribute', shape: { kind: 'text' } },
      ],
    },
    { name: 'Before', fields: [{ name: 'first', shape: { kind: 'text' } }, { name: 'next', shape: { kind: 'text' } }] },
    {
      name: 'BeforeAs',
      fields: [
        { name: 'first', shape: { kind: 'text' } },
        { name: 'firstTask', shape: { kind: 'text' } },
        { name: 'next', shape: { kind: 'text' } },
        { name: 'nextTask', shape: { kind: 'text' } },
        { name: 'strength', shape: OrderKindShape },
        { name: 'symmetrical', shape: { kind: 'bool' } },
      ],
    },
    {
      name: 'AnyBefore',
      fields: [
        { name: 'firsts', shape: { kind: 'list', of: { kind: 'text' } } },
        { name: 'next', shape: { kind: 'text' } },
      ],
    },
    {
      name: 'NeedsTicket',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'role', shape: { kind: 'int' } },
        { name: 'loss', shape: { kind: 'text' } },
      ],
    },
    {
      name: 'NeedsNoTicket',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'role', shape: { kind: 'int' } },
        { name: 'loss', shape: { kind: 'text' } },
      ],
    },
    { name: 'NothingProbed', fields: [] },
    {
      name: 'Unprobed',
      fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'node', shape: { kind: 'text' } }],
    },
    { name: 'Runs', fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'node', shape: { kind: 'text' } }] },
    { name: 'Leads', fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'node', shape: { kind: 'text' } }] },
    {
      name: 'Exited',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'node', shape: { kind: 'text' } },
        { name: 'task', shape: { kind: 'text' } },
        { name: 'interval', shape: { kind: 'int' } },
        { name: 'code', shape: { kind: 'int' } },
      ],
    },
    {
      name: 'Ended',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'node', shape: { kind: 'text' } },
        { name: 'task', shape: { kind: 'text' } },
        { name: 'interval', shape: { kind: 'int' } },
        { name: 'status', shape: { kind: 'int' } },
      ],
    },
    {
      name: 'Migrated',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'task', shape: { kind: 'text' } },
        { name: 'code', shape: { kind: 'int' } },
      ],
    },
    {
      name: 'RecordedAs',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'node', shape: { kind: 'text' } },
        { name: 'instance', shape: { kind: 'int' } },
      ],
    },
    {
      name: 'Changed',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'interval', shape: { kind: 'int' } },
        { name: 'change', shape: ParameterChangeShape },
      ],
    },
    {
      name: 'ChangedSinceStart',
      fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'change', shape: ParameterChangeShape }],
    },
    { name: 'AgentChanged', fields: [{ name: 'name', shape: { kind: 'text' } }] },
    {
      name: 'FailCount',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'node', shape: { kind: 'text' } },
        { name: 'count', shape: { kind: 'int' } },
      ],
    },
    {
      name: 'PromotionScore',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'node', shape: { kind: 'text' } },
        { name: 'score', shape: { kind: 'int' } },
      ],
    },
  ],
}

const Value$ = maker<Value>('text', 'truth', 'score', 'ms', 'number', 'thousandths')

export function word(given2: string): Value {
  return Value$({ text: given2, truth: null, score: null, ms: null, number: null, thousandths: null })
}

/** The text of a number tells only whether it is 0. */
export function numeral(n: number): Value {
  return alter(word(n === 0 ? '0' : '1'), {
    score: n,
    ms: int(1000 * n, '77:37'),
    number: n,
    thousandths: int(1000 * n, '77:84'),
  })
}

export function settingValue(setting: Setting): Value {
  if (setting.kind === 'Yes') return alter(word('true'), { truth: true })
  if (setting.kind === 'No') return alter(word('false'), { truth: false })
  if (setting.kind === 'Number') {
    const { _1: n } = setting
    return numeral(n)
  }
  const { _1: given2 } = setting
  return word(given2)
}
