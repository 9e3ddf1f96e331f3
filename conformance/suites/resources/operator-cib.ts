import path from 'node:path'
import { cibOf, primitive } from './cib.ts'
import { password } from './secrets.ts'

/** While it exists, one of Debian's agents has its resource running on this node. */
export function stateFile(folder: string, resource: string, node: string): string {
  return path.join(folder, `operated-${resource}-${node}`)
}

/** The starts and stops of `slow`. */
export const journalOf = (folder: string): string => path.join(folder, 'operated-journal')

/** A group, a promotable clone, and a resource that is slow to stop. */
export function operatedCib(folder: string): string {
  const debian = (id: string, type: string, monitor?: number): string =>
    primitive({
      id,
      agent: `ocf:heartbeat:${type}`,
      on: node => ({ state: stateFile(folder, id, node) }),
      ...(monitor && { monitor }),
    })
  const parameters = { state: `${folder}/operated-slow/`, journal: journalOf(folder), delay: '0' }
  const collectives = `<!-- The shop -->
    <group id="site">${debian('address', 'Dummy', 60_000)}${debian('web', 'Dummy', 1_000)}</group>
    <clone id="db-clone">
      <meta_attributes id="db-clone-meta"><nvpair id="db-promotable" name="promotable" value="true"/></meta_attributes>
      ${debian('db', 'Stateful')}
    </clone>`
  return cibOf({}, [
    { id: 'power', agent: 'stonith:fence_muster', parameters: { password } },
    { id: 'slow', agent: 'ocf:muster:Trial', parameters, prefers: 'gamma' },
  ])
    .replace('</resources>', `${collectives}</resources>`)
    .replace('</constraints>', '<rsc_location id="site-likes" rsc="site" node="alpha" score="50"/></constraints>')
}
