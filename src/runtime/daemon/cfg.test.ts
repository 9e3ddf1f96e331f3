import { expect, test, vi } from 'vitest'
import { rec } from '../../core/value.ts'
import { decodeServices } from '../../spec-loader/externs/services.ts'
import { cfgService } from './cfg.ts'
import { realSystem } from './system.ts'

/** As corosync 3.1.7 sent them; it leaves padding as it finds it. */
const message = (hex: string) => Buffer.from(`0100010061${hex}`, 'hex').toString('latin1')
const reload = message('03000100ad55000020000000ad5500000100000000000000a0e991cdad550000')

test('a reload and the first phase of a new key are decoded, the second is not', () => {
  const phases = ['01000000', '02000000'].map(phase => message(`04000100000000001800000000000000${phase}1d560000`))
  expect(['other', reload, ...phases].flatMap(decodeServices)).toEqual([
    { kind: 'ReloadConfig' },
    { kind: 'ActivateCrypto' },
  ])
})

function served() {
  const done: string[] = []
  const doing = (what: string) => () => void done.push(what)
  const system = { ...realSystem, clock: { ...realSystem.clock, soon: (run: () => void) => run() } }
  const daemon = {
    system,
    leave: doing('leave'),
    kill: doing('kill'),
    log: () => undefined,
    reload: () => new Promise<undefined>(resolve => setImmediate(() => resolve(doing('reload')()))),
  }
  const service = cfgService({ daemon, sendSignal: () => true, activateKey: doing('key'), runsResources: true })
  return { done, order: (kind: string, fields = {}) => service.handlerFor(kind)?.(rec({ kind, ...fields })) }
}

test('a key is read before it is used', async () => {
  const { done, order } = served()
  order('ReloadOrdered', { from: 2, client: null })
  order('KeyChangeOrdered')
  await vi.waitFor(() => expect(done).toEqual(['reload', 'key']), { interval: 1 })
})
