import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'

/** A change of one compiled file, whose name is relative to src/runtime. */
export interface Mutation {
  readonly file: string
  readonly start: number
  readonly end: number
  readonly replacement: string
}

interface SyntaxNode {
  readonly type: string
  readonly start: number
  readonly end: number
  readonly [field: string]: unknown
}

interface Range {
  readonly startOffset: number
  readonly endOffset: number
  readonly count: number
}

/** The output of NODE_V8_COVERAGE. */
interface Dump {
  readonly result: readonly {
    readonly url: string
    readonly functions: readonly { readonly ranges: readonly Range[] }[]
  }[]
}

const opposites: Readonly<Record<string, string>> = {
  ...{ '===': '!==', '!==': '===', '&&': '||', '||': '&&', '+': '-', '-': '+', '*': '/' },
  ...{ '<': '>=', '>=': '<', '>': '<=', '<=': '>' },
}

export const compiledText = (file: string): string =>
  readFileSync(path.join(packageRoot(), 'dist/src/runtime', file), 'utf8')

/** The mutations of the code in src/runtime that the processes with dumps in this folder have executed. */
export async function executedMutations(dumps: string): Promise<Mutation[]> {
  const { parseSync } = await import('rolldown/utils')
  const scripts = readdirSync(dumps).flatMap(
    name => (JSON.parse(readFileSync(path.join(dumps, name), 'utf8')) as Dump).result,
  )
  const byFile = new Map<string, (readonly Range[])[]>()
  for (const { url, functions } of scripts) {
    const file = /\/dist\/src\/runtime\/(.+\.js)$/.exec(url)?.[1]
    if (file) byFile.set(file, [...(byFile.get(file) ?? []), functions.flatMap(one => one.ranges)])
  }
  return [...byFile.keys()].sort().flatMap(file => {
    const text = compiledText(file)
    return [...mutationsBelow(parseSync(file, text).program, text, false)]
      .filter(one => byFile.get(file)?.some(ranges => isExecuted(one.start, ranges)))
      .map(one => ({ file, ...one }))
  })
}

/** The innermost range around a position has its count. */
function isExecuted(at: number, ranges: readonly Range[]): boolean {
  const around = ranges.filter(one => one.startOffset <= at && at < one.endOffset)
  return (around.sort((a, b) => a.endOffset - a.startOffset - (b.endOffset - b.startOffset))[0]?.count ?? 0) > 0
}

function* mutationsBelow(part: unknown, text: string, isInFunction: boolean): Generator<Omit<Mutation, 'file'>> {
  if (typeof part !== 'object' || part === null) return
  const node = part as SyntaxNode
  const own = isInFunction ? mutationOf(node, text) : undefined
  if (own) yield own
  for (const inner of Object.values(node))
    yield* mutationsBelow(inner, text, isInFunction || /Function/.test(node.type ?? ''))
}

/** Reverses an operator, a condition or a truth value, or removes a statement that calls or assigns. */
function mutationOf(node: SyntaxNode, text: string): Omit<Mutation, 'file'> | undefined {
  const { type, start, end, operator, left, test, value } = node
  if ((type === 'BinaryExpression' || type === 'LogicalExpression') && opposites[operator as string]) {
    const at = text.indexOf(operator as string, (left as SyntaxNode).end)
    return { start: at, end: at + (operator as string).length, replacement: opposites[operator as string] as string }
  }
  if (type === 'IfStatement' || type === 'ConditionalExpression') {
    const { start, end } = test as SyntaxNode
    return { start, end, replacement: `!(${text.slice(start, end)})` }
  }
  if (type === 'Literal' && typeof value === 'boolean') return { start, end, replacement: `${!value}` }
  return type === 'ExpressionStatement' && !text.startsWith('super', start)
    ? { start, end, replacement: ';' }
    : undefined
}

export function mutatedText({ file, start, end, replacement }: Mutation): string {
  const text = compiledText(file)
  return text.slice(0, start) + replacement + text.slice(end)
}

export function mutationText({ file, start, end, replacement }: Mutation): string {
  const text = compiledText(file)
  const short = (code: string): string => code.replace(/\s+/g, ' ').slice(0, 70)
  return `${file}:${text.slice(0, start).split('\n').length}, ${short(text.slice(start, end))} → ${short(replacement)}`
}
