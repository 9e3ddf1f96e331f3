import type { Span } from '../core/diagnostic.ts'
import type { Declared, Shape } from '../core/shape.ts'
import { sourceNameOf } from '../core/source-names.ts'
import { callsIn, expressionsOf } from '../lang/interpret/walk.ts'
import { isLibrary } from '../lang/library.ts'
import type { Slot, TExpr, TFn, TMachine, TModule, TProgram, TRoutine } from '../lang/typed.ts'
import type { Differences } from './differences.ts'
import type { Doc } from './layout.ts'
import { coreModules, Names, partials, reserved } from './names.ts'
import { type Probes, probeLibrary } from './probes.ts'
import { type Project, specifier } from './specifier.ts'

/** The context that a function reads: none, the configuration and `self` (`given`), or also the state (`reading`). */
type Needs = 'nothing' | 'given' | 'reading'

/** Information shared by the generated files of one program: where types are declared, and which context functions need. */
export class Context {
  readonly program: TProgram
  /** Whether to emit TypeScript rather than JavaScript. */
  readonly types: boolean
  readonly declared = new Map<Shape, { readonly module: string; readonly name: string }>()
  readonly #exports = new Map<string, Exports>()
  readonly #needs = new Map<TFn, Needs>()
  /** Absent for Muster's own gen/. */
  readonly project: Project | undefined
  constructor(program: TProgram, types: boolean, project?: Project) {
    this.project = project
    this.program = program
    this.types = types
    for (const module of program.modules.values()) {
      for (const type of module.types) this.declared.set(type.shape, { module: module.name, name: type.name })
    }
  }

  /** Whether the output is Muster's own gen/. */
  get isShipped(): boolean {
    return this.types && this.project === undefined
  }

  /** The name for the types and functions that are generated from a declaration. A project has them under the serialised name. */
  nameOf(declared: Declared): string {
    return this.isShipped ? sourceNameOf(declared) : declared.name
  }

  /** The generated names of a module's declarations. */
  exportsOf(module: string): Exports {
    const known = this.#exports.get(module)
    if (known) return known
    const made = exportsOf(this.program.modules.get(module) as TModule, this)
    this.#exports.set(module, made)
    return made
  }

  needs(fn: TFn): Needs {
    const known = this.#needs.get(fn)
    if (known) return known
    const reached = new Set<TFn>([fn])
    const exprs: TExpr[] = []
    for (const one of reached) {
      const own = expressionsOf(one)
      exprs.push(...own)
      for (const called of callsIn(own)) reached.add(called)
    }
    const reads = exprs.some(expr => ['field', 'phase', 'armed', 'left'].includes(expr.kind))
    const needs = reads ? 'reading' : exprs.some(expr => ['config', 'self'].includes(expr.kind)) ? 'given' : 'nothing'
    this.#needs.set(fn, needs)
    return needs
  }
}

/** The names of a module's declarations. They are the spec's names, unless these are reserved or already taken. */
interface Exports {
  readonly names: Names
  readonly of: ReadonlyMap<unknown, string>
}

function exportsOf(module: TModule, context: Context): Exports {
  const names = new Names(reserved)
  const of = new Map<unknown, string>()
  // Only a project's own types have their serialised names. All other code is linked with Muster's own gen/.
  const hasSourceNames = context.project === undefined || isLibrary(module)
  for (const { name, shape } of module.types) {
    const wanted = hasSourceNames && 'name' in shape && shape.name === name ? sourceNameOf(shape) : name
    of.set(shape, names.claim(wanted))
    of.set(`shape ${name}`, names.claim(`${wanted}Shape`))
  }
  for (const one of module.consts) of.set(`const ${one.name}`, names.claim(one.name))
  for (const fn of module.fns) of.set(fn, names.claim(fn.name))
  for (const one of module.machines) of.set(one, names.claim(one.name, `${one.name}Machine`))
  return { names, of }
}

/** One generated file: its top-level names, and what it imports. */
export class File {
  readonly context: Context
  readonly module: TModule
  readonly names: Names
  readonly #own: Map<unknown, string>
  readonly #values = new Map<string, Set<string>>()
  readonly #types = new Map<string, Set<string>>()
  /** The module of each name that is imported from another generated file. */
  readonly #origins = new Map<string, string>()
  readonly partials = new Set<string>()
  /** Anonymous shapes that range checks need, hoisted to the top of the file. */
  readonly shapes: { readonly name: string; readonly shape: Shape }[] = []

