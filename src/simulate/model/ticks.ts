import type { Named, NodeId } from '../../core/machine.ts'
import type { Action } from '../fault.ts'
import type { Sim } from '../sim.ts'
import { type Disturbance, tick, tickSignal } from './runs.ts'

const words: Readonly<Record<Exclude<Action['kind'], 'signal'>, Disturbance>> = {
  ...{ crash: 'Dies', crashWithin: 'Dies', leave: 'Leaves', restart: 'Boots', reboot: 'Boots' },
  ...{ pause: 'Pauses', resume: 'Resumes', split: 'Splits', heal: 'Heals', cut: 'Cuts', mend: 'Heals' },
}

/** Says the signal that `clocks running … tells` names, from now on. Gives what is to be called before each action. */
export function ticking(
  sim: Sim,
  ids: readonly NodeId[],
  kind: string,
  hear: (signal: Named) => void,
): (action: Action) => void {
  let since = 0
  let last: Disturbance = 'Heals'
  const tell = () => hear(tickSignal(kind, sim, ids, since, last))
  const again = () =>
    sim.clock.at(sim.clock.now() + tick, () => {
      tell()
      again()
    })
  again()
  return action => {
    if (action.kind === 'signal') return
    since = sim.clock.now()
    last = words[action.kind]
    tell()
  }
}
