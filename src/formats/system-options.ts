import type { ConfSection } from './conf-tree.ts'
import { type Context, options } from './options.ts'
import { systemWords } from './vocabulary.ts'

/** corosync.conf(5), "system". A field is absent unless the file sets it. */
export interface SystemConf {
  readonly schedRr?: boolean
  /** A nice value, from -20 to 19. */
  readonly priority?: number
}

export function readSystem(sections: readonly ConfSection[], context: Context): SystemConf {
  const o = options('system', sections, systemWords, context)
  const [schedRr, given] = [o.text('sched_rr'), o.text('priority') ?? '']
  const priority = given === 'max' ? -20 : given === 'min' ? 19 : /^[-+]?\d+$/.test(given) ? Number(given) : undefined
  return {
    ...(schedRr !== undefined && { schedRr: schedRr === 'yes' }),
    ...(priority !== undefined && { priority: Math.max(-20, Math.min(19, priority)) }),
  }
}
