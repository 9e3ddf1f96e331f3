// Written by `npm run gen` from spec/cluster/scenarios/replication.mu. Do not edit.

import { emptySet } from '../../../src/core/ops.ts'
import { maker } from '../../../src/core/value.ts'
import type { Content, Edit, Remark } from '../../cluster/edits.ts'
import { firstRing } from '../../cluster/models/scripted.ts'
import type { Home } from '../../cluster/provenance.ts'
import type { Revision } from '../../cluster/revisions.ts'

/** Requests and edits at one replica. The scenarios play the controller, the disk and another member. */

const Home$ = maker<Home>('name', 'keys', 'nodes', 'firstCib')
const Revision$ = maker<Revision>('ring', 'epoch')
const Remark$ = maker<Remark>('at', 'summary', 'undo', 'bytes')
const Edit$ = maker<Edit>('token', 'base', 'content', 'changed', 'resolves', 'remark', 'bytes')

export const home: Home = Home$({ name: 'shop', keys: emptySet<string>(), nodes: '', firstCib: '' })

/** Each edit takes more than half of the room for the history. (spec/cluster/scenarios/replication.mu:14) */
export function edit(token: string, epoch: number, content: Content): Edit {
  return Edit$({
    token,
    base: Revision$({ ring: firstRing, epoch }),
    content,
    changed: emptySet<string>(),
    resolves: false,
    remark: Remark$({ at: 0, summary: '', undo: '', bytes: 600000 }),
    bytes: 0,
  })
}
