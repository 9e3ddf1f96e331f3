import { expressionsIn } from '../lang/interpret/walk.ts'
import type { TBlock, TExpr, TStmt, TValue } from '../lang/typed.ts'
import { emitAssign } from './assign.ts'
import { type Code, calling, hugging, parenthesise, prec } from './code.ts'
import { itemsOf, slotsIn } from './collections.ts'
import { emitExpr, emitTimer, position } from './expr.ts'
import type { Body } from './file.ts'
import { block, type Doc, hard, lines, widthOf } from './layout.ts'
import { quoted } from './names.ts'
import { isPrimitive } from './operators.ts'
import { bindingsOf, isFlat, simpleSubject, testsOf } from './patterns.ts'
import { probeLibrary } from './probes.ts'
import { emitValue, rangeChecked, widened } from './stored-value.ts'
import { typeText } from './types.ts'

/** The kind of the enclosing body. Only in a handler does a failed guard refuse the input. */
type BodyKind = 'handler' | 'routine' | 'fn'

/** The statements of a body, each a document. */
export function emitBlock(statements: TBlock, body: Body, of: BodyKind): Doc[] {
  const { file } = body
  const all = statements.flatMap((stmt, i) => [
    ...file.probe(stmt),
    ...watchingTarget(stmt, emitStmt(stmt, body, of, statements.slice(i + 1)), body),
  ])
  return [...file.probe(statements), ...all]
}

/** For weak mutation: notes whether the statement changes what it writes. */
function watchingTarget(stmt: TStmt, code: Doc[], body: Body): Doc[] {
  const { file } = body
  const counter = file.differences?.counterOf.get(stmt)
  if (counter === undefined) return code
  const written = stmt.kind === 'assign' ? stmt.target : { field: stmt.kind === 'become' ? 'phase' : 'armed' }
  const target = 'field' in written ? `${body.part('state')}.${written.field}` : body.local(written.slot)
  const [before, name] = [body.free('before'), file.useFrom(probeLibrary(file.module.name), '$differs')]
  const after = block([...code, `return ${target}`])
  return [`const ${before} = ${target}`, [`${name}(${counter}, () => `, after, `, () => ${before})`]]
}

/** Emits a condition. If it has a coverage site, `x.asked` records its value. */
function emitCondition(condition: TExpr, site: number | undefined, body: Body): Code {
  const code = emitExpr(condition, body)
  return site === undefined ? code : calling('x.asked', String(site), code.doc)
}

function emitStmt(stmt: TStmt, body: Body, of: BodyKind, rest: TBlock): Doc[] {
  switch (stmt.kind) {
    case 'let':
      return emitLet(stmt, body, rest)
    case 'assign':
      return emitAssign(stmt, body)
    case 'if': {
      const head: Doc = [
        'if (',
        emitCondition(stmt.condition, stmt.site, body).doc,
        ') ',
        block(emitBlock(stmt.then, body, of)),
      ]
      if (!stmt.otherwise) return [head]
      const [only] = stmt.otherwise
      const chained = stmt.otherwise.length === 1 && only?.kind === 'if' && !body.file.probes
      return [
        [
          head,
          ' else ',
          chained ? (emitStmt(only, body, of, [])[0] ?? '') : block(emitBlock(stmt.otherwise, body, of)),
        ],
      ]
    }
    case 'for':
    case 'while':
      return emitLoop(stmt, body, of)
    case 'when':
      return emitWhen(stmt, body, of)
    case 'ignore':
      return [of === 'handler' ? calling('x.ignore', quoted(stmt.reason)).doc : `// ${oneLine(stmt.reason)}`]
    case 'match':
      return emitMatchStmt(stmt, body, of)
    case 'return':
      return stmt.value ? emitReturn(stmt.value, body) : ['return']
    case 'routine':
      return [emitValue(stmt.call, body).doc]
    default:
      return [emitEffect(stmt, body)]
  }
}

function emitLet(stmt: TStmt & { kind: 'let' }, body: Body, rest: TBlock): Doc[] {
  const { file } = body
  const value = emitValue(stmt.value, body)
  const name = body.local(stmt.slot)
  // Without an annotation, TypeScript would infer a literal type and reject comparisons with other values.
  const constant = isPrimitive(stmt.slot.type) && ['literal', 'case', 'if', 'match'].includes(stmt.value.kind)
  if (!stmt.mutable && !constant) return [[`const ${name} = `, value.doc]]
  const assigned = stmt.mutable && rest.length > 0
  if (assigned) body.mutable.add(name)
  return [
    [
      `${assigned ? 'let' : 'const'} ${name}`,
      file.typed(`: ${typeText(file, stmt.slot.type)}`),
      ' = ',
      widened(stmt.value, value, stmt.slot.type, body),
    ],
  ]
}

