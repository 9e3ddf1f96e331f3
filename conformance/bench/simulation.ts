import { type App, loadModel, type Model, simulate } from '../../src/api/runtime.ts'
import { example } from '../../src/runtime/model/testing/examples.ts'

const customer: App = async node => {
  while (node.group === 'clients') {
    node.signal({ kind: 'Want' })
    await node.once('Got')
    await node.sleep(1000 * node.random())
  }
}

/** Measures simulated time per CPU time, with faults, codec and properties. The cost depends on steps, not on simulated time. */
export async function benchSimulation(line: (what: string, value: string) => void): Promise<void> {
  const cases: [string, Model, number, App?][] = [
    ['a lease of 1 s, three nodes, interpreted', await example('Leases'), 1000],
    ['a server and two apps that ask twice a second, interpreted', await example('Tickets'), 1000, customer],
    ['ring and quorum, three nodes, generated', await loadModel('Three'), 100],
  ]
  for (const [what, model, runs, app] of cases) {
    const before = process.cpuUsage()
    const { simulated, steps, found, report } = await simulate(model, { app, seed: 1, runs })
    if (found) throw new Error(report)
    const { user, system } = process.cpuUsage(before)
    const ms = (user + system) / 1000
    line(what, `${Math.round(simulated / ms)} times real time, ${Math.round((1000 * steps) / ms)} steps/s`)
  }
}
