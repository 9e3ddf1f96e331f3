// Written by `npm run gen` from spec/survival/reaction.mu. Do not edit.

import {
  alter,
  append,
  concat,
  dropKeys,
  emptyMap,
  emptySet,
  first,
  get,
  has,
  indices,
  keysOf,
  mapValues,
  only,
  pairs,
  size,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import {
  type Ending,
  type Job,
  type Own,
  ended,
  forgiven,
  forgotten,
  isProbe,
  ownOf,
  runs,
  sorted,
  unwatched,
} from '../cluster/outcomes.ts'
import { down, present, updated } from '../cluster/peers.ts'
import { type Deed, DeedShape, type Step, StepShape, stepsIn } from '../cluster/steps.ts'
import type { Cib, Failures, History, Promotion } from '../policy/cib.ts'
import { type Transition, schedule } from '../policy/scheduler.ts'
import type { Work_ } from '../policy/state.ts'
import { isSatellite } from '../policy/unpack/nodes.ts'
import { merged, nobody, truth } from '../policy/values.ts'
import { type Fencer, confirms } from '../survival/fencer.ts'
import {
  type Defect,
  DefectShape,
  type Situation,
  SituationShape,
  flagged,
  kindOf,
  recounted,
} from '../survival/situation.ts'
import { type Survey, SurveyShape, surveyOf } from '../survival/survey.ts'

/**
 * One transition of a cluster: what the policy engine plans, and what comes of it. All succeeds that is not broken.
 */

const file = 'spec/survival/reaction.mu'
const { itemAt, min, replaceAt, round, valueAt } = partialOps(file)

/**
 * Depends on the CIB alone, so it can be remembered. A cluster at rest has no steps.
 * (spec/survival/reaction.mu:16)
 */
export type Plan = Rec & { readonly steps: SortedMap<number, Step>; readonly survey: Survey }

/** A resource on a node. (spec/survival/reaction.mu:19) */
export type Copy = Rec & { readonly name: string; readonly host: number }

/** A fencing of a node; with `on`, an unfencing. (spec/survival/reaction.mu:22) */
export type Request = Rec & { readonly host: number; readonly on: boolean }

/**
 * `done`: in its order. `unanswered`: what no device could do. `failed`: the defects that were met.
 * (spec/survival/reaction.mu:25)
 */
export type Round = Rec & {
  readonly at: Situation
  readonly done: List<Deed>
  readonly unanswered: SortedSet<Request>
  readonly failed: SortedSet<Defect>
}

export const PlanShape: RecordShape = {
  kind: 'record',
  name: 'Plan',
  tag: false,
  fields: [
    { name: 'steps', shape: { kind: 'map', key: { kind: 'int' }, of: StepShape } },
    { name: 'survey', shape: SurveyShape },
  ],
}

export const CopyShape: RecordShape = {
  kind: 'record',
  name: 'Copy',
  tag: false,
  fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'host', shape: { kind: 'int' } }],
}

export const RequestShape: RecordShape = {
  kind: 'record',
  name: 'Request',
  tag: false,
  fields: [{ name: 'host', shape: { kind: 'int' } }, { name: 'on', shape: { kind: 'bool' } }],
}

export const RoundShape: RecordShape = {
  kind: 'record',
  name: 'Round',
  tag: false,
  fields: [
    { name: 'at', shape: SituationShape },
    { name: 'done', shape: { kind: 'list', of: DeedShape } },
    { name: 'unanswered', shape: { kind: 'set', of: RequestShape } },
    { name: 'failed', shape: { kind: 'set', of: DefectShape } },
  ],
}

const Plan$ = maker<Plan>('steps', 'survey')
const Releases$ = maker<Deed>('kind', 'host')
const Round$ = maker<Round>('at', 'done', 'unanswered', 'failed')
const Request$ = maker<Request>('host', 'on')
const Defect$ = maker<Defect>('name', 'host', 'task')
const Copy$ = maker<Copy>('name', 'host')
const Ending$ = maker<Ending>('status', 'code', 'at', 'reason')
const Promotion$ = maker<Promotion>('name', 'number', 'score')

export const usualWish: number = 5

/** spec/survival/reaction.mu:27 */
export function planOf(cib: Cib): Plan {
  const transition = schedule(cib)
  const steps = mapValues(feasible(transition), (s, id) => withGuests(transition.work, id, s))
  const resting = steps.values.every(s2 => !changes(s2.deed))
  return Plan$({ steps: resting ? emptyMap<number, Step>() : steps, survey: surveyOf(transition.work, resting) })
}

/**
 * In an invalid transition some steps wait for an action that is not in the graph, or for each other. They are never taken.
 * (spec/survival/reaction.mu:35)
 */
