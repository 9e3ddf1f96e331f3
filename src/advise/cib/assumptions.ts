import { optionsOf } from '../../../gen/policy/unpack/options.ts'
import type { Rule } from '../../../gen/policy/values.ts'
import { planOf } from '../../../gen/survival/reaction.ts'
import { mapOf } from '../../core/value.ts'
import type { CibDiagnostic, ListedQuorum } from '../../formats/cib/assumption.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { knownAgent } from '../../policy/known-agents.ts'
import { parametersIn } from '../../policy/parameters.ts'
import { isPromotable, outermost } from './configured.ts'
import { some } from './finding.ts'
import { type Replication, replicationOf } from './hana.ts'
import type { Surroundings } from './search/cluster-search.ts'
import { pingAttributes } from './search/site.ts'
import type { Subject } from './subject.ts'
import { votingOfConf, votingOfText } from './voting.ts'

/** A condition of the verdict that the search has not checked. */
export type Assumption =
  | { readonly kind: 'agents' | 'devices' | 'two-node' | 'majority' | 'quorum-device' }
  /** Location rules test these node attributes, and the input shows none: `pcs config` omits them. */
  | { readonly kind: 'attributes'; readonly names: readonly string[] }
  /** Location rules test these node attributes, which ping resources set. */
  | { readonly kind: 'connectivity'; readonly names: readonly string[] }
  /** `file` is absent if the text of the CIB has the settings. */
  | { readonly kind: 'quorum'; readonly file?: string }
  /** The input has no promotion scores of these primitives, and shows no promoted instance unless `isRoleKnown`. */
  | { readonly kind: 'promotion'; readonly names: readonly string[]; readonly isRoleKnown: boolean }
  | {
      readonly kind: 'replication'
      readonly name: string
      readonly primary: string
      readonly sync: Replication['sync']
    }

/** The sources of the quorum settings. A corosync.conf takes precedence. */
export interface QuorumSources {
  readonly conf?: CorosyncConf | undefined
  readonly quorum?: ListedQuorum | undefined
}

export type Premises = Surroundings & { readonly assumptions: readonly Assumption[] }

/** Gathers what the search needs beyond the CIB, and what it has to assume. */
export function premisesOf(subject: Subject, diagnostics: readonly CibDiagnostic[], sources: QuorumSources): Premises {
  const { fencing } = optionsOf(subject.input.cib)
  const hasDevices =
    fencing && subject.input.resources.some(({ entry }) => entry.class === 'stonith' && !knownAgent(entry.type).fencing)
  const quorum = ofQuorum(subject, diagnostics, sources)
  const promotion = ofPromotion(subject, diagnostics)
  const general: Assumption[] = hasDevices ? [{ kind: 'agents' }, { kind: 'devices' }] : [{ kind: 'agents' }]
  return {
    ...quorum,
    ...promotion,
    assumptions: [...general, ...quorum.assumptions, ...promotion.assumptions, ...ofAttributes(subject)],
  }
}

function ofAttributes({ locations, document, input }: Subject): Assumption[] {
  const tested = (rule: Rule): readonly string[] =>
    rule.kind === 'Attribute' ? [rule.name] : 'parts' in rule ? rule.parts.items.flatMap(tested) : []
  const sets = input.cib.nodes.items.flatMap(one => [...one.permanent, ...one.transient])
  const shown = new Set(sets.flatMap(one => one.values.keys))
  const supplied = new Set(pingAttributes(document, input).flatMap(one => one.values.keys))
  const names = [...new Set(locations.flatMap(one => tested(one.rule)))].filter(one => !one.startsWith('#'))
  const all = [
    { kind: 'connectivity', names: names.filter(one => supplied.has(one)) },
    { kind: 'attributes', names: names.filter(one => !supplied.has(one) && !shown.has(one)) },
  ] as const
  return all.filter(one => one.names.length > 0)
}

