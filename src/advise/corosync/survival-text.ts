import type { Survival } from './survival.ts'

/** In the words of somebody who asks what the cluster survives. */
export function survivalText({ nodes, without, stopsWithout, inTurn, halves, starts, device }: Survival): string[] {
  if (nodes === 1) return ['one node: it is the cluster, and goes on as long as it runs']
  const some = (count: number) => `any ${count} of its ${nodes} nodes`
  const goes = without === 0 ? 'does not always go on without a node' : `goes on without ${some(without)}`
  const stops =
    stopsWithout === undefined
      ? ''
      : stopsWithout === 1
        ? 'stops when a node is lost'
        : `stops when ${stopsWithout} are lost at once`
  const losses = without === 0 && stopsWithout === 1 ? [stops] : [goes, ...(stops === '' ? [] : [stops])]
  const half = nodes / 2
  const parted =
    halves &&
    {
      neither: 'both stop',
      both: 'BOTH GO ON, and only fencing keeps them from the same data',
      one: halves.with === undefined ? 'one goes on' : `the one with node ${halves.with} goes on`,
    }[halves.going]
  return [
    `${device ? 'with the votes of the quorum device it ' : ''}${losses.join('; ')}${inTurn === undefined ? '' : `; lost one after the other, ${inTurn} may go`}`,
    ...(parted ? [`split ${half}|${half}: ${parted}`] : []),
    starts === undefined
      ? 'after an outage it does not start, even with all nodes'
      : `after an outage it starts with ${starts === nodes ? `all ${nodes} nodes` : starts === 1 ? 'a single node' : `any ${starts} of ${nodes}`}`,
  ]
}
