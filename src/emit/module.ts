/*
 * Generates one TypeScript or JavaScript file for each module of a type-checked program. A machine becomes a pure reducer
 * (`machine`), whose handlers and routines take the step context `x`, with the state, the configuration and the effects.
 * `stmt` and `expr` build `layout` documents, while `file` allocates names and collects imports.
 */

import { within } from '../lang/interpret/walk.ts'
import { isLibrary } from '../lang/library.ts'
import type { TExpr, TModule, TProgram, TStack } from '../lang/typed.ts'
import type { Differences } from './differences.ts'
import { reExports } from './exports.ts'
import { emitExpr } from './expr.ts'
import { Body, Context, File } from './file.ts'
import { documented, emitFn } from './functions.ts'
import { block, bracketed, type Doc, hard, lines, print, record } from './layout.ts'
import { emitMachine, nameMachine } from './machine.ts'
import { quoted } from './names.ts'
import type { Probes } from './probes.ts'
import type { Project } from './specifier.ts'
import { comment, shapeConstants, shapeDoc, typeDeclarations, typeText } from './types.ts'
import { isValueFunction, reaches } from './value-functions.ts'

/** The first line of a generated file. */
export function banner(from: string): string {
  return `Written by \`npm run gen\` from ${from}. Do not edit.`
}

/** The modules that have something to generate: types, constants, functions or machines; in a project also stacks. */
export function generatedModules(program: TProgram, project?: Project): TModule[] {
  const parts = (one: TModule) => [
    one.types,
    one.consts,
    one.machines,
    one.fns.filter(isValueFunction),
    project ? one.stacks : [],
    one.uses.filter(use => use.exported),
  ]
  // No program imports the values of Muster's own scenarios.
  const isWanted = (one: TModule): boolean =>
    !isLibrary(one) && (project !== undefined || !one.name.includes('/scenarios/'))
  return [...program.modules.values()].filter(one => isWanted(one) && parts(one).some(part => part.length > 0))
}

/** The text of gen/<module>.ts. The output is deterministic. */
export function emitModule(
  module: TModule,
  program: TProgram,
  options: {
    readonly types: boolean
    readonly project?: Project | undefined
    readonly probes?: Probes
    readonly differences?: Differences | undefined
  },
): string {
  const file = new File(
    new Context(program, options.types, options.project),
    module,
    options.probes,
    options.differences,
  )
  const stacks = options.project ? module.stacks : []
  for (const stack of stacks) file.claim(stack, stack.name, `${stack.name}Stack`)
  const alone = module.machines.length === 1
  const named = module.machines.map(machine => ({ machine, names: nameMachine(machine, file, alone) }))
  const types: Doc[] = [...typeDeclarations(file, module), ...shapeConstants(file, module)]
  const reExported = reExports(module, file.context)
  const parts: Doc[] = [
    ...(reExported.length > 0 ? [lines(reExported)] : []),
    ...constants(file, module),
    ...module.fns.filter(isValueFunction).map(fn => emitFn(fn, file, undefined, undefined)),
    ...named.flatMap(({ machine, names }) => emitMachine(machine, file, names)),
    ...stacks.map(stack => emitStack(stack, file)),
  ]
  const head = lines([`// ${banner(module.file)}`, ...(options.project?.unchecked ? ['// @ts-nocheck'] : [])])
  return print(paragraphs([head, ...wholeFile(file, types, parts)]))
}

function emitStack(stack: TStack, file: File): Doc {
  const machines = bracketed(
    '[',
    stack.machines.map(one => file.machineName(one)),
    ']',
  )
  const value = record([`name: ${quoted(stack.name)}`, ['machines: ', machines]])
  return documented(comment(stack.doc), [`export const ${file.own(stack)} = `, value, file.typed(' as const')])
}

/**
 * Compiles properties to JavaScript: a module's constants and functions, including those over views, and the given conditions as
 * `condition$0`, `condition$1` and so on. The code reads the global state through `$world`, which `link` supplies. Functions that
 * read a node's configuration or call its machine's functions are omitted.
 */