  /** The record constructors that are hoisted to the top of the file, keyed by type, name and field names. */
  readonly makers = new Map<
    string,
    { readonly name: string; readonly type: string; readonly fields: readonly string[] }
  >()

  /** Constant sets of enum cases that are hoisted to the top of the file, by name. */
  readonly sets = new Map<string, Doc>()

  probes: Probes | undefined
  differences: Differences | undefined

  constructor(context: Context, module: TModule, probes?: Probes, differences?: Differences) {
    this.probes = probes
    this.differences = differences
    this.context = context
    this.module = module
    // This is not the cached copy of the context, because the file adds private names later.
    const { names, of } = exportsOf(module, context)
    this.names = names
    this.#own = new Map(of)
  }

  /** The top-level name of a declaration in this file. */
  own(key: TFn | TRoutine | Shape | string | object): string {
    const name = this.#own.get(key)
    if (name === undefined) throw new TypeError('this has no name in the generated file')
    return name
  }
  /** Assigns the first free name in `wanted` to a top-level declaration. */
  claim(key: unknown, ...wanted: readonly [string, ...string[]]): string {
    const name = this.names.claim(...wanted)
    this.#own.set(key, name)
    return name
  }

  /** Imports an operation of src/core and returns its name. A partial operation is bound to the spec file instead. */
  use(name: string): string {
    if (partials.has(name)) {
      this.partials.add(name)
      this.use('partialOps')
      return name
    }
    const home = coreModules.get(name)
    if (home === undefined) throw new TypeError(`no ${name} in src/core`)
    return this.#import(this.#values, `src/core/${home}`, name)
  }
  useType(name: string): string {
    const home = coreModules.get(name)
    if (home === undefined) throw new TypeError(`no type ${name} in src/core`)
    return this.#import(this.#types, `src/core/${home}`, name)
  }
  useFrom(library: string, name: string): string {
    return this.#import(this.#values, library, name)
  }

  /** The call that counts a node of the tree, if the node has a probe. It returns `value`. */
  probe(node: object, value?: Doc): Doc[] {
    const counter = this.probes?.counterOf.get(node)
    if (counter === undefined) return []
    const name = this.useFrom(probeLibrary(this.module.name), '$probe')
    return [[`${name}(${counter}`, value === undefined ? '' : [', ', value], ')']]
  }

  /** Emits code that is no part of the original, and so has no probes. */
  unprobed<T>(emit: () => T): T {
    const { probes, differences } = this
    this.probes = this.differences = undefined
    const made = emit()
    Object.assign(this, { probes, differences })
    return made
  }

  /** The TypeScript name of a declared type, imported if need be; `undefined` for a type without a name. */
  typeName(shape: Shape): string | undefined {
    const found = this.context.declared.get(shape)
    if (!found) return undefined
    return found.module === this.module.name ? this.own(shape) : this.#importDeclared(this.#types, found.module, shape)
  }
  /** The constant that describes a declared type. */
  shapeName(shape: Shape): string | undefined {
    const found = this.context.declared.get(shape)
    if (!found) return undefined
    if (found.module === this.module.name) return this.own(`shape ${found.name}`)
    return this.#importDeclared(this.#values, found.module, `shape ${found.name}`)
  }
  fnName(fn: TFn): string {
    const known = this.#own.get(fn)
    return known ?? this.#importDeclared(this.#values, fn.module, fn)
  }
  constName(module: string, name: string): string {
    const key = `const ${name}`
    if (module === this.module.name) return this.own(key)
    return this.#importDeclared(this.#values, module, key)
  }
  machineName(machine: TMachine): string {
    return this.#own.get(machine) ?? this.#importDeclared(this.#values, machine.module, machine)
  }

  /** Imports a declaration of another module, under an alias if its name is taken in this file. */
  #importDeclared(into: Map<string, Set<string>>, module: string, key: unknown): string {
    const name = this.context.exportsOf(module).of.get(key) as string
    if (!this.names.has(name) && (this.#origins.get(name) ?? module) === module) {
      this.#origins.set(name, module)
      return this.#import(into, `gen/${module}`, name)
    }
    const alias = `${name}$${module.replace(/\W/g, '_')}`
    this.#import(into, `gen/${module}`, `${name} as ${alias}`)
    return alias
  }

