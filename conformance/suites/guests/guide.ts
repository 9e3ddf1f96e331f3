/* Reads the commands of the guide's PostgreSQL cluster from the manual, with the lab's values in place of the examples. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/project.ts'

const values: readonly (readonly [RegExp, string])[] = [
  [/\balpha\b/g, 'g1'],
  [/\bbeta\b/g, 'g2'],
  [/\bgamma\b/g, 'g3'],
  [/192\.0\.2\./g, '10.78.0.'],
  [/fence_ipmilan/g, 'fence_guest'],
]

/**
 * A process starts many times slower in a guest, and one call of PAF starts dozens. So the operations get five times their intervals and
 * timeouts, also the default timeout of 20 s.
 */
function slowed(text: string): string {
  return text
    .replace(/^rsc_defaults .*/gm, '$&\nop_defaults timeout=20s')
    .replace(/\b(timeout|interval)=(\d+)s/g, (_, name: string, seconds: string) => `${name}=${5 * Number(seconds)}s`)
}

/** The text under a heading of a page in src/docs, up to the next heading. */
export class Section {
  readonly #name: string
  readonly #text: string

  constructor(page: string, heading: string) {
    this.#name = `"${heading}" in ${page}`
    const sections = readFileSync(path.join(packageRoot(), 'src/docs', page), 'utf8').split(/^##+ /m)
    const text = sections.find(one => one.startsWith(`${heading}\n`))
    if (text === undefined) throw new Error(`there is no section ${this.#name}`)
    this.#text = values.reduce((sofar, [example, ours]) => sofar.replace(example, ours), slowed(text))
  }

  /** The code blocks in this language. Throws unless there are `count`, so that no new block is left out unnoticed. */
  blocks(language: 'sh' | 'text', count: number): string[] {
    const found = [...this.#text.matchAll(new RegExp(`^( *)\`\`\`${language}\\n(.*?)\\n\\1\`\`\``, 'gms'))]
    if (found.length !== count) throw new Error(`${this.#name} has ${found.length} blocks, and not ${count}`)
    return found.map(([, indent, block = '']) => block.replace(new RegExp(`^${indent}`, 'gm'), ''))
  }

  /** Returns a command that the running text gives. Throws if it does not. */
  quotes(command: string): string {
    if (!this.#text.includes(`\`${command}\``)) throw new Error(`${this.#name} does not give the command ${command}`)
    return command
  }
}

/** The guests on which a block runs, by its first line. */
export function guestsOf(block: string, all: readonly number[]): readonly number[] {
  const [where = ''] = block.split('\n')
  const named = [...where.matchAll(/\bg(\d)\b/g)].map(([, id]) => Number(id))
  if (where.startsWith('# on every node')) return all
  if (where.startsWith('# on ') && named.length > 0) return named
  throw new Error(`this block does not say where it runs: ${block}`)
}

/** Puts a node's own values into a block that sets `name` and `address`. */
export function withOwnValues(block: string, guest: number): string {
  return block.replace(/^name=\S+ address=\S+$/m, `name=g${guest} address=10.78.0.${guest}`)
}

/** The commands of a transcript of the rehearsal, for an installed node. */
export function commandsOf(transcript: string): string {
  const commands = [...transcript.matchAll(/^\$ (.*)$/gm)].map(([, command = '']) => command)
  return commands.join('\n').replace(/ --state \S+/g, '')
}

export interface Step {
  readonly command: string
  /** The end of its comment "repeat until …". */
  readonly until: string | undefined
}

export function stepsOf(block: string): Step[] {
  return block.split('\n').map(line => {
    const [command = '', comment = ''] = line.split(/ +# /)
    return { command, until: /repeat until (.*)/.exec(comment)?.[1] }
  })
}
