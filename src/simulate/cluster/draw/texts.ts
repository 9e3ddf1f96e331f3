import type { Random } from '../../../core/random.ts'
import { layoutEdits } from '../layouts.ts'
import type { Fault, Kind } from '../schedule.ts'
import { namesIn, type Setup } from '../setup.ts'

/** At some single sites, two operators keep further resources in a text. */
export function withTexts(r: Random, setup: Setup): Setup {
  const isPlain = !setup.booth && !setup.troubled && !setup.spares && !setup.sites[0]?.hasDrbd
  return isPlain && r.chance(0.35) ? { ...setup, texts: true, summary: `${setup.summary}; a text` } : setup
}

/** These commands replace the whole CIB by one that may lack the resources of the text. */
const replacing: readonly Kind[] = ['replace', 'old-export', 'maintenance', 'rollback']

export function overwritesText({ texts }: Setup, { kind }: Fault): boolean {
  return texts === true && replacing.includes(kind)
}

/** Draws commands that are far enough apart for a dry run, and pairs that overlap. Some are followed by the loss of a node. */
export function drawTexts(r: Random, setup: Setup, duration: number): Fault[] {
  if (!setup.texts) return []
  const names = setup.sites.flatMap(namesIn)
  const command = (at: number, kind: Kind, action: string): Fault => ({
    at,
    kind,
    action,
    on: [r.pick(names)],
    ms: 0,
    amount: r.between(1, 2 ** 20),
  })
  const drawn = (at: number): Fault =>
    r.chance(0.65)
      ? command(at, r.chance(0.15) ? 'apply-and-die' : 'apply', r.pick(layoutEdits))
      : command(at, 'hold', r.pick(['disable', 'disable', 'maintenance', 'ban', 'release']))
  const faults = [5000, 7000, 9000].map(at => command(at, 'apply', 'add'))
  for (let at = r.between(11_000, 14_000); at < 1.5 * duration; at += r.between(3000, 9000)) {
    faults.push(drawn(at))
    if (r.chance(0.3)) faults.push(drawn(at + r.between(0, 400)))
    if (r.chance(0.08))
      faults.push({
        at,
        kind: r.pick(['kill', 'power-off']),
        on: [r.pick(names)],
        when: 'stop',
        aim: 'emitter',
        ms: 3000,
      })
  }
  return faults
}
