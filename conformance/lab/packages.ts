import { writeFileSync } from 'node:fs'
import path from 'node:path'
import type { PackageOptions } from '../../src/project/package-files.ts'
import { packageVersion } from '../../src/spec-loader/project.ts'

/** The options for a package that only a test installs. Some installations of Node.js lack its licence, so a notice takes its place. */
export function forTests(folder: string, version: string = packageVersion()): PackageOptions {
  const nodeLicence = path.join(folder, 'LICENSE-nodejs')
  writeFileSync(
    nodeLicence,
    'This package was built for a test, and lacks the licence of Node.js. Do not distribute it.\n',
  )
  return { folder, version, nodeLicence }
}
