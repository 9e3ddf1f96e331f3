import { lacksFenceDevice, optionsOf } from '../../../gen/policy/unpack/options.ts'
import { readBoolean, readMs } from '../../formats/cib/data-types.ts'
import { devicesOf, isReal } from '../../policy/devices.ts'
import { knownAgent } from '../../policy/known-agents.ts'
import {
  type ConfiguredResource,
  isClone,
  isDevice,
  isPromotable,
  operationsOf,
  outermost,
  type Setting,
} from './configured.ts'
import { type CibFinding, finding, namesWithVerb, some } from './finding.ts'
import { asksForWatchdog, siteOf } from './search/site.ts'
import type { Subject } from './subject.ts'

/** Finds missing settings of resources and of the cluster, and temporary ones that were left in place. */
export function resourceFindings(subject: Subject): readonly CibFinding[] {
  const all = [...subject.resources.values()]
  return [
    ...missingFenceDevice(subject),
    ...loneGates(subject),
    ...watchdogWithoutQuorum(subject),
    ...unmanaged(subject, all),
    ...all.flatMap(unpromotable),
    ...missingMonitors(subject, all),
    ...thresholdsWithoutTimeout(subject, all),
  ]
}

function missingFenceDevice(subject: Subject): readonly CibFinding[] {
  if (!lacksFenceDevice(optionsOf(subject.input.cib))) return []
  const meaning = 'Nothing starts or moves: fencing is enabled, and there is no fence device.'
  const remedy = 'configure a fence device and test it; stonith-enabled=false is only for resources that share no data'
  return [finding('error', 'fenced', subject.optionLines('stonith-enabled', 'fencing-enabled'), meaning, remedy)]
}

/** Finds the nodes for which a gate has no real device beside it. Without a topology, each device is tried alone. */
function loneGates(subject: Subject): readonly CibFinding[] {
  const { document, input } = subject
  const gates = new Set(
    devicesOf(document.root, input).flatMap(one => (knownAgent(one.type).fencing === 'gate' ? one.name : [])),
  )
  if (gates.size === 0 || !optionsOf(input.cib).fencing) return []
  const { levels } = siteOf(document, input).fencer
  const lone = subject.clusterNodes.flatMap(host =>
    (levels.at(host)?.items ?? [])
      .flatMap(({ items }) => (items.some(one => one.real) ? [] : items))
      .flatMap(({ name }) => (gates.has(name) ? { name, node: subject.node(host) } : [])),
  )
  if (lone.length === 0) return []
  const [names, nodes] = [lone.map(one => one.name), lone.map(one => one.node)]
  const meaning = `${some(names)} cannot fence: such a device only gates another of its fencing level, and for ${some(nodes)} there is none. Its success counts as a fencing while the node still runs.`
  return [
    finding(
      'error',
      'fenced',
      subject.lines(...names),
      meaning,
      'put it before a power or storage fence device in one fencing level',
    ),
  ]
}

function watchdogWithoutQuorum(subject: Subject): readonly CibFinding[] {
  const { fencing, policy } = optionsOf(subject.input.cib)
  if (!fencing || policy !== 'Ignore' || !asksForWatchdog(subject.input)) return []
  const meaning =
    "no-quorum-policy=ignore does not fit watchdog fencing. Under Pacemaker, sbd without a disk resets a node that loses quorum all the same. Muster's nodes do not arm their watchdog with this policy, so it fences none of them."
  return [
    finding('warning', 'fenced', subject.optionLines('no-quorum-policy'), meaning, 'remove no-quorum-policy=ignore'),
  ]
}

/** Warns of missing fencing when the search found no split brain to show it, for example because no resource runs. */
export function unfencedFindings(subject: Subject): readonly CibFinding[] {
  const { document, input } = subject
  const devices = devicesOf(document.root, input)
  const { fencing } = optionsOf(input.cib)
  if (input.nodes.length < 2 || (fencing && (devices.length === 0 || devices.some(isReal)))) return []
  const fakes = fencing ? devices.map(one => one.name) : []
  const meaning = `Nothing stops a partitioned node: ${fencing ? `${namesWithVerb(fakes, 'is', 'are')} not real fencing` : 'fencing is disabled'}.`
  const lines = [...subject.lines(...fakes), ...subject.optionLines('stonith-enabled', 'fencing-enabled')]
  return [finding('warning', 'runsOnce', lines, meaning, 'configure a power or storage fence device')]
}

