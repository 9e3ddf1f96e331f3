import type { Survival } from './survival.ts'

/** Describes which failures the cluster survives, one statement per line. */
export function survivalText({ nodes, without, stopsWithout, inTurn, halves, starts, device }: Survival): string[] {
  if (nodes === 1) return ['single node: quorate as long as it runs']
  const some = (count: number) => `any ${count} of its ${nodes} nodes`
  const keeps = without === 0 ? 'may lose quorum when a node is lost' : `keeps quorum without ${some(without)}`
  const stops =
    stopsWithout === undefined
      ? ''
      : stopsWithout === 1
        ? 'loses quorum when a node is lost'
        : `loses quorum when ${stopsWithout} are lost at once`
  const losses = without === 0 && stopsWithout === 1 ? [stops] : [keeps, ...(stops === '' ? [] : [stops])]
  const half = nodes / 2
  const split =
    halves &&
    {
      neither: 'both lose quorum',
      both: 'BOTH KEEP QUORUM (split brain), and only fencing protects the data',
      one: halves.with === undefined ? 'one side keeps quorum' : `the side with node ${halves.with} keeps quorum`,
    }[halves.going]
  return [
    `${device ? 'with the votes of the quorum device it ' : ''}${losses.join('; ')}${inTurn === undefined ? '' : `; it survives the loss of ${inTurn} one at a time`}`,
    ...(split ? [`split ${half}|${half}: ${split}`] : []),
    starts === undefined
      ? 'after an outage it does not gain quorum, even with all nodes'
      : `after an outage it gains quorum with ${starts === nodes ? `all ${nodes} nodes` : starts === 1 ? 'a single node' : `any ${starts} of ${nodes}`}`,
  ]
}
