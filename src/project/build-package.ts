import { existsSync } from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../spec-loader/project.ts'
import { buildDeb } from './deb.ts'
import { manifest } from './pack.ts'
import { buildRpm } from './rpm.ts'

// `npm run deb` and `npm run rpm`.
const [kind, build] = process.argv[2] === 'rpm' ? ['RPM', buildRpm] : ['Debian package', buildDeb]
try {
  const file = build({
    folder: path.join(packageRoot(), 'dist'),
    version: manifest().version,
    nodeLicence: licenceOfNode(),
  })
  process.stdout.write(`wrote ${file}, which contains Node ${process.versions.node}\n`)
} catch (error) {
  process.stderr.write(`cannot build the ${kind}: ${(error as Error).message}\n`)
  process.exitCode = 1
}

function licenceOfNode(): string {
  const places = ['../../LICENSE', '../../share/doc/nodejs/copyright', '../../share/doc/node/LICENSE']
  const found = process.env.MUSTER_NODE_LICENSE ?? places.map(one => path.join(process.execPath, one)).find(existsSync)
  if (found === undefined)
    throw new Error(`the licence of ${process.execPath} is not installed with it: name its file in MUSTER_NODE_LICENSE`)
  return found
}