  #import(into: Map<string, Set<string>>, from: string, name: string): string {
    const path = specifier(from, this.module.name, this.context)
    into.set(path, (into.get(path) ?? new Set<string>()).add(name))
    return name
  }

  /** The name of the constructor for records of this type and these fields. Its `$` cannot occur in the names of a spec. */
  maker(type: string, called: string, fields: readonly string[]): string {
    const id = `${type} ${called} ${fields.join(' ')}`
    let maker = this.makers.get(id)
    if (!maker) {
      this.use('maker')
      const same = [...this.makers.values()].filter(one => one.name.replace(/\$\d*$/, '') === called).length
      maker = { name: `${called}$${same === 0 ? '' : same + 1}`, type, fields }
      this.makers.set(id, maker)
    }
    return maker.name
  }

  /** The origin of a declaration, for its doc comment. It has no line number, which every edit above would change. */
  origin(span: Span, home: string = this.module.file): string | undefined {
    const file = span.file ?? home
    return file === this.module.file ? undefined : file
  }

  /** A type annotation, or nothing in JavaScript. */
  typed(...type: readonly Doc[]): Doc {
    return this.context.types ? type : ''
  }

  /** The import statements, sorted. */
  imports(): Doc[] {
    const all = [...new Set([...this.#values.keys(), ...(this.context.types ? this.#types.keys() : [])])]
    return all.sort(order).map(path => {
      const values = [...(this.#values.get(path) ?? [])]
      const types = this.context.types ? [...(this.#types.get(path) ?? [])].filter(name => !values.includes(name)) : []
      const named = [...values, ...types].sort(byName).map(name => (values.includes(name) ? name : `type ${name}`))
      return values.length === 0 ? importing('import type', types.sort(), path) : importing('import', named, path)
    })
  }
}

export function importing(keyword: string, names: readonly string[], path: string): Doc {
  const text = `${keyword} { ${names.join(', ')} } from '${path}'`
  if (text.length <= 120) return text
  return `${keyword} {\n${names.map(name => `  ${name},\n`).join('')}} from '${path}'`
}

/** Libraries first, then files, each by name. */
function order(a: string, b: string): number {
  const rank = (path: string) => (path.startsWith('.') ? 1 : 0)
  return rank(a) - rank(b) || byName(a, b)
}
function byName(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0
}

/** One generated function: its local names, and the parts of the step context `x` that it destructures. */
export class Body {
  readonly file: File
  readonly machine: TMachine | undefined
  readonly uses = new Set<'state' | 'config' | 'self'>()
  /** Whether the function passes `x` itself to another function. */
  passesContext = false
  /** The names of the variables that may be assigned later. A pattern copies their value instead of aliasing them. */
  readonly mutable = new Set<string>()
  /** The access path that replaces each pattern variable, by slot. */
  readonly accessPaths = new Map<string, string>()
  readonly #locals = new Map<string, string>()
  readonly #own = new Set<string>()
  constructor(file: File, machine?: TMachine) {
    this.file = file
    this.machine = machine
  }
  /** The JavaScript name of a slot: the spec's name, with a numeric suffix if it would shadow another. */
  local(slot: string | Slot): string {
    const id = typeof slot === 'string' ? slot : slot.slot
    const known = this.accessPaths.get(id) ?? this.#locals.get(id)
    if (known !== undefined) return known
    const name = this.free(typeof slot === 'string' ? slot : slot.name)
    this.#locals.set(id, name)
    return name
  }
  /** Allocates a fresh local name, adding a numeric suffix if necessary. */
  free(wanted: string): string {
    const taken = (name: string) => this.file.names.has(name) || this.#own.has(name)
    let name = wanted
    for (let n = 2; taken(name); n++) name = `${wanted}${n}`
    this.#own.add(name)
    return name
  }
  part(of: 'state' | 'config' | 'self'): string {
    this.uses.add(of)
    return of
  }
  /** `const { config, state } = x`, if any of it is used. */
  head(): Doc[] {
    return this.uses.size === 0 ? [] : [`const ${this.parts()} = x`]
  }
  /** `{ config, state }`. */
  parts(): string {
    const parts = [...this.uses].sort(byName)
    return parts.length === 0 ? '{}' : `{ ${parts.join(', ')} }`
  }
}
