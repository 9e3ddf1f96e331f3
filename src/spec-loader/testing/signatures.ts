import type { Field, Shape } from '../../core/shape.ts'
import { sourceNameOf } from '../../core/source-names.ts'
import { defaultOf } from '../../lang/defaults.ts'
import { isNamed } from '../../lang/elaborate/source-names.ts'
import type { TField, TMachine, TModule, Type } from '../../lang/typed.ts'

/** A field, a parameter or a setting. */
interface Member {
  readonly name: string
  readonly type: string
  readonly isOptional: boolean
  readonly declaration: { readonly name: string }
}

/** What a user's spec can rely on in one declaration. */
export interface Signature {
  /** The kind of the declaration, with its type or result. */
  readonly head: string
  /** The lists in which a user gives values, such as a record's fields or those of each variant. */
  readonly lists: ReadonlyMap<string, readonly Member[]>
  /** `named`: the members are given only by name. `exact`: a pattern needs them all. */
  readonly use: 'positional' | 'named' | 'exact'
}

/** The signatures of a module's types, messages, signals, constants, functions and machines, by their serialised names. */
export function signaturesOf({ types, consts, fns, machines }: TModule): Map<string, Signature> {
  const listing = (head: string, members: readonly Member[], use: Signature['use'] = 'positional'): Signature => ({
    head,
    lists: new Map([['', members]]),
    use,
  })
  const ofType = (sort: string, shape: Shape): Signature =>
    shape.kind === 'enum'
      ? { head: 'enum', lists: new Map(shape.cases.map(one => [one.name, one.fields.map(ofField)])), use: 'exact' }
      : listing(sort, shape.kind === 'record' ? shape.fields.map(ofField) : [])
  return new Map([
    ...types.map(({ name, sort, shape }) => [name, ofType(sort, shape)] as const),
    ...consts.map(({ name, type }) => [name, listing(`const ${typeText(type)}`, [])] as const),
    ...fns.map(({ name, params, result }) => {
      const members = params.map(one => memberOf(one, one.type))
      return [name, listing(`fn ${typeText(result)}`, members)] as const
    }),
    ...machines.map(({ name, kind, config }) => [name, listing(kind, config.map(ofSetting), 'named')] as const),
  ])
}

/** The types of what a property can read of a machine, by name: its variables, and its functions without parameters. */
export function readablesOf({ state, fns }: TMachine): Map<string, string> {
  return new Map([
    ...fns.flatMap(({ name, params, result }) => (params.length > 0 ? [] : [[name, typeText(result)] as const])),
    ...state.flatMap(one => [one.name, sourceNameOf(one)].map(name => [name, typeText(one.shape)] as const)),
  ])
}

/** The ways in which a use of the declaration `before` can fail with `now`. */
export function breaksBetween(before: Signature, now: Signature): string[] {
  if (before.head !== now.head) return [`was ${before.head}, and is ${now.head}`]
  return [...before.lists].flatMap(([variant, old]) => {
    const members = now.lists.get(variant)
    const found = members ? breaksIn(old, members, now.use) : ['is gone']
    return found.map(text => `${variant} ${text}`.trim())
  })
}

function breaksIn(old: readonly Member[], now: readonly Member[], use: Signature['use']): string[] {
  const successors = old.map(({ name, declaration }) =>
    now.find(one => one.name === name && isNamed(one.declaration, sourceNameOf(declaration))),
  )
  const changed = old.flatMap(({ name, type, isOptional }, at) => {
    const successor = successors[at]
    if (!successor) return `has lost ${name}`
    if (successor.type !== type) return `has ${name}: ${successor.type} instead of ${type}`
    return isOptional && !successor.isOptional ? `has lost the default of ${name}` : []
  })
  const added = now.filter(one => !successors.includes(one) && (use === 'exact' || !one.isOptional))
  const found = [...changed, ...added.map(one => `needs ${one.name}`)]
  const inOrder = [now, now.filter(one => !one.isOptional)].some(list =>
    successors.every((one, at) => one === list[at]),
  )
  return found.length > 0 || inOrder || use === 'named' ? found : ['has another order']
}

function memberOf(declaration: { readonly name: string }, type: Type): Member {
  return { name: declaration.name, type: typeText(type), isOptional: defaultOf(declaration) !== undefined, declaration }
}

function ofField(field: Field): Member {
  return memberOf(field, field.shape)
}

function ofSetting(setting: TField): Member {
  return { ...memberOf(setting, setting.shape), isOptional: setting.initial !== undefined }
}

function typeText(type: Type): string {
  if (type.kind === 'map') return `map<${typeText(type.key)}, ${typeText(type.of)}>`
  if ('of' in type) return `${type.kind}<${typeText(type.of)}>`
  if (type.kind === 'int') return `int ${type.min ?? ''}..${type.max ?? ''}`.replace(/ \.\.$/, '')
  return 'name' in type ? type.name : type.kind
}
