import type { SourceTree } from '../lang/elaborate/context.ts'
import type { Ident } from '../lang/tree.ts'
import type { TModule, Type } from '../lang/typed.ts'
import type { Analysis } from './analysis.ts'
import { type Declaration, declarationsOf, ownerOf, type Sort } from './declarations.ts'
import { covers, type Occurrence, type Syntax } from './syntax.ts'
import { type Types, typesOf } from './types-at.ts'

/**
 * A name under the cursor. `around` lists the syntax nodes that enclose it, from the innermost to the file, so `around.at(-2)` is the
 * top-level declaration.
 */
export interface Cursor extends Occurrence {
  readonly analysis: Analysis
  readonly source: SourceTree
}

/**
 * The sorts (kinds) of declaration that a name's context allows. An owner is the machine, model, record, case or function that contains
 * a declaration. With `owners`, the declaration must belong to one of them, regardless of scope.
 */
interface NameContext {
  readonly sorts: readonly Sort[]
  readonly owners?: readonly (string | undefined)[]
}

/** Finds the declaration that the name under the cursor refers to. */
export function definitionOf(cursor: Cursor): Declaration | undefined {
  const { source, name, around } = cursor
  // Linking may replace a name's `text` by its serialised name. `name.source` is then the name as written.
  const named = modulesFrom(cursor)
    .flatMap(declarationsOf)
    .filter(one => one.name.text === name.text || one.name.source === name.text)
  const itself = named.find(one => one.source === source && one.name.span.start === name.span.start)
  if (itself) return itself
  const { sorts, owners } = contextAt(cursor)
  const fitting = named.filter(one => sorts.includes(one.sort))
  if (owners) return fitting.find(one => owners.includes(one.owner))
  const inScope = fitting.filter(one => one.source === source && one.scope && covers(one.scope, name.span.start))
  const [innermost] = inScope.sort((a, b) => (b.scope?.start ?? 0) - (a.scope?.start ?? 0))
  const item = around.at(-2)
  const machine = item && /^(machine|monitor|part)$/.test(item.kind) ? ownerOf(item) : undefined
  const ofOtherPart = fitting.find(
    one => machine && one.owner === machine && one.source !== source && one.scope && one.sort !== 'local',
  )
  const from = source.tree.uses.find(use => use.names.some(one => one.text === name.text || one.source === name.text))
    ?.module.text
  const imported = fitting.find(one => one.source.module === from && one.owner === undefined)
  // These need no `use`: they come with their type, machine or model.
  const implied = fitting.filter(one => ['case', 'property', 'group', 'timer'].includes(one.sort))
  const ofThisItem = implied.find(
    one => one.source === source && covers(around.at(-2)?.span ?? name.span, one.name.span.start),
  )
  return (
    innermost ??
    ofOtherPart ??
    imported ??
    ofThisItem ??
    implied[0] ??
    (around.some(allowsStackNames) ? fitting.find(one => one.sort === 'item') : undefined)
  )
}

/** Within these nodes, the machines and signals of a stack may be named without a `use`. */
const allowsStackNames = ({ kind }: Syntax) =>
  kind === 'model' || kind === 'scenario' || kind === 'dot' || kind === 'part'

/** This module, the other files of its machines, and all that they use, the nearest first. */
function modulesFrom({ analysis, source }: Cursor): SourceTree[] {
  const found = new Set([source])
  for (const { tree } of found) {
    const machines = machinesIn(tree)
    for (const one of analysis.trees)
      if (
        tree.uses.some(use => use.module.text === one.module) ||
        machinesIn(one.tree).some(name => machines.includes(name))
      )
        found.add(one)
  }
  return [...found]
}

/** The machines that a file declares or has a part of. */
function machinesIn({ items }: SourceTree['tree']): (string | undefined)[] {
  return items.filter(item => /^(machine|monitor|part)$/.test(item.kind)).map(ownerOf)
}

/** Returns the typed tree for the cursor's file. A `part of` a machine is type-checked in the module that declares the machine. */
export function typesAround({ analysis, source, around }: Cursor): Types {
  const { modules } = analysis.program
  const item = around.at(-2)
  const home =
    item?.kind === 'part' &&
    [...modules.values()].find(one => one.machines.some(({ name }) => name === item.machine.text))
  return home ? typesOf(home, source.file) : typesOf(modules.get(source.module) as TModule)
}

