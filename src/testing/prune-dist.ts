import { existsSync, readdirSync, rmSync } from 'node:fs'
import path from 'node:path'

// A step of the build. The compiler leaves the output of moved sources behind, and the package would ship it.
const dist = path.resolve(import.meta.dirname, '..', '..')
const output = /\.(?:js|d\.ts)$/

for (const top of ['src', 'gen', 'conformance'])
  for (const name of readdirSync(path.join(dist, top), { recursive: true, encoding: 'utf8' }))
    if (output.test(name) && !existsSync(path.join(dist, '..', top, name.replace(output, '.ts'))))
      rmSync(path.join(dist, top, name))
