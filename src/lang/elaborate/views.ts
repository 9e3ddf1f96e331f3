import type { RecordShape } from '../../core/shape.ts'
import type { Expr, Ident } from '../tree.ts'
import type { TExpr, TMachine, Type } from '../typed.ts'
import { didYouMean, failed, report, type Scope } from './context.ts'
import { refuseHiddenMember, refuseHiding } from './hidden-names.ts'
import { declaredAs, named } from './source-names.ts'
import { bool, listOf, nodeId, setOf, show } from './types.ts'

/** The predefined names in a property. */
export function predefinedNames(scope: Scope): string[] {
  return ['nodes', 'alive', 'healed', ...(scope.model?.groups.keys() ?? [])]
}

/** `nodes`, `alive`, a group, `healed`. */
export function groupNamed(scope: Scope, name: Ident): TExpr | undefined {
  const model = scope.model
  if (!model) return undefined
  const { span } = name
  const word = name.text
  if (word === 'healed' && !scope.configuring) {
    if (model.groups.has(word)) refuseHiding(scope, name, 'a group of nodes')
    return { kind: 'healed', type: bool, span }
  }
  const machines = word === 'nodes' || word === 'alive' ? model.common : model.groups.get(word)
  if (!machines || (word === 'alive' && scope.configuring)) return undefined
  if (scope.configuring) return { kind: 'group', group: word, type: setOf(nodeId), span }
  return { kind: 'group', group: word, type: listOf({ kind: 'view', machines }), span }
}

const ofEveryNode: readonly string[] = ['id', 'up', 'paused']

/** `n.quorate`, `n.total`, `n.config`, `n.id`, `n.up`, `n.phase`, `n.Evs` (only that machine of the node), `1.quorate`. */
export function dotOfView(scope: Scope, given: TExpr, name: Ident, span: Expr['span']): TExpr {
  const base = given.type.kind === 'view' ? given : numbered(scope, given)
  if (base.type.kind !== 'view') return base
  const machines = base.type.machines
  const groups = [...(scope.model?.groups ?? [])]
  // An unknown stack has been reported already.
  if (groups.some(([, of]) => of.length === 0)) return failed(span)
  // In `n.Machine.id`, a field of the machine shadows the built-in `id`, `up` or `paused`.
  const [only] = machines
  const own = base.type.named && only !== undefined && ofEveryNode.includes(name.text)
  const field = own ? partOf(scope, only, base, name, span) : undefined
  if (field) return field
  if (ofEveryNode.includes(name.text)) refuseHiddenMember(scope, machines, name)
  if (name.text === 'id') return { kind: 'viewId', base, type: nodeId, span }
  if (name.text === 'up') return { kind: 'viewUp', base, type: bool, span }
  if (name.text === 'paused') return { kind: 'viewPaused', base, type: bool, span }
  if (/^[A-Z]/.test(name.text)) {
    if (machines.includes(name.text))
      return { ...base, type: { kind: 'view', machines: [name.text], named: true }, span }
    report(scope, 'MU033', name.span, `this node has no machine \`${name.text}\``, didYouMean(name.text, machines))
    return failed(span)
  }
  const found = machines.flatMap(machine => {
    const made = partOf(scope, machine, base, name, span)
    return made ? [{ machine, made }] : []
  })
  const [first, second] = found
  if (first && !second) return first.made
  if (first)
    report(
      scope,
      'MU025',
      name.span,
      `\`${name.text}\` is a field of ${found.map(one => one.machine).join(' and ')}`,
      `qualify it: \`.${first.machine}.${name.text}\``,
    )
  else {
    const [group] = groups.find(([, of]) => of.some(one => partOf(scope, one, base, name, span))) ?? []
    const known = machines.flatMap(one => {
      const machine = scope.program.machines.get(one)
      return [...(machine?.state ?? []), ...(machine?.fns ?? [])].map(part => part.name)
    })
    report(
      scope,
      'MU033',
      name.span,
      `${show(base.type)} has no \`${name.text}\``,
      group
        ? `the nodes of \`${group}\` have it: range over that group`
        : didYouMean(name.text, [...known, 'config', 'id', 'up', 'paused', 'phase']),
    )
  }
  return failed(span)
}

