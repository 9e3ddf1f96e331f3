// The thread of `check-traces.ts`.

import { parentPort } from 'node:worker_threads'
import { memoised } from '../../src/policy/lookup.ts'
import { daemonStacks, loadDaemonSpecs } from '../../src/spec-loader/daemons.ts'
import { loadSpecs, shippedFolder } from '../../src/spec-loader/load.ts'
import { linkRelease, type Release } from '../checker/traces/linked-release.ts'
import { conformAcrossReleases } from '../checker/traces/releases.ts'
import { firstHeaderOf } from '../checker/traces/segments.ts'
import type { CheckRequest } from './check-traces.ts'

const releaseIn = memoised(async (spec: string | undefined): Promise<Release> => {
  const { program, diagnostics } = await (spec === undefined ? loadDaemonSpecs() : loadSpecs(spec))
  if (!program) throw new Error(`the specs have errors: ${diagnostics[0]?.message}`)
  return linkRelease(program)
})

parentPort?.on('message', async ({ files, mixed, spec }: CheckRequest) => {
  const header = firstHeaderOf(files)
  const needsAll = header !== undefined && !daemonStacks.includes(header.stack)
  const release = await releaseIn(spec ?? (needsAll ? shippedFolder() : undefined))
  parentPort?.postMessage(await conformAcrossReleases(files, { ...release, mixed }))
})
