import { reasonsOf } from '../../gen/policy/assign/node-scores.ts'
import type { Resource } from '../../gen/policy/state.ts'
import type { Decision } from './decide.ts'
import { longName } from './names.ts'

const infinity = 1_000_000

export function scoreText(score: number): string {
  return score >= infinity ? 'INFINITY' : score <= -infinity ? '-INFINITY' : String(score)
}

/** The scores by which resources were assigned and instances promoted, as crm_simulate shows them. */
export function scoresText({ work, input }: Decision): string {
  const resource = (id: number) => longName(work.resources.at(id) as Resource)
  const assigned = work.shown.items.flatMap(({ sort, resource: id, scores }) =>
    scores.items.flatMap((score, host) =>
      score === null
        ? []
        : [
            `pcmk__${sort.toLowerCase()}_assign: ${resource(id)} allocation score on ${input.nodes[host]?.name}: ${scoreText(score)}`,
          ],
    ),
  )
  const promoted = work.chosen.items.map(
    ({ resource: id, host, score }) =>
      `${resource(id)} promotion score ${host === null ? '(inactive)' : `on ${input.nodes[host]?.name}`}: ${scoreText(score)}`,
  )
  return [...assigned, ...promoted].map(line => `${line}\n`).join('')
}

/** One contribution to the score of a resource on a node. */
interface ScoreReason {
  readonly node: string
  readonly score: string
  readonly because: string
}

export interface Placement {
  readonly resource: string
  readonly node?: string
  readonly scores: Readonly<Record<string, string>>
  readonly reasons: readonly ScoreReason[]
}

/** The node, scores and score contributions of each primitive of a resource. The result is empty for an unknown name. */
export function placementsOf({ work, input }: Decision, name: string): readonly Placement[] {
  const nodeName = (host: number) => input.nodes[host]?.name ?? ''
  const under = (id: number): readonly number[] => {
    const members = work.resources.at(id)?.members.items ?? []
    return members.length === 0 ? [id] : members.flatMap(under)
  }
  const asked = work.resources.items.flatMap((one, id) =>
    one.name === name || longName(one) === name ? under(id) : [],
  )
  return [...new Set(asked)].map(id => {
    const resource = work.resources.at(id) as Resource
    const last = work.shown.items.findLast(shown => shown.resource === id)?.scores ?? resource.scores
    return {
      resource: longName(resource),
      ...(resource.place !== null && { node: nodeName(resource.place) }),
      scores: Object.fromEntries(
        last.items.flatMap((score, host) => (score === null ? [] : [[nodeName(host), scoreText(score)]])),
      ),
      reasons: reasonsOf(work, id).items.map(({ host, score, because }) => ({
        node: nodeName(host),
        score: scoreText(score),
        because,
      })),
    }
  })
}
