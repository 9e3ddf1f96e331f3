import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { check } from '../../../src/lang/check.ts'
import { interpretMachine } from '../../../src/lang/interpret/machine.ts'
import { createSim } from '../../../src/simulate/sim.ts'
import { calmLinks } from '../../../src/simulate/sim-net.ts'
import { conform } from './conform.ts'
import { linkRelease } from './linked-release.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-stacks-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** Clients ask a server again and again; `most` answers may be counted before a property breaks. */
async function verdictOf(most: number, files: 'one' | 'each', model?: string) {
  const text = `
message Ask
message Answer(n: int)
machine Server {
  state { asked: int = 0 }
  on Ask from peer {
    asked := asked + 1
    send Answer(n: asked) to peer
  }
}
machine Client {
  config { server: Node }
  state { last: int = 0 }
  timer again = 10ms
  on start { arm again }
  on again {
    send Ask to config.server
    arm again
  }
  on Answer(n) from peer { last := n }
}
stack Servers = Server
stack Clients = Client
model Alone {
  nodes 2 of Clients { Client { server: 1 } }
  always calm: forall c in nodes: c.last >= 0
}
model Both {
  nodes server: 1 of Servers
  nodes clients: 2 of Clients { Client { server: 1 } }
  world { links datagram }
  always few: forall s in server: s.asked < ${most}
  always behind: forall c in clients, s in server: c.last <= s.asked
}
`
  const { program } = check([{ module: 'm', file: 'm.mu', text }])
  const [server, client] = program?.modules.get('m')?.machines ?? []
  if (!program || !server || !client) throw new Error('the specs have errors')
  // The ids are not those of the model.
  const nodes = [
    { stack: { name: 'Servers', machines: [interpretMachine(server, program)] }, self: 7, config: {} },
    { stack: { name: 'Clients', machines: [interpretMachine(client, program)] }, self: 3, config: { server: 7 } },
    { stack: { name: 'Clients', machines: [interpretMachine(client, program)] }, self: 9, config: { server: 7 } },
  ].map(({ stack, self, config }) => ({ stack, self, contexts: [{ self, config }] }))
  const lines = new Map<string, string[]>()
  const sim = createSim({
    nodes,
    seed: 1,
    world: { kind: 'links', links: calmLinks },
    record: (node, line) => {
      const name = path.join(folder, files === 'one' ? `${most}.jsonl` : `${most}-${node}.jsonl`)
      lines.set(name, [...(lines.get(name) ?? []), line])
    },
  })
  for (const { self } of nodes) sim.start(self)
  sim.run(100)
  for (const [name, all] of lines) writeFileSync(name, `${all.join('\n')}\n`)
  return conform([...lines.keys()], await linkRelease(program, model))
}

describe('a run of nodes with different stacks', () => {
  test.each(['one', 'each'] as const)(
    'is checked against the model that includes all of them (%s file)',
    async files => {
      expect(await verdictOf(100, files)).toMatchObject({
        judgement: 'accepted',
        nodes: [3, 7, 9],
        properties: ['few', 'behind'],
      })
      expect(await verdictOf(5, files)).toMatchObject({
        judgement: 'rejected',
        rejection: { node: 7, why: expect.stringMatching(/^few does not hold/) },
      })
    },
  )
  test('is not checked against a model that includes only some, with a note', async () => {
    expect(await verdictOf(100, 'each', 'Alone')).toMatchObject({
      judgement: 'accepted',
      properties: [],
      notes: ['model Alone does not include Servers: no property was checked'],
    })
  })
})
