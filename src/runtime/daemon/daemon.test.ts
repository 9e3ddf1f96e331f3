import { expect, test } from 'vitest'
import type { ControlHandlers } from '../control/control.ts'
import type { Request } from '../protocol/request.ts'
import { type Assembly, startDaemon } from './daemon.ts'
import type { Service } from './service.ts'
import { realSystem, type System } from './system.ts'

function stage(services: (events: string[], daemon: Assembly) => readonly Service[], failure?: Error) {
  const events: string[] = []
  let control: ControlHandlers | undefined
  const system: System = {
    ...realSystem,
    files: { ...realSystem.files, makeFolder: () => undefined },
    openControl: async (_, served) => {
      control = served
      return {
        sendLine: () => undefined,
        deliver: () => undefined,
        close: async () => void events.push('close control'),
      }
    },
  }
  const started = startDaemon(
    { folder: 'state', seed: 1, log: () => undefined, system },
    request => ({ error: `no ${request.do}` }),
    async daemon => {
      daemon.serve(services(events, daemon))
      if (failure) throw failure
    },
  )
  return { events, started, ask: async (request: Request) => control?.answer(request, 1) }
}

function recorded(events: string[], name: string): Service {
  return { shutdown: () => void events.push(`shut down ${name}`), close: () => events.push(`close ${name}`) }
}

test('status, metrics and requests are those of its services', async () => {
  const { started, ask } = stage(() => [
    { status: () => ({ a: 1 }), metrics: () => 'a 1\n', reload: async () => undefined },
    {
      status: () => ({ b: 2 }),
      metrics: () => 'b 2\n',
      reload: async () => 'bad file',
      requests: { heal: () => 'healed' },
    },
  ])
  expect(await ask({ do: 'status' })).toEqual({ error: 'the node is starting', code: 'starting', result: 'TryAgain' })
  expect((await started).metrics()).toMatch(/\na 1\nb 2\n$/)
  expect(await ask({ do: 'status' })).toEqual({ a: 1, b: 2 })
  expect(await ask({ do: 'heal' })).toBe('healed')
  expect(await ask({ do: 'reload' })).toEqual({ error: 'bad file' })
  expect(await ask({ do: 'traces-wait' })).toEqual({ done: true })
  expect(await ask({ do: 'quorum' })).toEqual({ error: 'no quorum' })
})

test('services shut down last first, and a second stop hurries one that waits', async () => {
  const { started, events } = stage(events => [
    recorded(events, 'a'),
    { shutdown: hurried => hurried },
    recorded(events, 'b'),
  ])
  const daemon = await started
  daemon.stop()
  await new Promise(setImmediate)
  expect(events).toEqual(['shut down b'])
  daemon.stop()
  expect(await daemon.ended).toBe('stopped')
  expect(events).toEqual(['shut down b', 'shut down a', 'close a', 'close b', 'close control'])
})

test('a SIGTERM after corosync-cfgtool -H still waits for the resources', async () => {
  let leave = () => {}
  const { started, events } = stage((events, daemon) => {
    leave = daemon.leave
    return [recorded(events, 'ring'), { shutdown: hurried => hurried }]
  })
  const daemon = await started
  for (const ask of [leave, daemon.stop, leave]) ask()
  await new Promise(setImmediate)
  expect(events).toEqual([])
  daemon.stop()
  expect(await daemon.ended).toBe('stopped')
})

test('a failed start closes what it had opened', async () => {
  const { started, events } = stage(events => [recorded(events, 'a')], new Error('the port is taken'))
  await expect(started).rejects.toThrow('the port is taken')
  expect(events).toEqual(['close a', 'close control'])
})