export function emitConditions(module: TModule, program: TProgram, conditions: readonly TExpr[]): string {
  const file = new File(new Context(program, false), module)
  const fns = module.fns.filter(fn => !reaches(fn, ['viewConfig', 'viewCall']))
  const parts: Doc[] = [
    ...constants(file, module),
    ...fns.map(fn => emitFn(fn, file, undefined, undefined)),
    ...conditions.map((condition, i): Doc => {
      const value = emitExpr(condition, new Body(file)).doc
      return [`export function condition$${i}() `, block([['return ', value]])]
    }),
  ]
  return print(paragraphs(wholeFile(file, shapeConstants(file, module), parts)))
}

/** Prepends the imports and hoisted constants, which are known only after `parts` have been emitted. */
function wholeFile(file: File, types: readonly Doc[], parts: readonly Doc[]): Doc[] {
  const { module } = file
  const hoisted = file.shapes.map(
    (one): Doc => [`const ${one.name}`, file.typed(`: ${file.useType('Shape')}`), ' = ', shapeDoc(file, one.shape)],
  )
  const makers = [...file.makers.values()].map(
    ({ name, type, fields }): Doc => [
      `const ${name} = maker`,
      file.typed(`<${type}>`),
      bracketed('(', fields.map(quoted), ')'),
    ],
  )
  const imports = file.imports()
  const bound: Doc[] = []
  const partials = [...file.partials].sort()
  if (module.machines.length > 0 || partials.length > 0) bound.push(`const file = ${quoted(module.file)}`)
  if (partials.length > 0) bound.push(`const { ${partials.join(', ')} } = partialOps(file)`)
  return [
    ...(imports.length > 0 ? [lines(imports)] : []),
    ...comment(module.doc),
    ...(bound.length > 0 ? [lines(bound)] : []),
    ...types,
    ...hoisted,
    ...(makers.length > 0 ? [lines(makers)] : []),
    ...(file.sets.size > 0 ? [lines([...file.sets].map(([name, made]): Doc => [`const ${name} = `, made]))] : []),
    ...parts,
  ]
}

/** The text of gen/index.ts, which maps the name of each machine to a function that imports it. */
export function emitIndex(program: TProgram): string {
  const modules = generatedModules(program)
  const all = modules.flatMap(module => module.machines.map(({ name }) => ({ name, module: module.name })))
  return [
    `// ${banner('spec/')}`,
    '',
    `import type { AnyMachine } from '../src/core/machine.ts'`,
    '',
    '/** Every machine and monitor of the specs, by name. Its module is loaded when it is asked for. */',
    'export const machines: Readonly<Record<string, () => Promise<AnyMachine>>> = {',
    ...all.map(({ name, module }) => `  ${name}: () => import('./${module}.ts').then(one => one.${name}),`),
    '}',
    '',
  ].join('\n')
}

function paragraphs(docs: readonly Doc[]): Doc {
  return docs.flatMap((doc, i) => (i === 0 ? [doc] : [hard, hard, doc]))
}

/** The constants of a module, each after those that it refers to. */
function constants(file: File, module: TModule): Doc[] {
  const order: (typeof module.consts)[number][] = []
  const visit = (one: (typeof module.consts)[number]): void => {
    if (order.includes(one)) return
    for (const expr of within(one.value)) {
      const other =
        expr.kind === 'const' && expr.module === module.name ? module.consts.find(c => c.name === expr.name) : undefined
      if (other && other !== one) visit(other)
    }
    if (!order.includes(one)) order.push(one)
  }
  for (const one of module.consts) visit(one)
  return order.map(one => {
    const body = new Body(file)
    const value = emitExpr(one.value, body).doc
    return [
      ...comment(one.doc).flatMap(doc => [doc, hard]),
      `export const ${file.own(`const ${one.name}`)}`,
      file.typed(`: ${typeText(file, one.type)}`),
      ' = ',
      value,
    ]
  })
}
