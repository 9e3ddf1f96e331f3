import type { Element } from '../element.ts'
import { text, type ValueType } from './values.ts'

/** The attributes and children that the schema allows and requires for an element. */
export interface Shape {
  readonly attributes: ReadonlyMap<string, ValueType>
  readonly children: ReadonlyMap<string, ShapeOf>
  /** The element must match one form of each choice. */
  readonly choices: readonly (readonly Form[])[]
  /** Children that may occur only once. */
  readonly single: readonly string[]
  /** These children must keep this order. */
  readonly order: readonly string[]
  /** Its content is not checked. */
  readonly opaque: boolean
  /** Returns any further violation, as the rest of a sentence that begins with the element. */
  readonly check: ((element: Element) => string | undefined) | undefined
}

/** The attributes of some elements select their shape. */
export type ShapeOf = (element: Element) => Shape

/** Attributes, and children as `<name>`, that go together. */
export interface Form {
  readonly required: readonly string[]
  readonly allowed: readonly string[]
}

export interface ShapeDefinition {
  /** Keys are lists of names, separated by spaces. */
  readonly attributes?: Readonly<Record<string, ValueType>>
  /** The attributes that take any text. */
  readonly texts?: string
  readonly children?: Readonly<Record<string, ShapeOf>>
  /** Each is a choice such as `rsc role? | <resource_set>`, in which `?` marks an optional name. */
  readonly needs?: readonly string[]
  readonly single?: string
  readonly order?: string
  readonly opaque?: boolean
  readonly check?: Shape['check']
}

export function shape(definition: ShapeDefinition): ShapeOf {
  const { attributes, texts = '', children = {}, needs = [], single, order, opaque = false, check } = definition
  const made: Shape = {
    attributes: byName({ [texts]: text, ...attributes }),
    children: byName(children),
    choices: needs.map(choice => choice.split('|').map(formOf)),
    single: words(single),
    order: words(order),
    opaque,
    check,
  }
  return () => made
}

function formOf(written: string): Form {
  const names = words(written)
  return { required: names.filter(one => !one.endsWith('?')), allowed: names.map(one => one.replace(/\?$/, '')) }
}

function byName<T>(table: Readonly<Record<string, T>>): ReadonlyMap<string, T> {
  return new Map(Object.entries(table).flatMap(([names, value]) => words(names).map(name => [name, value] as const)))
}

function words(list = ''): readonly string[] {
  return list.split(' ').filter(one => one !== '')
}
