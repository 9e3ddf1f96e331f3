import type { NodeId } from '../../../core/machine.ts'
import type { Json } from '../../../trace/values.ts'
import type { ConfSource } from '../../control/reload.ts'
import { derivedKeys, fileKeys, sectionsOf } from './conf-keys.ts'
import { type Entries, integerOf, textOf } from './values.ts'

/** The answer to the control request `cmap`: strings and integers. An integer that a double cannot hold is a string. */
export function keysAnswer(entries: Entries, prefix = ''): Json {
  const keys = [...entries].flatMap(([key, value]) => {
    const text = key.startsWith(prefix) ? textOf(value) : undefined
    const number = Number(integerOf(value))
    return text === undefined ? [] : [[key, Number.isSafeInteger(number) ? number : text] as const]
  })
  return { keys: Object.fromEntries(keys) }
}

/** The keys that a ring node reports when it runs without `--corosync-ipc`. */
export function keysOfFile({ conf, text }: ConfSource, self: NodeId): Entries {
  const file = fileKeys(sectionsOf(text))
  return new Map([...file, ...derivedKeys(file, conf, self)])
}
