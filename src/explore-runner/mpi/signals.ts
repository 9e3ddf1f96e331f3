import { endAll } from '../drive.ts'
import type { Launch } from './launcher.ts'

/** The interval between clock readings, and the gap between them that indicates a suspension of the process. */
const [tickMs, suspensionMs] = [100, 700]

/**
 * Makes signals end the work as Ctrl-C does. A launcher also sends SIGTERM when a rank has died, and gives no other notice. After
 * SIGTERM a long wait therefore times out, and so do all later ones. Returns that test for a wait in milliseconds.
 */
export function handleSignals({ grace, abrupt }: Launch): (waited: number) => boolean {
  let terminated = Number.POSITIVE_INFINITY
  let lost = false
  const terminate = () => {
    terminated = Math.min(terminated, performance.now())
    endAll()
  }
  process.on('SIGINT', endAll).on('SIGUSR2', endAll).on('SIGTERM', terminate)
  if (abrupt) onSpuriousContinue(terminate)
  return waited => {
    lost ||= Math.min(waited, performance.now() - terminated) > (1000 * grace) / 3
    return lost
  }
}

/** Open MPI sends SIGCONT one grace period before SIGTERM. A SIGCONT that ends a suspension is ignored. */
function onSpuriousContinue(then: () => void): void {
  let [earlier, latest] = [performance.now(), performance.now()]
  setInterval(() => {
    ;[earlier, latest] = [latest, performance.now()]
  }, tickMs).unref()
  process.on('SIGCONT', () => {
    if (performance.now() - earlier < suspensionMs) then()
  })
}
