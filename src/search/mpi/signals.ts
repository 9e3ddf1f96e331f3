import { endAll } from '../drive.ts'
import type { Launch } from './launcher.ts'

/** Milliseconds between two looks at the clock, and the gap between them that may have been a suspension. */
const [tickMs, suspensionMs] = [100, 700]

/**
 * Signals end the work as Ctrl-C does. A launcher sends SIGTERM also when a rank has died, and nothing else tells of that: so
 * afterwards a long wait is hopeless, and so are all later ones. Gives what says so of a wait in milliseconds.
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

/** Open MPI sends SIGCONT one period of grace before SIGTERM. One that ends a suspension means nothing. */
function onSpuriousContinue(then: () => void): void {
  let [earlier, latest] = [performance.now(), performance.now()]
  setInterval(() => {
    ;[earlier, latest] = [latest, performance.now()]
  }, tickMs).unref()
  process.on('SIGCONT', () => {
    if (performance.now() - earlier < suspensionMs) then()
  })
}
