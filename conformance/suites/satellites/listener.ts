import { connectGroup, type GroupClient } from '../../../src/client/index.ts'

/** A client in a group, and what it has received. */
export interface Listener {
  readonly client: GroupClient
  /** The bodies as text, with `gap` where a gap was reported. */
  readonly received: string[]
  members: number
  /** Why members left: `NODE REASON`. */
  readonly left: string[]
}

export const gap = '-'

export async function listen(socket: string, group: string, pid = 1): Promise<Listener> {
  const client = await connectGroup({
    socket,
    pid,
    onEvent: event => {
      if (event.event === 'deliver') listener.received.push(Buffer.from(event.body).toString())
      if (event.event === 'missed') listener.received.push(gap)
      if (event.event !== 'configuration') return
      listener.members = event.members.length
      listener.left.push(...event.left.map(({ node, reason }) => `${node} ${reason}`))
    },
  })
  const listener: Listener = { client, received: [], members: 0, left: [] }
  await client.join(group)
  return listener
}