function emitLoop(stmt: TStmt & { kind: 'for' | 'while' }, body: Body, of: BodyKind): Doc[] {
  const { file } = body
  if (stmt.kind === 'for') {
    const used = slotsIn([...expressionsIn(stmt.body)])
    const { items, params } = itemsOf(stmt.source, stmt.slots, used, body)
    return [
      [`for (const ${params === '' ? body.free('_') : params} of `, items, ') ', block(emitBlock(stmt.body, body, of))],
    ]
  }
  const turn = body.free('turn')
  const limit = emitExpr(stmt.limit, body)
  const fixed = stmt.limit.kind === 'literal' || stmt.limit.kind === 'config' || stmt.limit.kind === 'const'
  const most: Doc = fixed ? limit.doc : body.free('limit')
  const check = calling(file.use('round'), turn, most, position(stmt)).doc
  const head: Doc = [`for (let ${turn} = 0; `, emitCondition(stmt.condition, stmt.site, body).doc, `; ${turn}++) `]
  const loop: Doc = [head, block([check, ...emitBlock(stmt.body, body, of)])]
  return fixed ? [loop] : [[`const ${String(most)} = `, limit.doc], loop]
}

/** Emits a guard. Its reason is a trailing comment, or a comment above it if the line would be too long. */
function emitWhen(stmt: TStmt & { kind: 'when' }, body: Body, of: BodyKind): Doc[] {
  const leave = of === 'handler' && stmt.site !== undefined ? `return x.refuse(${stmt.site})` : 'return'
  const guard: Doc = ['if (!', parenthesise(emitCondition(stmt.condition, stmt.site, body), prec.unary), `) ${leave}`]
  if (stmt.reason === undefined) return [guard]
  const reason = `// ${oneLine(stmt.reason)}`
  return widthOf(guard) + reason.length < 115 ? [[guard, ` ${reason}`]] : [reason, guard]
}

function oneLine(text: string): string {
  return text.replace(/\s+/g, ' ')
}

/** Emits `return value`. A `match`, or an `if` with a `match` as a branch, is expanded into statements. */
export function emitReturn(value: TValue, body: Body): Doc[] {
  if (value.kind === 'match') {
    const arms = value.arms.map(arm => ({ ...arm, emit: () => emitReturn(arm.value, body) }))
    return [...body.file.probe(value), ...emitArms(value.subject, arms, position(value), body, 'leaves')]
  }
  if (value.kind === 'if' && (value.then.kind === 'match' || value.otherwise.kind === 'match')) {
    const condition = emitExpr(value.condition, body)
    return [
      ...body.file.probe(value),
      ['if (', condition.doc, ') ', block(emitReturn(value.then, body))],
      ...emitReturn(value.otherwise, body),
    ]
  }
  return [['return ', emitValue(value, body).doc]]
}

// ------------------------------------------------------------------ match

interface Arm {
  readonly pattern: import('../lang/typed.ts').TPattern
  readonly where?: TExpr
  readonly site?: number
  readonly emit: () => Doc[]
}

function emitMatchStmt(stmt: TStmt & { kind: 'match' }, body: Body, of: BodyKind): Doc[] {
  const arms = stmt.arms.map(arm => ({ ...arm, emit: () => emitBlock(arm.body, body, of) }))
  const leaves = stmt.arms.every(arm => arm.body.at(-1)?.kind === 'return')
  return emitArms(stmt.subject, arms, position(stmt), body, leaves ? 'leaves' : 'continues')
}

/** Emits the arms of a match as an `if` chain. If any arm has a `where`, they are emitted by `guardedArms` instead. */
function emitArms(subject: TExpr, arms: readonly Arm[], at: string, body: Body, after: 'leaves' | 'continues'): Doc[] {
  const known = simpleSubject(subject, body)
  const path = known ?? subjectName(subject, arms, body)
  const before: Doc[] = known === undefined ? [[`const ${path} = `, emitExpr(subject, body).doc]] : []
  if (arms.some(arm => arm.where)) return [...before, ...guardedArms(arms, path, at, body, after)]
  const flat = isFlat(arms)
  const chain: Doc[] = []
  for (const [i, arm] of arms.entries()) {
    const tests = testsOf(arm.pattern, path)
    const open = tests.length === 0 || (flat && i === arms.length - 1)
    const statements = [...bindingStatements(arm, path, body), ...arm.emit()]
    chain.push(
      i === 0 ? '' : after === 'leaves' ? hard : ' else ',
      open && i === 0 ? block(statements) : armDoc(open, tests, statements, after, i),
    )
    if (open) return [...before, chain]
  }
  const unmatched = calling(body.file.use('unmatched'), at).doc
  return [...before, [chain, after === 'leaves' ? [hard, 'return ', unmatched] : [' else ', unmatched]]]
}

