import { earlierSpecs } from '../../../src/spec-loader/earlier.ts'
import type { Header } from '../../../src/trace/format.ts'
import { conform, type Selection } from './conform.ts'
import { releaseOf } from './headers.ts'
import type { Judgement } from './judgement.ts'
import { type Laws, lawsOf } from './laws.ts'

/** Checks each incarnation against the specs of the release that recorded it. Earlier releases are loaded when a header needs them. */
export async function conformAcrossReleases(
  files: readonly string[],
  laws: Laws,
  selection: Selection & { readonly model?: string | undefined } = {},
): Promise<Judgement> {
  const others: Laws[] = []
  for (;;) {
    const unknown: Header[] = []
    const judgement = conform(files, { ...laws, others }, { ...selection, onUnknown: header => unknown.push(header) })
    const [header] = unknown
    const program = header && (await earlierSpecs(header.stack, header.machines))
    const release = program && (await lawsOf(program, selection.model))
    if (!header || !release || !releaseOf(header, release)) return judgement
    // A later load may have more stacks of the same release, and is then preferred.
    others.unshift(release)
  }
}
