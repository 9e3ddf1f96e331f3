import { readdirSync } from 'node:fs'
import { homedir } from 'node:os'
import path from 'node:path'

/**
 * Up to release 0.5.0 a satellite had no unit, and kept its state below its working folder. That is `/` for a unit of the operator's own,
 * and usually the home folder otherwise.
 */
export function earlierSatelliteFolders(): readonly string[] {
  return [...new Set([process.cwd(), '/', homedir()])].flatMap(base => {
    const parent = path.join(base, '.muster')
    try {
      return readdirSync(parent).flatMap(name => (/^satellite-\d+$/.test(name) ? [path.join(parent, name)] : []))
    } catch {
      return []
    }
  })
}
