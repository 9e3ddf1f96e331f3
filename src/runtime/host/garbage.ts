import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

const collectAfter = 4 * 2 ** 20
let uncollected = 0
let collect: ((options: { readonly type: 'minor' }) => void) | undefined

/**
 * Counts the bytes of short-lived buffers, such as those that Node allocates for each read of a socket. V8 frees them only when
 * 32 MiB have piled up, so a flood would grow a daemon by more than that. A minor collection takes about a millisecond.
 */
export function countGarbage(bytes: number): void {
  uncollected += bytes
  if (uncollected < collectAfter) return
  uncollected = 0
  if (!collect) {
    setFlagsFromString('--expose-gc')
    collect = runInNewContext('gc')
  }
  collect?.({ type: 'minor' })
}

const calmMs = 10_000
let calm: NodeJS.Timeout | undefined

/**
 * Keeps V8's young generation at its size for the next seconds. V8 would enlarge it by up to 30 MB to serve a flood of queries
 * faster, which only the cluster's own work is worth.
 */
export function holdYoungGeneration(): void {
  if (calm) return void calm.refresh()
  setFlagsFromString('--semi-space-growth-factor=1')
  calm = setTimeout(() => {
    calm = undefined
    setFlagsFromString('--semi-space-growth-factor=2')
  }, calmMs).unref()
}
