import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import {
  checkAgainstRing,
  readSatellitesFile,
  type SatellitesFile,
  type SatellitesFileErrors,
  satellitesIn,
} from '../../runtime/satellites/satellites-file.ts'

/** Reads the satellites of a ring node from `--satellites`, or else from its corosync.conf. */
export function satellitesOf(conf: CorosyncConf, file: string | undefined): SatellitesFile | SatellitesFileErrors {
  if (file === undefined) return satellitesIn(conf)
  if (conf.satellites) return { wrong: [`${conf.file} has a satellites section: remove it, or omit --satellites`] }
  const read = readSatellitesFile(file)
  if ('wrong' in read) return read
  const ids = conf.nodes.map(node => node.id)
  const wrong = checkAgainstRing(read, ids, conf.file)
  return wrong.length > 0 ? { wrong } : read
}
