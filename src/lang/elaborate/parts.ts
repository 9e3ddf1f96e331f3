import type { Span } from '../../core/diagnostic.ts'
import { candidateModules, isLibrary } from '../library.ts'
import type { Ident, MachineDecl, MachinePart, MonitorDecl, PartDecl } from '../tree.ts'
import { didYouMean, type Module, type Program, report, type Scope } from './context.ts'
import { refuseRepeats } from './repeats.ts'

// A machine in several files: `include path` stands for the members of the `part of` that machine in the module `path`.

type Where = Pick<Scope, 'program' | 'module'>
type Machine = MachineDecl | MonitorDecl

interface Included {
  readonly module: Module
  readonly decl: PartDecl
}

function moduleNamed({ program, module }: Where, path: Ident): Module | undefined {
  return candidateModules(path.text, module).flatMap(name => program.modules.get(name) ?? [])[0]
}

function partsIn(module: Module | undefined, machine: Machine): Included[] {
  const decls = module?.tree.items
    .filter(item => item.kind === 'part')
    .filter(one => one.machine.text === machine.name.text)
  return module && decls ? decls.map(decl => ({ module, decl })) : []
}

function includesOf(members: readonly MachinePart[]): Ident[] {
  return members.flatMap(member => (member.kind === 'include' ? member.module : []))
}

/** The parts of a machine, in the order of its `include` lines. */
export function includedBy(where: Where, machine: Machine): Included[] {
  return includesOf(machine.parts).flatMap(path => partsIn(moduleNamed(where, path), machine))
}

/** The members of a machine, with those of its parts in place of each `include`. */
export function membersOf(where: Where, machine: Machine): MachinePart[] {
  const paths = includesOf(machine.parts)
  refuseRepeats(
    where,
    paths.map(({ text, span }) => ({ name: `\`include ${text}\``, span })),
  )
  return machine.parts.flatMap(member => {
    if (member.kind !== 'include') return member
    const { text, span } = member.module
    if (paths.find(one => one.text === text) !== member.module) return []
    const module = moduleNamed(where, member.module)
    const parts = partsIn(module, machine)
    if (!module)
      report(where, 'MU022', span, `there is no module \`${text}\``, didYouMean(text, where.program.modules.keys()))
    else if (parts.length === 0)
      report(where, 'MU022', span, `\`${text}\` has no \`part of ${machine.name.source ?? machine.name.text}\``)
    return parts.flatMap(part => part.decl.parts)
  })
}

/** The scope of a member: names are looked up in the file in which it is written. */
export function scopeAt(scope: Scope, { file }: Span): Scope {
  const module = file === undefined ? undefined : [...scope.program.modules.values()].find(one => one.file === file)
  return module ? { ...scope, module } : scope
}

function includedIn(program: Program, module: Module): Included[] {
  return module.tree.items.flatMap(item =>
    item.kind === 'machine' || item.kind === 'monitor' ? includedBy({ program, module }, item) : [],
  )
}

/**
 * The modules that the generated code of a module's machines imports because of their parts. A file that holds nothing
 * but parts generates no code, so it may use the module of its machine.
 */
export function importsOfParts(program: Program, module: Module): { readonly module: Ident; readonly span: Span }[] {
  return includedIn(program, module).flatMap(({ module: { name, tree }, decl: { machine } }) => {
    if (name === module.name) return []
    if (tree.items.some(item => item.kind !== 'part'))
      return [{ module: { ...machine, text: name }, span: machine.span }]
    return tree.uses
      .filter(use => use.module.text !== module.name)
      .map(use => ({ module: use.module, span: machine.span }))
  })
}

/** Reports parts that no machine includes, and parts that include others. The library omits unused machines. */
export function refuseStrayParts(program: Program): void {
  const modules = [...program.modules.values()]
  const included = new Set(modules.flatMap(module => includedIn(program, module).map(one => one.decl)))
  for (const module of modules.filter(one => !isLibrary(one)))
    for (const part of module.tree.items.filter(item => item.kind === 'part')) {
      const { text, source = text, span } = part.machine
      if (!included.has(part))
        report(
          { program, module },
          'MU022',
          span,
          `no machine \`${source}\` includes this part`,
          `add \`include ${module.name}\` to the machine`,
        )
      for (const path of includesOf(part.parts))
        report(
          { program, module },
          'MU023',
          path.span,
          'a part cannot include another',
          'move this line to the machine',
        )
    }
}