/**
 * In a property, an id in front of a dot is that node, as in `n.next.up`. The member is looked up in the machines that all nodes have,
 * and then in those of the nodes in scope and of the groups. Returns `undefined` elsewhere.
 */
export function nodeWithId(scope: Scope, id: TExpr, member: Ident): TExpr | undefined {
  if (id.type.kind !== 'node' || scope.configuring) return undefined
  const known = [...scope.locals.values()].flatMap(({ type }) => (type.kind === 'view' ? [type.machines] : []))
  const candidates = [...(scope.model ? [scope.model.common] : []), ...known, ...(scope.model?.groups.values() ?? [])]
  const has = (machine: string): boolean =>
    machine === member.text || partOf(scope, machine, id, member, id.span) !== undefined
  const machines = candidates.find(one => one.some(has))?.filter(has) ?? candidates[0]
  if (!machines) return undefined
  if (ofEveryNode.includes(member.text)) refuseHiddenMember(scope, candidates.flat(), member)
  const needed = ofEveryNode.includes(member.text) ? [] : machines
  return { kind: 'viewOf', id, type: { kind: 'view', machines: needed }, span: id.span }
}

/** A number in front of a dot is the node of that id. */
function numbered(scope: Scope, id: TExpr): TExpr {
  const value = id.kind === 'literal' ? id.value : undefined
  const machines = typeof value === 'number' ? scope.model?.machinesOfNode(value) : undefined
  if (!machines) {
    report(
      scope,
      'MU033',
      id.span,
      `${scope.model?.name ? `the model ${scope.model.name}` : 'this model'} has no node ${String(value)}`,
    )
    return failed(id.span)
  }
  return { kind: 'viewOf', id: { ...id, type: nodeId }, type: { kind: 'view', machines }, span: id.span }
}

/** A field, the configuration, or a function without parameters of this machine of a node. */
function partOf(scope: Scope, machine: string, base: TExpr, written: Ident, span: Expr['span']): TExpr | undefined {
  const found = scope.model?.machine(machine) ?? scope.program.machines.get(machine)
  if (!found) return undefined
  const variable = named(scope, found.state, written)
  const name = variable?.name ?? written.text
  const type: Type | undefined = name === 'phase' && found.phases.length > 0 ? phaseType(found.decl) : variable?.shape
  if (type) return { kind: 'viewField', base, machine, name, type, span }
  for (const part of found.decl.parts) {
    if (part.kind === 'fn' && part.name.text === name) scope.program.viewed.add(part.name.span)
    if (part.kind === 'config' && name === 'config')
      for (const one of part.fields) scope.program.viewed.add(one.name.span)
  }
  if (name === 'config' && found.config.length > 0)
    return { kind: 'viewConfig', base, machine, type: configType(found), span }
  const fn = found.fns.find(one => one.name === name && one.params.length === 0)
  return fn && { kind: 'viewCall', base, machine, fn, type: fn.result, span }
}

const configTypes = new WeakMap<TMachine, RecordShape>()

function configType(machine: TMachine): RecordShape {
  const known = configTypes.get(machine)
  if (known) return known
  const fields = machine.config.map(one => declaredAs({ name: one.name, shape: one.shape }, one))
  const made: RecordShape = { kind: 'record', name: `configuration of ${machine.name}`, tag: false, fields }
  configTypes.set(machine, made)
  return made
}

const phaseTypes = new Map<string, Type>()

/** The enum of a machine's phases. It is interned, because enums are compared by identity. */
export function phaseType(machine: TMachine['decl']): Type & { kind: 'enum' } {
  const phases = machine.parts.flatMap(part => (part.kind === 'phases' ? part.names : []))
  const name = `${machine.name.text}Phase`
  const id = `${name} ${phases.map(one => [one.text, one.source]).join(' ')}`
  const made = phaseTypes.get(id) ?? {
    kind: 'enum' as const,
    name,
    cases: phases.map(phase => declaredAs({ name: phase.text, fields: [] }, phase)),
  }
  phaseTypes.set(id, made)
  return made as Type & { kind: 'enum' }
}