export function feasible(transition: Transition): SortedMap<number, Step> {
  const all = stepsIn(transition)
  const stuck = setOf<number>(transition.synapses.items.filter(s => size(s.missing) !== 0).map(s => s.action))
  let left: SortedMap<number, Step> = dropKeys(all, stuck)
  let ready: SortedSet<number> = readyIn(left, stuck)
  for (let turn = 0; size(ready) !== 0; turn++) {
    round(turn, 100000, '40:3')
    left = dropKeys(left, ready)
    ready = readyIn(left, stuck)
  }
  return dropKeys(dropKeys(all, stuck), keysOf(left))
}

/**
 * The fencing of a guest is only an event of the graph, but all that ran there has ended by then.
 * (spec/survival/reaction.mu:48)
 */
export function withGuests(work: Work_, id: number, step: Step): Step {
  const action = itemAt(work.actions, id, '49:16')
  return action.task === 'Fence' && action.pseudo
    ? alter(step, { deed: Releases$({ kind: 'Releases', host: action.host ?? 0 }) })
    : step
}

/** spec/survival/reaction.mu:53 */
export function changes(deed: Deed): boolean {
  if (deed.kind === 'Passes') return false
  if (deed.kind === 'Runs') {
    const { job } = deed
    return job.task !== 'notify'
  }
  return true
}

/**
 * A cluster that still finds something to do after so many transitions is taken never to rest. A start may be tried on each node.
 * (spec/survival/reaction.mu:60)
 */
export function mostRounds(cib: Cib): number {
  return 12 + 2 * size(cib.nodes)
}

/**
 * Each step after those that it waits for. A failed operation aborts the transition; a failed fencing holds up what waits for it.
 * (spec/survival/reaction.mu:63)
 */
export function carriedOut(given2: Situation, plan: Plan, fencer: Fencer): Round {
  let round2: Round = Round$({
    at: given2,
    done: List.of<Deed>(),
    unanswered: emptySet<Request>(),
    failed: emptySet<Defect>(),
  })
  let left: SortedMap<number, Step> = plan.steps
  let stuck: SortedSet<number> = emptySet<number>()
  let ready: SortedSet<number> = readyIn(left, stuck)
  for (let turn = 0; size(ready) !== 0 && size(round2.failed) === 0; turn++) {
    round(turn, 100000, '68:3')
    for (const id of ready.items) {
      const deed = valueAt(left, id, '70:13').deed
      matched: {
        if (deed.kind === 'Fences') {
          const { host: h, action } = deed
          if (!confirms(fencer, round2.at, h) && (action !== 'on' || size(round2.at.silent) !== 0)) {
            stuck = union(stuck, setOf<number>([id]))
            round2 = alter(round2, {
              unanswered: union(round2.unanswered, setOf<Request>([Request$({ host: h, on: action === 'on' })])),
            })
            break matched
          }
        }
        {
          if (changes(deed)) {
            round2 = did(round2, deed, plan.survey)
          }
          break matched
        }
      }
    }
    left = dropKeys(left, ready)
    ready = readyIn(left, stuck)
  }
  return round2
}

/** spec/survival/reaction.mu:86 */
export function readyIn(left: SortedMap<number, Step>, stuck: SortedSet<number>): SortedSet<number> {
  const open = union(keysOf(left), stuck)
  return setOf<number>(pairs(left).filter(([id, s]) => !s.after.items.some(a => has(open, a))).map(([id, s]) => id))
}

/** spec/survival/reaction.mu:91 */
export function did(given2: Round, deed: Deed, survey: Survey): Round {
  let round2: Round = alter(given2, { done: append(given2.done, deed) })
  const at2 = given2.at
  if (deed.kind === 'Passes') {
    // there is nothing to do
  } else if (deed.kind === 'Runs') {
    const { host: h, job } = deed
    const defect = Defect$({ name: job.name, host: h, task: taskOf(job) })
    const known = recorded(ownAt(at2, h), alter(job, { task: defect.task }))
    if (has(at2.defects, defect)) {
      round2 = alter(round2, { at: broke(at2, h, known, survey) })
      round2 = alter(round2, { failed: union(round2.failed, setOf<Defect>([defect])) })
    } else if (job.task !== 'migrate_to') {
      round2 = alter(round2, { at: succeeded(at2, h, known, survey) })
    }
  } else if (deed.kind === 'Ends') {
    const { host: h2, job: job2 } = deed
    round2 = alter(round2, { at: knowing(at2, h2, unwatched(sorted(ownAt(at2, h2)), recorded(ownAt(at2, h2), job2))) })
  } else if (deed.kind === 'Forgives') {
    const { host: h3, name: name2 } = deed
    round2 = alter(round2, { at: knowing(at2, h3, forgiven(ownAt(at2, h3), name2)) })
  } else if (deed.kind === 'Forgets') {
    const { host: h4, name: name3 } = deed
    round2 = alter(round2, { at: knowing(at2, h4, forgotten(ownAt(at2, h4), name3)) })
  } else if (deed.kind === 'Fences') {
    const { host: h5, action } = deed
    round2 = alter(round2, { at: action === 'on' ? admitted(at2, h5) : gone(at2, h5) })
  } else {
    const { host: h6 } = deed
    round2 = alter(round2, { at: gone(at2, h6) })
  }
  return round2
}

