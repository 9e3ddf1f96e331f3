/* What the parts of a random CIB have in common: their resources, their draws and the writing of XML. */

import type { Random } from '../../../src/core/random.ts'

export type Values = Readonly<Record<string, string | number | boolean | undefined>>

function given(values: Values): readonly (readonly [string, Values[string]])[] {
  return Object.entries(values).filter(([, value]) => value !== undefined)
}

export function tag(name: string, attributes: Values, ...inside: readonly string[]): string {
  const head = [name, ...given(attributes).map(([key, value]) => `${key}="${value}"`)].join(' ')
  return inside.join('') === '' ? `<${head}/>\n` : `<${head}>\n${inside.join('')}</${name}>\n`
}

export function pairs(set: string, owner: string, values: Values): string {
  const all = given(values).map(([name, value]) => tag('nvpair', { id: `${owner}-${name}`, name, value }))
  return all.length === 0 ? '' : tag(set, { id: `${owner}-${set}` }, ...all)
}

export const sorts = ['primitive', 'primitive', 'primitive', 'group', 'clone', 'promotable'] as const

export interface DrawnResource {
  readonly id: string
  readonly sort: (typeof sorts)[number]
  readonly primitives: readonly string[]
}

export function isClone(sort: DrawnResource['sort']): boolean {
  return sort === 'clone' || sort === 'promotable'
}

export class Draws {
  readonly random: Random
  /** Whether the Pacemaker to compare with has version 3 or later. */
  readonly recent: boolean

  constructor(random: Random, recent: boolean) {
    this.random = random
    this.recent = recent
  }

  maybe<T>(probability: number, ...choices: readonly T[]): T | undefined {
    return this.random.chance(probability) ? this.random.pick(choices) : undefined
  }

  ifRecent<T>(probability: number, ...choices: readonly T[]): T | undefined {
    return this.maybe(this.recent ? probability : 0, ...choices)
  }
}
