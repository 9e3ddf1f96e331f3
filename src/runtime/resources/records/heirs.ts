import { type HeirsChanged, HeirsChangedShape } from '../../../../gen/cluster/replication/claims.ts'
import { rec } from '../../../core/value.ts'
import { decode, encode } from '../../../trace/values.ts'
import type { Listener } from '../../groups/listeners.ts'
import { replacing } from '../../host/file-work.ts'
import type { ResourceContext } from '../context.ts'
import type { Records } from './records.ts'

const name = 'heirs.json'

export interface HeirsRecord extends Listener {
  /** `isSaved`: the durable state is on disk, and will not change any more. */
  readonly close: (isSaved: boolean) => void
}

/**
 * Hands this node's heirs (see `spec/cluster/replication/claims.mu`) to the next daemon, and to no later one. A failing disk cannot
 * erase a record, so the state folder gets one only at the end. `starts` is the number of earlier starts.
 */
export function heirsRecord(records: Records, starts: number, { sendSignal }: ResourceContext): HeirsRecord {
  const onDisk = records.take(name)
  const found = parsed(records.memory.read(name) ?? onDisk, starts)
  let text: string | undefined
  records.memory.remove(name)

  function keep(signal: HeirsChanged): void {
    text = JSON.stringify({ start: starts + 1, record: encode(HeirsChangedShape, signal) })
    records.hold(name, text)
  }

  return {
    handlerFor: kind => {
      if (kind === 'HeirsChanged') return signal => keep(signal as HeirsChanged)
      return kind === 'FirstCib' && found ? () => sendSignal(rec({ ...found, kind: 'HeirsFound' })) : undefined
    },
    close: isSaved => {
      const last = text
      if (isSaved && last !== undefined) records.store(name, file => replacing(file, last))
    },
  }
}

function parsed(text: string | undefined, starts: number): HeirsChanged | undefined {
  try {
    const { start, record } = JSON.parse(text ?? '')
    const decoded = decode(HeirsChangedShape, record)
    return start === starts && 'value' in decoded ? (decoded.value as HeirsChanged) : undefined
  } catch {
    return undefined
  }
}
