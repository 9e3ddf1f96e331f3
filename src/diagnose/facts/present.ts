import { groupedBy } from '../grouped.ts'
import { constraintTroubles } from '../status/constraints.ts'
import { healthyReplicas } from '../status/drbd-volumes.ts'
import { failedAction } from '../status/failed-action.ts'
import { messageTroubles } from '../status/messages.ts'
import { type Placements, withPlacements } from '../status/placements.ts'
import { connectionsIn } from '../status/qdevice.ts'
import { listsLostMembers, quorateMembers } from '../status/quorum.ts'
import { splitIn } from '../status/split.ts'
import { statusLinesOf, troublesIn } from '../status/status.ts'
import { isSameCluster, latestView, presentViews } from '../status/succession.ts'
import { withLaterCommands } from '../status/transcript.ts'
import { contradicted, type Place, problemOf, type StatusText, type Trouble } from '../status/trouble.ts'
import { unitsIn } from '../status/units.ts'
import { isAiling, isPromoted, isStopped, isUnmonitored, pendingOf, type View, viewsOf } from '../status/view.ts'
import { placeOf } from '../told.ts'
import type { Fact, Stated } from './fact.ts'

/** The settings that switch a reaction of the cluster off, in the syntax of the CIB, pcs and crmsh. */
const setting =
  /\b(stonith-enabled|fencing-enabled|maintenance-mode|stop-all-resources|no-quorum-policy)(?:" value="|="?|: )(\w+)/

/** The `reason` of a member's quorum, if its status shows every expected vote. */
export const allVotes = 'all votes are present'

/** The status outputs and configurations that are given with the logs. */
export interface Present {
  readonly statuses?: readonly StatusText[]
  readonly configurations?: readonly StatusText[]
  readonly placements?: Placements
}

export function presentFacts({ statuses = [], configurations = [], placements = new Map() }: Present): Fact[] {
  const unplaced = [...placements].map(([resource, { file, reason }]) => {
    const lines = configurations.find(one => one.file === file)?.text.split('\n') ?? []
    const line = lines.findIndex(one => one.includes('<primitive ') && one.includes(` id="${resource}"`)) + 1 || 1
    return presentFact('configuration', { file, line }, { kind: 'unplaced', resource, reason })
  })
  const configured = configurationFacts(configurations)
  // DRBD's constraint is the cause of what a status shows of its resource, so it ranks first.
  const causes = configured.filter(({ problem }) => statuses.length > 0 && problem?.kind === 'drbd-constraint')
  return [
    ...causes,
    ...statusFacts(statuses, placements),
    ...configured.filter(one => !causes.includes(one)),
    ...unplaced,
  ]
}

/** Returns the facts of status outputs: their problems, the nodes that are online or cleanly offline, and where resources run. */
function statusFacts(texts: readonly StatusText[], placements: Placements): Fact[] {
  const lines = statusLinesOf(texts)
  const views = viewsOf(lines)
  const view = latestView(views)
  const fact = (at: Place, stated: Stated): Fact => ({
    ...presentFact('status', at, stated),
    ...(view?.updated !== undefined && view.lines[0]?.file === at.file && { at: view.updated }),
  })
  const shown = withDoubt(withPlacements(troublesIn(texts), placements), texts, views)
  const places = new Set(
    shown.flatMap(one => (one.severity === 'note' && !one.resource && one.topic !== 'inactive' ? [] : placeOf(one))),
  )
  const inOutputs = messageTroubles(lines.filter(one => !places.has(placeOf(one)) && !failedAction(one)))
  const messages = withLaterCommands(inOutputs, texts, run => messageTroubles(statusLinesOf(run)))
  const isPast = ({ topic }: Trouble) => Number(topic === 'past')
  const problems = [...shown, ...messages].sort((a, b) => isPast(a) - isPast(b)).map(one => fact(one, reported(one)))
  // The status of one side of a split, or of a side without quorum, says nothing of a node's return.
  const isWhole = splitIn(views.slice(-64)).every(({ topic }) => topic === 'past') && !listsLostMembers(lines)
  const members = [...((isWhole && view?.nodes) || [])].flatMap(([node, { at, state }]) => {
    if (state.startsWith('online'))
      return view?.coordinator?.quorate === false
        ? []
        : fact(at, { kind: 'node-joined', node, ...(view?.coordinator && { why: 'with quorum' }) })
    return state.startsWith('offline') ? fact(at, { kind: 'node-offline', node }) : []
  })
  // Without --inactive, only its failure shows that an instance of a clone is stopped.
  const omitted = shown.flatMap(({ resource, kind, ...at }) =>
    resource && kind === 'instance-barred' ? fact(at, { kind: 'not-running', resource, reason: 'stopped' }) : [],
  )
  const standbys = [...(view?.nodes ?? [])].flatMap(([node, { state }]) => (state.includes('standby') ? node : []))
  const stopped = groupedBy(view?.instances.filter(isStopped) ?? [], ({ resource }) => resource)
  const resources = (view?.instances ?? []).flatMap(one => {
    const { at, resource, nodes, agent } = one
    const type = agent ? [fact(at, { kind: 'agent-type', resource, name: agent })] : []
    // A status shows what last ran on an unclean node as started.
    if ((pendingOf(one) || one.words.includes('UNCLEAN')) && !isAiling(one)) return type
    // In maintenance nothing is monitored, so a status only repeats the last result. An ignored failure may last too.
    if (
      !isAiling(one) &&
      !isStopped(one) &&
      ((view && isUnmonitored(one, view)) || one.words.includes('failure ignored'))
    )
      return type
    if (!isAiling(one) && !isStopped(one))
      return [
        ...type,
        ...nodes.map(node =>
          fact(at, {
            kind: 'running',
            resource,
            node,
            ...(isPromoted(one) && { value: 'promoted' }),
            ...(one.set && { isOfClone: true }),
          }),
        ),
      ]
    // An instance that is disabled, or that a clone has for a node in standby, is not meant to run.
    const isSpare =
      one.set &&
      (nodes.length > 0
        ? nodes.every(node => standbys.includes(node))
        : (stopped.get(resource)?.length ?? 0) <= standbys.length)
    if (!isAiling(one) && (isSpare || /disabled|target-role:Stopped/i.test(one.words))) return type
    return [...type, fact(at, { kind: 'not-running', resource, reason: isAiling(one) ? 'failed' : 'stopped' })]
  })
  const managed = lines.flatMap(at => {
    const [, node] = /^lrm (\S+) \((?:active|idle),/.exec(at.text) ?? []
    const [, resource, host] = /^service (\S+) \(([\w.-]+), started\)$/.exec(at.text) ?? []
    if (resource && host) return fact(at, { kind: 'running', resource, node: host })
    return node ? fact(at, { kind: 'node-joined', node }) : []
  })
  const replicated = healthyReplicas(texts).map(({ at, resource, minor, host, peers }) => {
    const name = resource ? `drbd ${resource}` : `drbd${minor}`
    // DRBD 8 does not name its peer.
    const hosts = peers[0]?.host ? [host, ...peers.map(peer => peer.host)].flatMap(one => one ?? []) : undefined
    const ofMany = peers.length > 1 && { by: host ?? 'an unlisted node' }
    return { ...fact(at, { kind: 'peer-connected', name, ...ofMany }), ...(hosts && { hosts }) }
  })
  const exits = unitsIn(texts).flatMap(({ at, name, host, status }) =>
    name === 'corosync' && status ? fact(at, { kind: 'exit-status', count: status, ...(host && { node: host }) }) : [],
  )
  const connected = connectionsIn(texts).map(({ at, node }) => fact(at, { kind: 'qnetd-reached', node }))
  const quorate = quorateMembers(lines).map(({ at, node, time, areAll }) => ({
    ...presentFact('status', at, {
      kind: 'quorum-gained',
      node,
      why: 'with quorum',
      ...(areAll && { reason: allVotes }),
    }),
    at: time,
  }))
  return [
    ...problems,
    ...members,
    ...quorate,
    ...resources,
    ...omitted,
    ...managed,
    ...exits,
    ...connected,
    ...replicated,
  ]
}

/** Of two statuses of the same nodes without a time, either may be the later. A problem may be over if one of them shows none. */
function withDoubt(
  troubles: readonly Trouble[],
  texts: readonly StatusText[],
  views: readonly View[],
): readonly Trouble[] {
  const undated = presentViews(views).filter(({ updated, instances }) => updated === undefined && instances.length > 0)
  const fileOf = ({ lines }: View) => lines[0]?.file
  const nodesOf = ({ nodes }: View) => [...nodes.keys()].sort().join()
  if (undated.length < 2 || splitIn(undated.slice(-64)).length > 0) return troubles
  const isHealthy = (view: View) =>
    troublesIn(texts.filter(({ file }) => file === fileOf(view))).every(({ severity }) => severity === 'note')
  const healthy = undated.find(one => one.nodes.size > 0 && isHealthy(one))
  if (!healthy) return troubles
  const others = new Set(
    undated.filter(one => nodesOf(one) === nodesOf(healthy) && isSameCluster(one, healthy)).map(fileOf),
  )
  const evidence = `${fileOf(healthy)} does not show that`
  return troubles.map(one => (one.severity !== 'note' && others.has(one.file) ? contradicted(one, evidence) : one))
}

/** Returns the facts of configurations, which may stand among other text: the names of node ids, the last value of each setting, and leftover constraints. */
function configurationFacts(texts: readonly StatusText[]): Fact[] {
  const leftovers = constraintTroubles(texts).map(one => presentFact('configuration', one, reported(one)))
  const stated = texts.flatMap(({ file, text }) => {
    const settings = new Map<string, Fact>()
    for (const [i, line] of text.split('\n').entries()) {
      const [, name, value = ''] = setting.exec(line) ?? []
      if (name)
        settings.set(name, presentFact('configuration', { file, line: i + 1 }, { kind: 'setting', name, value }))
    }
    const names = [...text.replace(/#.*/g, '').matchAll(/\bnode\s{0,9}\{([^{}]{0,2000})\}/g)].flatMap(
      ([, section = '']) => {
        const [node, value] = [/\bname: *([\w.-]+)/, /\bnodeid: *(\d+)/].map(pattern => pattern.exec(section)?.[1])
        return node && value ? presentFact('configuration', { file, line: 1 }, { kind: 'node-id', node, value }) : []
      },
    )
    return [...settings.values(), ...names]
  })
  return [...stated, ...leftovers]
}

function reported({ meaning, severity, next, resource, time, topic, ...data }: Trouble): Stated {
  return {
    kind: 'reported',
    reason: meaning,
    problem: problemOf(data),
    value: severity,
    ...(next && { why: next }),
    ...(resource && { resource }),
    ...(time && { when: time }),
    ...(topic && { topic }),
  }
}

function presentFact(program: 'status' | 'configuration', { file, line }: Place, stated: Stated): Fact {
  return {
    node: `the ${program}`,
    ...stated,
    program,
    host: `the ${program}`,
    told: { file, line },
    at: Number.NaN,
    order: 0,
  }
}
