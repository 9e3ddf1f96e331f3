// `load FOLDER LISTENER BURST MILLISECONDS SEED` runs inside the suite's namespace, and prints how much of its load arrived.

import { random } from '../../../src/core/random.ts'
import type { Burst, Listener } from './layout.ts'
import { libqbBurst } from './libqb-bursts.ts'
import { streamBurst } from './stream-bursts.ts'
import { targetOf } from './targets.ts'

const [folder, listener, burst, ms, seed] = process.argv.slice(2) as [string, Listener, Burst, string, string]
const r = random(Number(seed))
const reached = await (listener === 'libqb'
  ? libqbBurst(burst, Number(ms), r)
  : streamBurst(targetOf(listener, folder), burst, Number(ms), r))
process.stdout.write(`${reached}\n`)
