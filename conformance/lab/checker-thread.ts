// The thread of `judge.ts`.

import { parentPort } from 'node:worker_threads'
import { memoised } from '../../src/policy/lookup.ts'
import { daemonStacks, loadDaemonSpecs } from '../../src/spec-loader/daemons.ts'
import { loadSpecs, shippedFolder } from '../../src/spec-loader/load.ts'
import { type Laws, lawsOf } from '../checker/traces/laws.ts'
import { conformAcrossReleases } from '../checker/traces/releases.ts'
import { firstHeaderOf } from '../checker/traces/segments.ts'
import type { JudgeRequest } from './judge.ts'

const lawsIn = memoised(async (spec: string | undefined): Promise<Laws> => {
  const { program, diagnostics } = await (spec === undefined ? loadDaemonSpecs() : loadSpecs(spec))
  if (!program) throw new Error(`the specs have errors: ${diagnostics[0]?.message}`)
  return lawsOf(program)
})

parentPort?.on('message', async ({ files, mixed, spec }: JudgeRequest) => {
  const header = firstHeaderOf(files)
  const needsAll = header !== undefined && !daemonStacks.includes(header.stack)
  const laws = await lawsIn(spec ?? (needsAll ? shippedFolder() : undefined))
  parentPort?.postMessage(await conformAcrossReleases(files, { ...laws, mixed }))
})
