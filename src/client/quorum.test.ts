import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { type QuorumState, watchQuorum } from './quorum.ts'

/** The socket of a node that answers with these lines and goes away. */
async function node(...lines: readonly object[]): Promise<string> {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-quorum-'))
  const text = lines.map(line => `${JSON.stringify(line)}\n`).join('')
  const server = createServer(socket => socket.once('data', () => socket.end(text))).listen(
    path.join(folder, 'control'),
  )
  onTestFinished(() => {
    server.close()
    rmSync(folder, { recursive: true })
  })
  await once(server, 'listening')
  return path.join(folder, 'control')
}

test('reports each change once, skips undecided rings, and reports no quorum when the node disconnects', async () => {
  const [first, second] = [
    { quorate: true, ring: '1.9', members: [{ node: 1 }, { node: 2 }] },
    { quorate: true, ring: '1.d', members: [{ node: 1 }] },
  ]
  const undecided = { ...second, quorate: false, undecided: true }
  const socket = await node(first, { ...first, totalVotes: 3 }, { event: 'slow' }, undecided, second)
  const seen: QuorumState[] = []
  await (await watchQuorum({ socket, onChange: state => seen.push(state) })).closed
  expect(seen).toEqual([
    { quorate: true, ring: '1.9', members: [1, 2] },
    { quorate: true, ring: '1.d', members: [1] },
    { quorate: false, ring: '1.d', members: [1] },
  ])
})

test('rejects with the reason where there is no quorum to watch', async () => {
  const socket = await node({ error: 'this node does not run votequorum' })
  await expect(watchQuorum({ socket, onChange: () => {} })).rejects.toThrow('does not run votequorum')
  await expect(watchQuorum({ socket: `${socket}-none`, onChange: () => {} })).rejects.toThrow('ENOENT')
})
