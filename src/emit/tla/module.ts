import type { Field, RecordShape, Shape } from '../../core/shape.ts'
import { isPlain } from '../../core/shape.ts'
import { show } from '../../lang/elaborate/types.ts'
import type { TMachine, TProgram, TRoutine } from '../../lang/typed.ts'
import { type Doc, group, indent, line, print } from '../layout.ts'
import { Names } from '../names.ts'
import type { Code } from './code.ts'
import type { Features } from './instance.ts'
import { prelude } from './prelude.ts'

/** Thrown for a construct that has no translation. The entry points catch it and return it as `refused`. */
export class Unsupported extends Error {}

/** A TLA+ module under construction. Each definition is written on first use, after the definitions that it depends on. */
export class Module {
  readonly program: TProgram
  readonly names = new Names(reserved)
  /** Whether the module calls an `extern fn`, which has no body in TLA+. */
  callsExtern = false
  /** The form of `inbox`, for properties that read it. */
  links: Features['links']
  readonly #texts: string[] = []
  readonly #used = new Set<string>()
  readonly #known = new Map<object, string>()
  readonly #renamed: ReadonlySet<string>
  readonly #owners = new Map<TRoutine, string>()

  /** `named` lists all tagged records and enum cases that can occur in the values of this module. */
  constructor(program: TProgram, named: readonly TaggedRecord[]) {
    this.program = program
    this.#renamed = ambiguous(named)
  }

  /** Writes an operator of the prelude on first use, and returns its name. */
  use(name: string): string {
    if (!this.#used.has(name)) {
      this.#used.add(name)
      const { text, needs } = prelude[name] as (typeof prelude)[string]
      for (const one of needs ?? []) this.use(one)
      this.#texts.push(text)
    }
    return name
  }

  /** Returns the TLA+ name of the declaration `of`. On first use, `make` writes its definition. */
  once(of: object, wanted: string, make: (name: string) => void): string {
    const known = this.#known.get(of)
    if (known !== undefined) return known
    const name = this.names.claim(wanted)
    this.#known.set(of, name)
    make(name)
    return name
  }

  define(name: string, params: readonly string[], body: Code, doc: readonly string[] = []): void {
    const head = params.length === 0 ? name : `${name}(${params.join(', ')})`
    const text: Doc = group([head, ' ==', indent([line, body.doc])])
    this.#texts.push([...doc.map(comment), print(text, 100).trimEnd()].join('\n'))
  }

  /** Records the machine as the owner of its routines, whose names it prefixes. */
  registerRoutines(machine: TMachine): void {
    for (const routine of machine.routines) this.#owners.set(routine, machine.name)
  }
  ownerOf(routine: TRoutine): string {
    return this.#owners.get(routine) ?? ''
  }

  /** Appends text verbatim. */
  write(text: string): void {
    this.#texts.push(text)
  }

  section(title: string): void {
    this.#texts.push(`${'-'.repeat(96)}\n\\* ${title}`)
  }

  /** The TLA+ name of a field of the record `of`. It is prefixed with the tag if the record is ambiguous. */
  field(of: string, name: string): string {
    const plain = name.replace(/^_+/, 'item')
    return this.#renamed.has(of) ? `${of}_${plain}` : plain
  }

  get text(): string {
    return this.#texts.join('\n\n')
  }
}

/** A TLA+ line comment. */
export function comment(text: string): string {
  return `\\* ${text}`.trimEnd()
}

export interface TaggedRecord {
  readonly name: string
  readonly fields: readonly Field[]
}

/**
 * The tags of records that have the same field names as another record, but different field types. TLC compares such records field
 * by field and fails on values of different types, so their field names must be made distinct.
 */
function ambiguous(named: readonly TaggedRecord[]): Set<string> {
  const found = new Set<string>()
  for (const one of named)
    for (const other of named) {
      if (one.name === other.name || one.fields.length !== other.fields.length) continue
      const types = new Map(other.fields.map(field => [field.name, show(field.shape, declared => declared.name)]))
      const names = one.fields.every(field => types.has(field.name))
      if (names && one.fields.some(field => types.get(field.name) !== show(field.shape, declared => declared.name)))
        found.add(one.name)
    }
  return found
}

/** Collects the tagged records and the cases of enums with payloads that occur in these shapes. */
export function taggedRecordsIn(shapes: readonly Shape[]): TaggedRecord[] {
  const seen = new Set<Shape>()
  const found = new Map<string, TaggedRecord>()
  const fields = (of: TaggedRecord) => {
    for (const field of of.fields) visit(field.shape)
  }
  const visit = (shape: Shape): void => {
    if (seen.has(shape)) return
    seen.add(shape)
    if (shape.kind === 'record') {
      if (shape.tag) found.set(shape.name, shape)
      fields(shape as RecordShape)
    } else if (shape.kind === 'enum' && !isPlain(shape)) {
      for (const one of shape.cases) {
        found.set(one.name, one)
        fields(one)
      }
    } else if (shape.kind === 'map') {
      visit(shape.key)
      visit(shape.of)
    } else if (shape.kind === 'option' || shape.kind === 'list' || shape.kind === 'set') visit(shape.of)
  }
  for (const shape of shapes) visit(shape)
  return [...found.values()]
}

/** The keywords of TLA+, and the names that the standard modules and the fixed part of the translation use. */
const reserved: readonly string[] = [
  ...'ASSUME ASSUMPTION AXIOM CASE CHOOSE CONSTANT CONSTANTS DOMAIN ELSE ENABLED EXCEPT EXTENDS IF IN INSTANCE'.split(
    ' ',
  ),
  ...'LAMBDA LET LOCAL MODULE OTHER RECURSIVE SUBSET THEN THEOREM UNCHANGED UNION VARIABLE VARIABLES WITH'.split(' '),
  ...'TRUE FALSE BOOLEAN STRING Nat Int Seq Len Append Head Tail SubSeq SelectSeq Cardinality IsFiniteSet'.split(' '),
  ...'Print PrintT Assert JavaTime TLCGet TLCSet Permutations SortSeq RandomElement Any ToString TLCEval'.split(' '),
  // `heard` is a parameter of fixed operators, and models also use it as the name of a property.
  ...'Init Next Spec Nodes Config node up inbox parts cuts paused left monitor failed heard vars'.split(' '),
  ...Object.keys(prelude),
]