/** A live migration and a reload leave behind what a start does. (spec/survival/reaction.mu:116) */
export function taskOf(job: Job): string {
  return job.task === 'migrate_from' || job.task === 'reload-agent' ? 'start' : job.task
}

/** What was stopped or demoted; a live migration interrupts nothing. (spec/survival/reaction.mu:119) */
export function interrupted(done2: List<Deed>): SortedSet<Copy> {
  let ceased: SortedSet<Copy> = emptySet<Copy>()
  let migrated: SortedSet<Copy> = emptySet<Copy>()
  for (const deed of done2.items) {
    matched: {
      if (deed.kind === 'Runs') {
        const { host: h, job } = deed
        if (job.task === 'stop' || job.task === 'demote') {
          ceased = union(ceased, setOf<Copy>([Copy$({ name: job.name, host: h })]))
          break matched
        }
      }
      if (deed.kind === 'Runs') {
        const { host: h2, job: job2 } = deed
        if (job2.task === 'migrate_to') {
          migrated = union(migrated, setOf<Copy>([Copy$({ name: job2.name, host: h2 })]))
          break matched
        }
      }
      {
        // nobody notices
        break matched
      }
    }
  }
  return without(ceased, migrated)
}

/** spec/survival/reaction.mu:135 */
export function ownAt(at2: Situation, h: number): Own {
  return ownOf(itemAt(at2.cib.nodes, h, '135:46'))
}

/** spec/survival/reaction.mu:137 */
export function knowing(at2: Situation, h: number, own: Own): Situation {
  let at3: Situation = at2
  const node = itemAt(at3.cib.nodes, h, '138:14')
  at3 = alter(at3, {
    cib: alter(at3.cib, {
      nodes: replaceAt(
        at3.cib.nodes,
        h,
        kindOf(node) === 'cluster' || isSatellite(node) ? updated(node, own) : present(node, own),
        '139:3',
      ),
    }),
  })
  return at3
}

/**
 * Older clusters recorded the instances of a clone under numbers, though all are alike.
 * (spec/survival/reaction.mu:143)
 */
export function recorded(own: Own, job: Job): Job {
  if (job.number !== null) {
    return job
  }
  const mine = new List<History>(own.histories.items.filter(h => h.name === job.name))
  const h2 = first(concat(new List<History>(mine.items.filter(h3 => runs(h3.outcomes))), mine))
  if (h2 !== null) return alter(job, { number: h2.number })
  return job
}

/**
 * A reboot mends what was broken on a node. Only ring nodes and satellites wait for somebody to bring them back.
 * (spec/survival/reaction.mu:153)
 */
export function gone(given2: Situation, h: number): Situation {
  let at2: Situation = alter(given2, { defects: only(given2.defects, d => d.host !== h) })
  const node = alter(flagged(down(itemAt(at2.cib.nodes, h, '155:27')), '#node-unfenced', false), {
    promotions: List.of<Promotion>(),
  })
  if (kindOf(node) === 'cluster' || isSatellite(node)) {
    at2 = alter(at2, { cib: alter(at2.cib, { nodes: replaceAt(at2.cib.nodes, h, node, '157:5') }) })
    return recounted(alter(at2, { away: union(at2.away, setOf<number>([h])) }))
  }
  at2 = alter(at2, {
    cib: alter(at2.cib, {
      nodes: replaceAt(at2.cib.nodes, h, flagged(node, '#fenced', kindOf(node) === 'remote'), '160:3'),
    }),
  })
  return at2
}

/** spec/survival/reaction.mu:164 */
export function admitted(at2: Situation, h: number): Situation {
  let at3: Situation = at2
  at3 = alter(at3, {
    cib: alter(at3.cib, {
      nodes: replaceAt(
        at3.cib.nodes,
        h,
        flagged(flagged(itemAt(at3.cib.nodes, h, '165:38'), '#node-unfenced', true), '#device-changed', false),
        '165:3',
      ),
    }),
  })
  return at3
}

