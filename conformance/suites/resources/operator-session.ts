import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { Child, type Ended } from '../../lab/child.ts'
import { type Name, names } from './nodes.ts'
import { journalOf, stateFile } from './operator-cib.ts'

/** An operator at a shell, and an observer who looks only at the agents' own files. */
export interface Session {
  /** Runs `muster LINE` on a node, and throws unless it exits with `code` and prints all of `prints`. */
  readonly type: (line: string, expected?: Expected) => Promise<string>
  readonly begin: (line: string, on: Name) => Child
  readonly where: (resource: string) => readonly string[]
  readonly promoted: () => readonly string[]
  /** The starts and stops of `slow`, such as `gamma stop`. */
  readonly journal: () => readonly string[]
}

interface Expected {
  readonly on?: Name
  readonly code?: number
  readonly prints?: readonly RegExp[]
}

export const cli: string = path.join(packageRoot(), 'dist', 'src', 'cli', 'main.js')

export function check(
  what: string,
  { code, text }: Pick<Ended, 'code' | 'text'>,
  { code: wanted = 0, prints = [] }: Expected,
): void {
  const missing = prints.find(one => !one.test(text))
  if (code !== wanted || missing)
    throw new Error(`${what}: expected exit ${wanted}${missing ? ` and ${missing}` : ''}, found exit ${code}:\n${text}`)
}

export function same(what: string, found: unknown, wanted: unknown): void {
  if (!isDeepStrictEqual(found, wanted))
    throw new Error(`${what}: expected ${JSON.stringify(wanted)}, found ${JSON.stringify(found)}`)
}

/** `home` has the state folders of the nodes. With `only`, the node of that id takes all commands. */
export function sessionIn(folder: string, home: string, only?: number): Session {
  const begin = (line: string, on: Name): Child =>
    new Child([
      process.execPath,
      cli,
      ...line.split(' '),
      '--state',
      path.join(home, `node-${only ?? names.indexOf(on as never) + 1}`),
    ])
  const where = (resource: string) => names.filter(node => existsSync(stateFile(folder, resource, node)))
  return {
    begin,
    where,
    type: async (line, expected = {}) => {
      const exit = await begin(line, expected.on ?? 'alpha').ended
      check(`muster ${line}`, exit, expected)
      return exit.stdout
    },
    promoted: () => where('db').filter(node => readFileSync(stateFile(folder, 'db', node), 'utf8').trim() === 'master'),
    journal: () =>
      [...readFileSync(journalOf(folder), 'utf8').matchAll(/ (\w+) slow (\w+)$/gm)].map(one => `${one[1]} ${one[2]}`),
  }
}
