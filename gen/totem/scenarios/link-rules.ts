// Written by `npm run gen` from spec/totem/scenarios/link-rules.mu. Do not edit.

import { maker } from '../../../src/core/value.ts'
import type { Path } from '../../totem/knet.ts'

/** The rules of knet's links, MTU search and key change. The scenarios play the host and the peer. */

const Path$ = maker<Path>('peer', 'link')

export const spare: Path = Path$({ peer: 2, link: 0 })

export const best: Path = Path$({ peer: 2, link: 1 })
