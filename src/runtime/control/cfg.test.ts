import { expect, test } from 'vitest'
import { rec } from '../../core/value.ts'
import { decodeServices } from '../../specs/externs/services.ts'
import { cfgListener } from './cfg.ts'

/** As corosync 3.1.7 sent them; it leaves padding as it finds it. */
const message = (hex: string) => Buffer.from(`0100010061${hex}`, 'hex').toString('latin1')
const reload = message('03000100ad55000020000000ad5500000100000000000000a0e991cdad550000')

function heard(messages: readonly string[]): string[] {
  const all: string[] = []
  const hear = cfgListener({ reload: from => all.push(`reload ${from}`), activateKey: () => all.push('key') }).hears(
    'Deliver',
  )
  for (const payload of messages.flatMap(decodeServices)) hear?.(rec({ kind: 'Deliver', payload, from: 2 }))
  return all
}

test('a reload and the first phase of a new key are heard, the second is not', () => {
  const phases = ['01000000', '02000000'].map(phase => message(`04000100000000001800000000000000${phase}1d560000`))
  expect(heard(['other', reload, ...phases])).toEqual(['reload 2', 'key'])
})