/** spec/survival/reaction.mu:168 */
export function succeeded(given2: Situation, h: number, job: Job, survey: Survey): Situation {
  const own = ownAt(given2, h)
  const found = isProbe(job) &&
    own.histories.items.some(one => one.name === job.name && one.number === job.number && runs(one.outcomes))
  const ending = Ending$({ status: 0, code: found ? 0 : job.expected, at: given2.cib.now, reason: '' })
  const at2 = knowing(given2, h, ended(sorted(own), job, ending, true))
  if (job.task === 'stop') {
    return withdrawn(at2, h, job)
  }
  if (job.task !== 'start') {
    return at2
  }
  if (job.type === 'remote') {
    return connected(at2, job.name)
  }
  const s = get(survey.services, job.name)
  if (s !== null) {
    if (s.promotable) {
      return wishing(at2, h, job)
    }
  }
  {
    return at2
  }
}

/** spec/survival/reaction.mu:184 */
export function connected(at2: Situation, name2: string): Situation {
  let at3: Situation = at2
  for (const h of indices(at3.cib.nodes).items) {
    const node = itemAt(at3.cib.nodes, h, '186:16')
    if (node.name === name2) {
      at3 = alter(at3, {
        cib: alter(at3.cib, {
          nodes: replaceAt(at3.cib.nodes, h, flagged(present(node, ownOf(node)), '#fenced', false), '188:7'),
        }),
      })
    }
  }
  return at3
}

/** An instance that stops no longer asks to be promoted. A refusal stays. (spec/survival/reaction.mu:194) */
export function withdrawn(at2: Situation, h: number, job: Job): Situation {
  let at3: Situation = at2
  at3 = alter(at3, {
    cib: alter(at3.cib, {
      nodes: replaceAt(
        at3.cib.nodes,
        h,
        alter(itemAt(at3.cib.nodes, h, '195:3'), {
          promotions: new List<Promotion>(
            itemAt(at3.cib.nodes, h, '197:14').promotions.items.filter(
              p => p.name !== job.name || p.number !== job.number || p.score < 0
            ),
          ),
        }),
        '195:3',
      ),
    }),
  })
  return at3
}

/**
 * An instance that starts asks to be promoted, but no more than any other does. In a container it may do so in its host's name.
 * (spec/survival/reaction.mu:205)
 */
export function wishing(at2: Situation, h: number, job: Job): Situation {
  let at3: Situation = at2
  let score: number = usualWish
  for (const node of at3.cib.nodes.items) {
    score = min(
      concat(
        List.of<number>(score),
        new List<number>(node.promotions.items.filter(p => p.name === job.name && p.score > 0).map(p => p.score)),
      ),
      '208:14',
    )
  }
  for (const n of (kindOf(itemAt(at3.cib.nodes, h, '210:22')) === 'container'
    ? indices(at3.cib.nodes)
    : List.of<number>(h)).items) {
    if (!itemAt(at3.cib.nodes, n, '211:16').promotions.items.some(
      p2 => p2.name === job.name && (job.number === null || p2.number === job.number)
    )) {
      at3 = alter(at3, {
        cib: alter(at3.cib, {
          nodes: replaceAt(
            at3.cib.nodes,
            n,
            alter(itemAt(at3.cib.nodes, n, '212:7'), {
              promotions: append(
                itemAt(at3.cib.nodes, n, '213:9').promotions,
                Promotion$({ name: job.name, number: job.number, score }),
              ),
            }),
            '212:7',
          ),
        }),
      })
    }
  }
  return at3
}

/**
 * A start that is not fatal is tried again until the threshold is reached: these attempts are taken at once. Without a
 * threshold they are not counted, so that the situation repeats. (spec/survival/reaction.mu:222)
 */
export function broke(at2: Situation, h: number, job: Job, survey: Survey): Situation {
  const fatal = job.task === 'stop' || truth(merged(at2.cib.settings, nobody), 'start-failure-is-fatal', true)
  const own = ended(sorted(ownAt(at2, h)), job, Ending$({ status: 0, code: 1, at: at2.cib.now, reason: '' }), fatal)
  return knowing(
    at2,
    h,
    fatal ? own : withCount(own, job.name, Math.max(1, valueAt(survey.services, job.name, '225:80').threshold)),
  )
}

/** spec/survival/reaction.mu:228 */
export function withCount(own: Own, name2: string, count: number): Own {
  return alter(own, {
    failures: new List<Failures>(own.failures.items.map(f => f.name === name2 ? alter(f, { count }) : f)),
  })
}