const values: NameContext = { sorts: ['local', 'field', 'item', 'group', 'case'] }
const fieldOf = (owner: string | undefined): NameContext => ({ sorts: ['field'], owners: [owner] })
const nameOf = (type: Type | undefined) => (type && 'name' in type ? type.name : undefined)
const isUpper = (name: Ident) => /^[A-Z]/.test(name.text)

function contextAt(cursor: Cursor): NameContext {
  const {
    name,
    around: [node, parent, above],
  } = cursor
  if (node?.kind === 'use') return { sorts: ['item', 'function'] }
  if (isUpper(name)) return upperAt(cursor)
  switch (node?.kind) {
    case 'dot':
      return memberAt(cursor, node)
    case 'assign': {
      const typed = typesAround(cursor).at(node.span)
      const index = node.place.path.findIndex(one => one.kind === 'field' && one.name === name)
      const step = typed?.kind === 'assign' ? typed.path[index] : undefined
      return index < 0 ? values : fieldOf(step?.kind === 'field' ? step.shape.name : undefined)
    }
    case 'namedArg':
      return fieldOf(parent && calledBy(cursor, parent))
    case 'operator':
    case 'initially':
      return fieldOf(node.signal.text)
    case 'machineConfig':
      return { sorts: ['config'], owners: [node.machine.text] }
    case 'setting':
      return { sorts: ['config'], owners: machinesAt(cursor) }
    case 'on':
      return node.input === name ? { sorts: ['timer'] } : fieldOf(node.input.text)
    case 'arm':
    case 'cancel':
    case 'fire':
    case 'ignores':
    case 'fair':
      return { sorts: ['timer'] }
    case 'violated':
    case 'mutant':
      return { sorts: ['property'] }
    case 'named':
    case 'applied':
      return { sorts: [] }
    default:
      if (parent?.kind === 'arg' && above?.kind === 'call' && /^(armed|left)$/.test(above.name.text))
        return { sorts: ['timer'] }
      return node?.kind === 'name' ? values : { sorts: ['function'] }
  }
}

/** Resolves a capitalised name. A phase or a case may have the same name as a message. */
function upperAt(cursor: Cursor): NameContext {
  const [node] = cursor.around
  if (!node) return values
  if (node.kind === 'become' || node.kind === 'casePattern' || ('phases' in node && node.phases.includes(cursor.name)))
    return { sorts: ['case'] }
  if (node.kind !== 'upper' && node.kind !== 'make') return { sorts: ['item'] }
  const typed = typesAround(cursor).at(node.span)
  if (typed?.kind === 'record') return { sorts: ['item'] }
  if (!typed || !('type' in typed) || typed.type.kind !== 'enum') return values
  // The phases of a machine form an enum that is named after it, with the suffix `Phase`, but their owner is the machine.
  return { sorts: ['case'], owners: [typed.type.name, typed.type.name.replace(/Phase$/, '')] }
}

/** Resolves the name after a dot. The `view…` kinds read a node's machine from a model or scenario; they are not membership views. */
function memberAt(cursor: Cursor, node: Syntax): NameContext {
  const typed = typesAround(cursor).at(node.span)
  const item = cursor.around.at(-2)
  switch (typed?.kind) {
    case 'config':
      return { sorts: ['config'], owners: item ? [ownerOf(item)] : [] }
    case 'get':
      return typed.base.kind === 'viewConfig'
        ? { sorts: ['config'], owners: [typed.base.machine] }
        : fieldOf(nameOf(typed.base.type))
    case 'viewField':
      return fieldOf(typed.machine)
    case 'viewCall':
      return { sorts: ['function'], owners: [typed.machine] }
    case 'monitorField':
      return fieldOf(typed.monitor)
    default:
      return { sorts: [] }
  }
}

/** The record, function or timer that an argument is given to. */
function calledBy(cursor: Cursor, node: Syntax): string | undefined {
  if (node.kind === 'run') return node.signal.text
  if ('timer' in node) return node.timer.name.text
  if ('name' in node) return node.name.text
  const typed = typesAround(cursor).at(node.span)
  return typed?.kind === 'with' ? typed.shape.name : undefined
}

/** The machines that a setting in a model or a scenario may be for. */
function machinesAt({ analysis, source, name, around }: Cursor): string[] {
  const { models, scenarios } = analysis.program.modules.get(source.module) as TModule
  const model =
    models.find(one => covers(one.span, name.span.start)) ??
    scenarios.find(one => covers(one.span, name.span.start))?.model
  const group = around.find(one => one.kind === 'nodes')?.group?.text
  const groups = model?.groups.filter(one => group === undefined || one.name === group) ?? []
  return groups.flatMap(one => one.stack.machines.map(machine => machine.name))
}
