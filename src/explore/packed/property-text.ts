import { slot } from './heap.ts'
import type { Layout } from './layout.ts'
import { fieldsText, logWords, range } from './macros.ts'

/** Fields that are adjacent in one word of a state, and are projected by a single lookup. */
export interface FieldGroup {
  /** The fields' positions in the tuple, lowest bits first. */
  readonly parts: readonly [number, ...number[]]
  /** Maps the fields' bits to the sum of their shifted projections, or to -1 if that is not cached yet. */
  readonly region: number
  readonly key: 0 | 1
}

/** A cache for properties that read the same variables. Its key is the projection of a state on these variables. */
export interface PropertyTable {
  readonly fieldGroups: readonly FieldGroup[]
  /** Maps the key to a bit mask, directly or by hashing. Bit 0 is always set; the other bits are the properties to report. */
  readonly region: number
  readonly hashed: boolean
  /** The properties are evaluated in every state, because the key exceeds two words or omits something that they read. */
  readonly slow: boolean
  /** The slot that holds the bit mask of the properties that are still checked. */
  readonly open: number
}

/**
 * Generates `check(from, to)`, which checks the properties in a range of the log. For a state with properties to report, it calls
 * `note` for each table concerned and then `report`.
 */
export function propertyText(layout: Layout, tables: readonly PropertyTable[]): string {
  const parts = tables.flatMap(table => table.fieldGroups.flatMap(one => one.parts))
  const words = range(layout.words).filter(k => parts.some(at => layout.fields[at]?.word === k))
  return `
fn check(from, to) {
  while (from < to) {
    let o = H[${slot.log}] + from * ${logWords(layout)};
    ${words.map(k => `let w${k} = H[o + ${k}];`).join(' ')}
    ${tables.map((_, group) => `let t${group} = 0;`).join(' ')}
    ${tables.map((table, group) => lookupText(layout, table, group)).join('\n')}
    if ((${tables.map((_, group) => `t${group}`).join(' | ') || '0'}) != 0) {
      ${tables.map((_, group) => `if (t${group} != 0) { note(${group}, t${group}); }`).join(' ')}
      report(from);
    }
    from = from + 1;
  }
  return to;
}`
}

function lookupText(layout: Layout, table: PropertyTable, group: number): string {
  if (table.slow)
    return `let open${group} = H[${table.open}]; if (open${group} != 0) { t${group} = evaluate(${group}, from) & open${group}; }`
  const sum = (key: 0 | 1) => {
    const fieldGroups = table.fieldGroups.flatMap((one, i) => (one.key === key ? [`p${i}`] : []))
    return fieldGroups.length === 0 ? '0' : fieldGroups.join(' + ')
  }
  const seen = table.fieldGroups.map(
    ({ parts, region }, i) => `
      let f${i} = ${fieldsText(layout, parts, 'w')};
      let p${i} = H[H[${region}] + f${i}]; if (p${i} < 0) { p${i} = fillProjection(${group}, ${i}, f${i}); }`,
  )
  return `
    let open${group} = H[${table.open}];
    if (open${group} != 0) {
      ${seen.join(' ')}
      let a = ${sum(0)}; let b = ${sum(1)};
      let v = ${table.hashed ? `find(${table.region}, a, b)` : `H[H[${table.region}] + a]`};
      if (v == 0) { v = fillValue(${group}, from, a, b); }
      t${group} = v & open${group};
    }`
}
