import type { TMachine, TModule } from '../lang/typed.ts'
import { quoted } from './names.ts'

/** The module in gen/ that has the hashes of all machines. */
export const hashTable = 'hashes'

/** The key of a machine in the table, as a string literal. Two modules may have machines of the same name. */
export function hashKey(machine: TMachine): string {
  return quoted(`${machine.module}.${machine.name}`)
}

/**
 * The declaration in gen/hashes.ts. A hash covers all modules that its machine uses, so an edit of one function changes many. In a
 * table, they change one file.
 */
export function emitHashes(modules: readonly TModule[]): string {
  const rows = modules
    .flatMap(module => module.machines)
    .map(machine => {
      const [key, hash] = [`  ${hashKey(machine)}:`, `${quoted(machine.hash)},`]
      return key.length + hash.length < 120 ? `${key} ${hash}` : `${key}\n    ${hash}`
    })
  return [
    '/** The hash of each machine and monitor, by module and name. */',
    'export const $hashes = {',
    ...rows,
    '}',
    '',
  ].join('\n')
}
