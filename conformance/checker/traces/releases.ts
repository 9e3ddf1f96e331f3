import { earlierSpecs } from '../../../src/spec-loader/earlier.ts'
import type { Header } from '../../../src/trace/format.ts'
import { conform, type Selection } from './conform.ts'
import { releaseOf } from './headers.ts'
import type { Judgement } from './judgement.ts'
import { linkRelease, type Release } from './linked-release.ts'

/** Checks each incarnation against the specs of the release that recorded it. Earlier releases are loaded when a header needs them. */
export async function conformAcrossReleases(
  files: readonly string[],
  release: Release,
  selection: Selection & { readonly model?: string | undefined } = {},
): Promise<Judgement> {
  const others: Release[] = []
  for (;;) {
    const unknown: Header[] = []
    const judgement = conform(
      files,
      { ...release, others },
      { ...selection, onUnknown: header => unknown.push(header) },
    )
    const [header] = unknown
    const program = header && (await earlierSpecs(header.stack, header.machines))
    const found = program && (await linkRelease(program, selection.model))
    if (!header || !found || !releaseOf(header, found)) return judgement
    // A later load may have more stacks of the same release, and is then preferred.
    others.unshift(found)
  }
}
