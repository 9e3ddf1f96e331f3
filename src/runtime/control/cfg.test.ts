import { expect, test } from 'vitest'
import { List, rec } from '../../core/value.ts'
import { cfgListener } from './cfg.ts'

/** As corosync 3.1.7 sent them; it leaves padding as it finds it. */
const message = (hex: string) => Buffer.from(`0100010061${hex}`, 'hex').toString('latin1')
const reload = message('03000100ad55000020000000ad5500000100000000000000a0e991cdad550000')

function heard(...packets: (readonly [continues: number, pieces: string[], goesOn: number])[]): string[] {
  const all: string[] = []
  const hear = cfgListener({ reload: from => all.push(`reload ${from}`), activateKey: () => all.push('key') }).hears(
    'Delivered',
  )
  for (const [continues, pieces, goesOn] of packets) {
    const body = rec({ kind: 'Packet', pieces: new List(pieces), goesOn, continues })
    hear?.(rec({ kind: 'Delivered', of: rec({ from: 2, body }) }))
  }
  return all
}

test('a reload and the first phase of a new key are heard, the second is not', () => {
  const phases = ['01000000', '02000000'].map(phase => message(`04000100000000001800000000000000${phase}1d560000`))
  expect(heard([0, ['other', reload, ...phases], 0])).toEqual(['reload 2', 'key'])
})

test('a reload may lie across two packets', () => {
  expect(heard([0, ['other', reload.slice(0, 7)], 9], [9, [reload.slice(7)], 0])).toEqual(['reload 2'])
})

test("the end of an application's message is no reload, whatever its bytes", () => {
  expect(heard([0, ['x'.repeat(1000)], 9], [9, [reload], 0])).toEqual([])
})