function ofQuorum(subject: Subject, diagnostics: readonly CibDiagnostic[], { conf, quorum }: QuorumSources): Premises {
  const nodes = subject.clusterNodes.length
  // The nodes that an excerpt happens to name say nothing of the others.
  const fits = conf && (conf.nodes.length === nodes || !diagnostics.some(({ assumed }) => assumed === 'nodes'))
  const voting = fits ? votingOfConf(conf, subject) : quorum && votingOfText(quorum, subject)
  if (!voting) return { assumptions: nodes > 1 ? [{ kind: nodes === 2 ? 'two-node' : 'majority' }] : [] }
  const source: Assumption = { kind: 'quorum', ...(fits && { file: conf.file }) }
  return {
    voting,
    assumptions: voting.device > 0 && !voting.deviceVotesForAll ? [source, { kind: 'quorum-device' }] : [source],
  }
}

function ofPromotion(subject: Subject, diagnostics: readonly CibDiagnostic[]): Premises {
  const { document, input, resources } = subject
  const invented = new Set(diagnostics.flatMap(({ assumed, names = [] }) => (assumed === 'promotion' ? names : [])))
  const scored = new Set(input.cib.nodes.items.flatMap(node => node.promotions.items.map(one => subject.top(one.name))))
  const unscored = input.resources.filter(({ entry: { name, sort } }) => {
    const own = sort === 'Primitive' && resources.get(name)
    const top = own && outermost(own)
    return top && isPromotable(top) && (invented.has(top.id) || !scored.has(top.id))
  })
  if (unscored.length === 0) return { assumptions: [] }
  const { services } = planOf(input.cib).survey
  const parameters = parametersIn(document, input.resources, mapOf<string, never>([]))
  const scores = new Map<string, Replication['scores']>()
  const assumptions: Assumption[] = []
  const guessed: { name: string; isRoleKnown: boolean }[] = []
  for (const { name, type } of unscored.map(one => one.entry)) {
    const service = services.get(name)
    // An agent that runs and has set no score refuses the promotion.
    if (!service?.promotable || (service.hosts.size > 0 && service.leaders.size === 0)) continue
    const sid = knownAgent(type).isHana && parameters(name)?.parameters.get('SID')?.toLowerCase()
    const replication = sid && replicationOf(sid, subject)
    if (replication && service.leaders.items.every(host => host === replication.primary)) {
      scores.set(name, replication.scores)
      assumptions.push({
        kind: 'replication',
        name,
        primary: subject.node(replication.primary),
        sync: replication.sync,
      })
    } else guessed.push({ name, isRoleKnown: service.leaders.size > 0 })
  }
  for (const isRoleKnown of [true, false]) {
    const names = guessed.filter(one => one.isRoleKnown === isRoleKnown).map(one => one.name)
    if (names.length > 0) assumptions.push({ kind: 'promotion', names, isRoleKnown })
  }
  return { scores, assumptions }
}

/** The primitives whose promoted instance the search has chosen, where in truth their agent does. */
export function guessedRoles(assumptions: readonly Assumption[]): readonly string[] {
  return assumptions.flatMap(one => (one.kind === 'promotion' && !one.isRoleKnown ? one.names : []))
}

export function assumptionText(one: Assumption): string {
  switch (one.kind) {
    case 'agents':
      return 'apart from the faults, each agent succeeds wherever it is placed'
    case 'devices':
      return 'the fence devices work'
    case 'two-node':
      return 'corosync.conf has two_node'
    case 'majority':
      return 'quorum is a majority of the nodes'
    case 'quorum':
      return `quorum is as ${one.file ?? 'the text'} sets it`
    case 'quorum-device':
      return 'the quorum device votes for the nodes that remain'
    case 'attributes':
      return `no node has a value of ${some(one.names)}, since the input shows none`
    case 'connectivity':
      return `${some(one.names)} shows that each node reaches all pinged hosts, unless the status records another value`
    case 'promotion':
      return `any node may promote ${some(one.names)}`
    case 'replication': {
      const sync = {
        ok: 'a secondary in sync, as recorded',
        failed: 'no secondary in sync, as recorded',
        unknown: 'a secondary in sync, which is not recorded',
      }
      return `${one.name} still has its primary on ${one.primary} and ${sync[one.sync]}`
    }
  }
}