/** One arm of an `if` chain. If every arm returns, the last one needs no `else`. */
function armDoc(
  open: boolean,
  tests: readonly string[],
  statements: readonly Doc[],
  after: 'leaves' | 'continues',
  i: number,
): Doc {
  if (open && after === 'leaves' && i > 0) return lines(statements)
  const condition = open ? '' : `if (${tests.join(' && ')}) `
  const [only] = statements
  const short = after === 'leaves' && statements.length === 1 && only !== undefined
  return [condition, short ? only : block(statements)]
}

/** Names the subject after the pattern variable that binds all of it, or else after the state field that it reads. */
function subjectName(subject: TExpr, arms: readonly Arm[], body: Body): string {
  const whole = arms.flatMap(arm => bindingsOf(arm.pattern, '')).find(bind => bind.path === '')
  return whole ? body.local(whole.slot) : body.free(subject.kind === 'field' ? subject.name : 'it')
}

/** Declares the variables of a pattern. The whole subject is aliased, direct fields are destructured, and others get a `const` each. */
function bindingStatements(arm: Arm, path: string, body: Body): Doc[] {
  const fields: string[] = []
  const others: Doc[] = []
  for (const bind of bindingsOf(arm.pattern, path)) {
    if (bind.path === path && !body.mutable.has(path)) {
      body.accessPaths.set(bind.slot.slot, path)
      continue
    }
    const name = body.local(bind.slot)
    const field = bind.path.slice(path.length + 1)
    if (field === '' || field.includes('.')) others.push(`const ${name} = ${bind.path}`)
    else fields.push(field === name ? name : `${field}: ${name}`)
  }
  return [...(fields.length > 0 ? [`const { ${fields.join(', ')} } = ${path}`] : []), ...others]
}

function guardedArms(arms: readonly Arm[], path: string, at: string, body: Body, after: 'leaves' | 'continues'): Doc[] {
  const label = after === 'leaves' ? undefined : body.free('matched')
  const out: Doc[] = []
  let closed = false
  for (const arm of arms) {
    const tests = testsOf(arm.pattern, path)
    const binds = bindingStatements(arm, path, body)
    const done: Doc[] = [...arm.emit(), ...(label ? [`break ${label}`] : [])]
    const inner: Doc[] = arm.where ? [['if (', emitCondition(arm.where, arm.site, body).doc, ') ', block(done)]] : done
    const statements = [...binds, ...inner]
    out.push(tests.length > 0 ? [`if (${tests.join(' && ')}) `, block(statements)] : block(statements))
    closed = tests.length === 0 && !arm.where
    if (closed) break
  }
  if (!closed) out.push([label ? '' : 'return ', calling(body.file.use('unmatched'), at).doc])
  return label ? [[`${label}: `, block(out)]] : out
}

// ------------------------------------------------------------------ effects

type Effectful = TStmt & { kind: 'emit' | 'send' | 'arm' | 'cancel' | 'become' | 'assert' }

function emitEffect(stmt: Effectful, body: Body): Doc {
  switch (stmt.kind) {
    case 'emit':
      return hugging('x.emit', rangeChecked(stmt.signal.type, emitExpr(stmt.signal, body).doc, stmt, body)).doc
    case 'send':
      return calling(
        'x.send',
        rangeChecked(stmt.message.type, emitExpr(stmt.message, body).doc, stmt, body),
        emitExpr(stmt.to, body).doc,
      ).doc
    case 'arm':
      return emitArm(stmt, body)
    case 'cancel':
      return calling('x.cancel', emitTimer(stmt.timer, stmt.args, body)).doc
    case 'become':
      return calling('x.become', String(stmt.site ?? 0), quoted(stmt.phase)).doc
    case 'assert':
      return calling('x.assert', String(stmt.site), quoted(stmt.name), emitExpr(stmt.condition, body).doc).doc
  }
}

function emitArm(stmt: TStmt & { kind: 'arm' }, body: Body): Doc {
  const { file } = body
  const timer = rangeChecked(stmt.timer, emitTimer(stmt.timer, stmt.args, body), stmt, body)
  // Literals and settings are durations, so they need no check for a negative delay.
  const isNonNegative = (expr: TExpr) => expr.kind === 'literal' || expr.kind === 'config'
  const least = emitExpr(stmt.least, body).doc
  const from: Doc = isNonNegative(stmt.least) ? least : calling(file.use('delay'), least, position(stmt)).doc
  if (stmt.most === stmt.least) return calling('x.arm', timer, from).doc
  const most = emitExpr(stmt.most, body).doc
  const zero = stmt.least.kind === 'literal' && stmt.least.value === 0
  const to: Doc = zero && isNonNegative(stmt.most) ? most : calling(file.use('delay'), most, position(stmt), least).doc
  return calling('x.arm', timer, from, to).doc
}
