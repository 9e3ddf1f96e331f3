import { expect, onTestFinished, test, vi } from 'vitest'
import { rec } from '../../core/value.ts'
import { check } from '../../lang/check.ts'
import { interpretMachine } from '../../lang/interpret/machine.ts'
import { failing } from '../testing/disk.ts'
import { createHost, PortError } from './host.ts'
import { witnessed } from './ports.ts'
import { Witness, witnessFileCall, witnessSent } from './witness.ts'

const text = `message Ping
machine Echo {
  config { peer: Node = 2 }
  require config.peer != 9 else "node 9 is retired"
  on Ping { send Ping to config.peer }
}
`
const { program, diagnostics } = check([{ module: 'echo', file: 'echo.mu', text }])
if (!program) throw new Error(JSON.stringify(diagnostics))
const machine = interpretMachine(program.modules.get('echo').machines[0], program)
const ping = rec({ kind: 'Ping' })

function started() {
  const node = {
    stack: { name: 'One', machines: [machine] },
    self: 1,
    contexts: [{ self: 1, config: rec({ peer: 2 }) }],
  }
  const ports = { now: () => 0, record: vi.fn(), send: vi.fn(), save: vi.fn(), observe: vi.fn() }
  const onHalt = vi.fn()
  const host = createHost(node, ports as never, { incarnation: 0, changes: false, onHalt })
  host.start()
  ports.record.mockClear()
  return { host, onHalt, ...ports }
}

test('a reload that the machine refuses is not recorded, and the node continues with its settings', () => {
  const { host, record, send } = started()
  expect(() => host.configure('Echo', { peer: 9 })).toThrow('node 9 is retired')
  expect(record).not.toHaveBeenCalled()
  host.deliver(2, ping)
  host.configure('Echo', { peer: 3 })
  host.deliver(2, ping)
  expect(send.mock.calls.map(([to]) => to)).toEqual([2, 3])
})

test('a reload that cannot be recorded halts the node for good', () => {
  const { host, record, send, onHalt } = started()
  const failure = new PortError('the trace cannot be written')
  record.mockImplementationOnce(() => {
    throw failure
  })
  host.configure('Echo', { peer: 3 })
  host.deliver(2, ping)
  expect(onHalt.mock.calls).toEqual([[failure]])
  expect(send).not.toHaveBeenCalled()
  expect(host.start).toThrow('a host starts once')
})

test('the observations show how far a failed save came, and which receivers a message missed', () => {
  const witness = new Witness()
  onTestFinished(() => witness.close())
  const ports = witnessed(witness, {
    save: () => {
      witnessFileCall('write')
      failing('EIO')()
    },
    send: () => {},
    multicast: () => witnessSent(2),
  })
  expect(() => ports.save([])).toThrow('EIO')
  // A later call for another file must not make the save look complete.
  witnessFileCall('sync')
  ports.multicast?.([2, 3], ping)
  expect(witness.take().filter(({ kind }) => kind !== 'pause')).toEqual([
    { kind: 'save', calls: ['write'] },
    { kind: 'send', message: 'Ping', to: [2, 3], dropped: [3] },
  ])
})