function unmanaged({ options, defaults }: Subject, all: readonly ConfiguredResource[]): readonly CibFinding[] {
  const holders = [...all, { id: 'every resource', meta: new Map([...options, ...defaults]) }]
  return Object.entries({ 'is-managed': false, maintenance: true, 'maintenance-mode': true }).flatMap(
    ([name, value]) => {
      const found = holders.filter(one => readBoolean(one.meta.get(name)?.value ?? '') === value)
      if (found.length === 0) return []
      const meaning = `${namesWithVerb(
        found.map(one => one.id),
        'is',
        'are',
      )} neither started, stopped nor recovered: ${name} is ${value}.`
      return finding(
        'warning',
        'managed',
        found.flatMap(one => one.meta.get(name)?.line ?? []),
        meaning,
        `set ${name}=${!value}`,
      )
    },
  )
}

function unpromotable(one: ConfiguredResource): readonly CibFinding[] {
  const { type = '', class: standard } = one.element.attributes
  const clone = outermost(one)
  if (standard !== 'ocf' || !knownAgent(type).needsPromotion || !isClone(clone) || isPromotable(clone)) return []
  const meaning = `${clone.id} is not promotable, so no instance of ${one.id} is ever promoted; ${type} needs a promoted instance.`
  return [finding('warning', 'promotable', [clone.element.line], meaning, `set promotable=true for ${clone.id}`)]
}

function missingMonitors({ document }: Subject, all: readonly ConfiguredResource[]): readonly CibFinding[] {
  const monitors = (one: ConfiguredResource) =>
    operationsOf(document, one).filter(
      ({ attributes: a }) =>
        a.name === 'monitor' && readMs(a.interval ?? '0') !== 0 && readBoolean(a.enabled ?? '') !== false,
    )
  const primitives = all.filter(one => one.element.name === 'primitive' && !isDevice(one) && !isAssumed(one))
  const promotable = primitives.filter(
    one => isPromotable(outermost(one)) && outermost(one).element.name !== 'bundle' && monitors(one).length > 0,
  )
  const report = (found: readonly ConfiguredResource[], which: string) => {
    const meaning = `The cluster does not detect when ${namesWithVerb(
      found.map(one => one.id),
      'fails',
      'fail',
    )}: there is no monitor operation${which}.`
    return found.length === 0
      ? []
      : [
          finding(
            'warning',
            'monitored',
            found.map(one => one.element.line),
            meaning,
            `add a monitor operation${which}`,
          ),
        ]
  }
  return [
    ...report(
      primitives.filter(one => monitors(one).length === 0 && !knownAgent(one.element.attributes.type).needsNoMonitor),
      '',
    ),
    ...report(
      promotable.filter(one => !monitors(one).some(each => /^(master|promoted)$/i.test(each.attributes.role ?? ''))),
      ' for the Promoted role',
    ),
  ]
}

/** Unrelated failures soon reach a migration-threshold of this size or less. */
const lowThreshold = 3

/** Finds low migration thresholds without a `failure-timeout`, whose fail counts never expire. */
function thresholdsWithoutTimeout({ defaults }: Subject, all: readonly ConfiguredResource[]): readonly CibFinding[] {
  const setting = (one: ConfiguredResource | undefined, name: string): Setting | undefined =>
    one ? (one.meta.get(name) ?? setting(one.parent, name)) : defaults.get(name)
  const found = all.flatMap(one => {
    const { value = '', line = 0 } = setting(one, 'migration-threshold') ?? {}
    const expires = (readMs(setting(one, 'failure-timeout')?.value ?? '') ?? 0) > 0
    return one.members.length === 0 && !expires && Number(value) > 0 && Number(value) <= lowThreshold
      ? { id: one.id, value, line }
      : []
  })
  const [first] = found
  if (!first) return []
  const names = found.filter(one => one.value === first.value).map(one => one.id)
  const times = first.value === '1' ? 'one failure' : `${first.value} failures`
  const meaning = `After ${times} on each node, however far apart, ${namesWithVerb(names, 'stays', 'stay')} stopped: migration-threshold has no failure-timeout.`
  return [
    finding(
      'note',
      'forgiven',
      [...new Set(found.map(one => one.line))],
      meaning,
      'set failure-timeout, or clean up after each failure',
    ),
  ]
}

/** Whether the parser invented this resource, because an excerpt names it without defining it. */
function isAssumed({ element }: ConfiguredResource): boolean {
  return element.attributes.type === 'unknown'
}
