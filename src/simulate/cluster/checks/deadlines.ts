import { deadlinesIn, type LocalDeadline, NodeDeadlines } from '../../../explore/model/node-deadlines.ts'
import { overdueText } from '../../../explore/model/open-goals.ts'
import { loadDaemonSpecs } from '../../../spec-loader/daemons.ts'
import { violate, type World } from '../world.ts'

let shipped: Promise<readonly LocalDeadline[]> | undefined

/** Checks the deadlines that the specs state for each daemon, as `muster conform` does. */
export async function watchDeadlines(world: World): Promise<void> {
  shipped ??= loadDaemonSpecs().then(({ program, diagnostics }) => {
    if (!program) throw new Error(`the specs have errors: ${diagnostics[0]?.message}`)
    return deadlinesIn(program)
  })
  const all = await shipped
  world.observers.push({
    stepsOf: (process, host) => {
      const deadlines = new NodeDeadlines<number>(all, host.node)
      return ({ state }) => {
        const now = world.clock.now()
        const awake = (now - process.stoppedFor) * process.machine.rate
        const missed = process.alive && deadlines.step(host.configured(), state, now, awake)
        if (!missed) return
        const since = `${(missed.goal.since / 1000).toFixed(3)} s`
        violate(world, missed.property.name, `on ${process.machine.name}, ${overdueText(missed.goal, since)}`)
      }
    },
  })
}
