import type { NodeId } from '../../core/machine.ts'
import type { SatelliteConf } from '../../formats/satellite-options.ts'
import type { Json } from '../../trace/values.ts'
import { type Authkey, readAuthkeys } from '../ring/authkey.ts'
import type { SatellitesFile } from './satellites-file.ts'

/** The satellites in force, with their key. A reload replaces both. */
export interface Listing {
  readonly file: SatellitesFile
  readonly key: Authkey
}

/** Throws if the key cannot be read. */
export function withKey(file: SatellitesFile): Listing {
  return { file, key: readAuthkeys([file.key])[0] as Authkey }
}

/** The answer to the control request `nodes`. `ring`: the configured ring nodes, as far as they are known here. */
export function nodeLists(
  ring: readonly Pick<SatelliteConf, 'id' | 'name'>[],
  members: readonly NodeId[],
  listing: Listing | undefined,
  joined?: readonly NodeId[],
): Json {
  const named = ({ id, name }: Pick<SatelliteConf, 'id' | 'name'>) => ({
    node: id,
    ...(name !== undefined && { name }),
  })
  const unlisted = members.filter(id => !ring.some(one => one.id === id)).map(id => ({ id }))
  return {
    ring: [...ring, ...unlisted].map(one => ({ ...named(one), member: members.includes(one.id) })),
    ...(joined && { joined: [...joined] }),
    satellites: [...(listing?.file.satellites.values() ?? [])].map(named),
  }
}
