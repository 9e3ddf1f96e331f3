import type { FieldRead } from '../model/closed.ts'
import type { Monitors } from '../state/monitors.ts'
import { equalNumbers, packed } from '../tables/packing.ts'
import { Interner } from '../tables/pairs.ts'
import { type CounterState, canonicalOrder, encode, mergeGroups, permuted } from './counter-state.ts'
import { NotSymmetric } from './payloads.ts'
import { projectionOf } from './projection.ts'
import type { LocalStep } from './template.ts'
import type { Templates } from './templates.ts'

/**
 * The bisimulation class of a template, which is a local state up to a renaming of nodes. A bucket is a set of peers
 * that the template cannot distinguish. `signatures` holds, for each bucket, an id of all that properties can observe
 * about its nodes now or after any timers. `search.ts` in this folder defines the other terms.
 */
interface BisimulationClass {
  readonly id: number
  readonly signatures: readonly number[]
}

/** The observable effect of a timer: a text for its target class and emissions, and a signature for each bucket. */
interface TimerEffect {
  readonly text: string
  readonly signatures: readonly number[]
}

/**
 * Computes bisimulation classes of local states in a final ring: one that contains all nodes, and that no remaining
 * fault or command can change. Once its messages are delivered, only timers fire. If none of them sends a
 * message, the nodes no longer interact, and most of their data about peers is never read again.
 *
 * The class of a template consists of its projection on the variables that properties read and, for each timer, the
 * emitted signals and the class of the target. Templates of one class therefore look the same to all properties, and
 * match each other's steps. The recursion handles only acyclic behaviour; a template without a class is never merged.
 */
export class Bisimulation {
  readonly #templates: Templates
  readonly #reads: readonly FieldRead[]
  readonly #monitors: Monitors
  readonly #texts = new Interner<true>()
  readonly #cache = new Map<number, BisimulationClass | undefined>()
  readonly #inProgress = new Set<number>()

  /** `reads` lists the variables that any property reads. */
  constructor(templates: Templates, reads: readonly FieldRead[], monitors: Monitors) {
    this.#templates = templates
    this.#reads = reads
    this.#monitors = monitors
  }

  /**
   * Returns the class of a template. Returns `undefined` if the node is down, or if its timers can send a message, make
   * it shut down (`gone after`), run in a cycle, or have an effect that depends on which member is the leader, that is,
   * first in the order of node ids.
   */
  classOf(template: number): BisimulationClass | undefined {
    if (this.#cache.has(template)) return this.#cache.get(template)
    if (this.#inProgress.has(template)) return undefined
    this.#inProgress.add(template)
    const result = this.#compute(template)
    this.#inProgress.delete(template)
    this.#cache.set(template, result)
    return result
  }

  /**
   * Returns a key that only bisimilar global states share. Returns `undefined` if some group of nodes has no class, or
   * has a non-zero status, which means that it is in an open ring or has undelivered messages.
   */
  keyOf({ groups, relation }: CounterState): string | undefined {
    const classes: BisimulationClass[] = []
    for (const { template, status } of groups) {
      const found = status === 0 ? this.classOf(template) : undefined
      if (!found) return undefined
      classes.push(found)
    }
    const quotient = groups.map(({ nodes }, i) => ({
      template: (classes[i] as BisimulationClass).id,
      block: 0,
      status: 0,
      nodes,
    }))
    const signatures = relation.map((row, i) =>
      row.map(b => (b < 0 ? b : ((classes[i] as BisimulationClass).signatures[b] as number))),
    )
    const merged = mergeGroups(quotient, signatures)
    return packed(encode(permuted(merged, canonicalOrder(merged))))
  }

  #compute(template: number): BisimulationClass | undefined {
    const { next, to } = this.#templates.betweenRings(template)
    if (next !== template) {
      const target = this.classOf(next)
      return target && { id: target.id, signatures: to.map(b => target.signatures[b] as number) }
    }
    const { role, local, up, leaves } = this.#templates.at(template)
    if (leaves || !up) return undefined
    const { text, signatures: observed } = projectionOf(this.#templates, template, this.#reads)
    const texts = [`${role}`, text]
    const signatures = observed.map(one => [one])
    for (const input of this.#templates.locals(role).states.at(local).timers) {
      const effect = this.#timerEffect(template, input)
      if (!effect) return undefined
      texts.push(`${input} ${effect.text}`)
      for (const [b, signature] of effect.signatures.entries()) signatures[b]?.push(`${signature}`)
    }
    return {
      id: this.#texts.id(texts.join('|'), () => true),
      signatures: signatures.map(one => this.#texts.id(one.join('|'), () => true)),
    }
  }

  /** Returns the effect of a timer. If the step needs the leader, all possible leaders must give the same effect. */
  #timerEffect(template: number, input: number): TimerEffect | undefined {
    const step = ifSymmetric(() => this.#templates.take(template, input))
    if (step) return this.#stepEffect(step)
    const [effect, ...others] = this.#templates
      .at(template)
      .buckets.map((_, leader) => this.#timerEffectWithLeader(template, leader, input))
    return effect && others.every(other => other && sameEffect(effect, other)) ? effect : undefined
  }

  /**
   * Returns the effect of a timer if the leader is in the bucket `leader`. That bucket splits: `named` gives the new
   * bucket of the leader, and `unnamed` those of all other nodes, or -1 where none remain. Both halves must end with
   * the same signature.
   */
  #timerEffectWithLeader(template: number, leader: number, input: number): TimerEffect | undefined {
    const { next, unnamed, named } = this.#templates.withLeader(template, leader)
    const step = ifSymmetric(() => this.#templates.take(next, input))
    const effect = step && this.#stepEffect(step)
    if (!effect) return undefined
    const signatureOf = (b: number) => (b < 0 ? b : (effect.signatures[b] as number))
    const [signatures, ofLeader] = [[...unnamed].map(signatureOf), signatureOf(named[leader] as number)]
    const ofOthers = signatures[leader] as number
    return ofOthers < 0 || ofOthers === ofLeader
      ? { ...effect, signatures: signatures.with(leader, ofLeader) }
      : undefined
  }

  #stepEffect({ outcome, sent, next, unnamed }: LocalStep): TimerEffect | undefined {
    if (sent.length > 0) return undefined
    const { breach, unhandled, idle, emitted } = outcome
    if (breach !== undefined || unhandled || idle)
      return { text: `${breach} ${unhandled} ${idle}`, signatures: [...unnamed].map(() => 0) }
    const target = this.classOf(next)
    const emission = this.#monitors.heardId(this.#templates.selfOf(next), emitted)
    return (
      target && {
        text: `${target.id} ${emission}`,
        signatures: [...unnamed].map(b => (b < 0 ? b : (target.signatures[b] as number))),
      }
    )
  }
}

/** Returns the result of `compute`, or `undefined` if it throws `NotSymmetric`, which includes `OrderUndecided`. */
function ifSymmetric<T>(compute: () => T): T | undefined {
  try {
    return compute()
  } catch (error) {
    if (error instanceof NotSymmetric) return undefined
    throw error
  }
}

function sameEffect(a: TimerEffect, b: TimerEffect): boolean {
  return a.text === b.text && equalNumbers(a.signatures, b.signatures)
}
