import { describe, expect, test } from 'vitest'
import { beginIncarnation } from '../../conformance/checker/traces/incarnation.ts'
import type { Stack } from '../core/stack.ts'
import { rec, setOf } from '../core/value.ts'
import { createHost } from '../runtime/host/host.ts'
import { simClock } from '../simulate/sim-clock.ts'
import { generatedMachine } from '../testing/shipped.ts'
import { decodeInput } from './events.ts'
import type { Event, Header } from './format.ts'

const machine = await generatedMachine('Ticket')
const config = machine.configure(1, { sites: setOf([1, 2]), expire: 6000, renewalFreq: 3000 })
const node = {
  self: 1,
  stack: { name: 'Tickets', machines: [machine] },
  contexts: [{ self: 1, config: 'config' in config ? config.config : {} }],
}

describe('a machine that queries the remaining time of a timer', () => {
  test('gets it on a node, and its trace can be replayed', () => {
    const clock = simClock()
    const lines: string[] = []
    const sent: unknown[] = []
    const host = createHost(
      node,
      {
        now: clock.now,
        send: (_, message) => sent.push(message),
        after: (ms, fire) => clock.at(clock.now() + ms, fire),
        choose: least => least,
        save: () => undefined,
        record: line => lines.push(line),
        observe: () => undefined,
      },
      { incarnation: 0, changes: true, onHalt: why => expect(why).toBeUndefined() },
    )
    host.start()
    host.deliver(2, rec({ kind: 'Heartbeat', term: 0, validFor: 5000, round: 0, incarnation: 0, holds: null }))
    clock.run(clock.now() + 1500)
    host.deliver(2, rec({ kind: 'AskStatus', round: 0 }))
    expect(sent.at(-1)).toMatchObject({ kind: 'MyIndex', leader: 2, validFor: 3500 })
    expect(lines.at(-1)).toContain('"left":[{"machine":"Ticket","timer":{"kind":"expires"},"ms":3500}]')
    const [header, ...events] = lines.map(line => JSON.parse(line))
    const read = (stack: Stack, event: Event) => decodeInput(stack, event.input)
    const life = beginIncarnation({ header: header as Header, node }, undefined, {
      note: () => undefined,
      see: read,
      take: read,
    })
    for (const event of events as Event[]) expect(life.replay(event)).toMatchObject({ ok: true })
  })
})
