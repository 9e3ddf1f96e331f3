import path from 'node:path'
import { packageRoot } from '../spec-loader/project.ts'
import { buildDeb } from './deb.ts'

// `npm run deb`.
try {
  process.stdout.write(
    `wrote ${buildDeb(path.join(packageRoot(), 'dist'))}, which contains Node ${process.versions.node}\n`,
  )
} catch (error) {
  process.stderr.write(`cannot build the Debian package: ${(error as Error).message}\n`)
  process.exitCode = 1
}
