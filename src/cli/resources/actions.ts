import { shellWord } from '../../core/shell.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { idOf, lineageOf, membersOf, nodeIn, unameOf } from '../../policy/edits/tree.ts'
import { Refusal } from '../../runtime/control/control.ts'
import type { TransientAttribute } from '../../runtime/resources/attributes.ts'
import type { ResourcesStatus } from '../../runtime/resources/status/status.ts'
import { type Ask, type NodeRequest, requestTimeoutMs, Unreachable } from '../shared/live.ts'
import { type Change, type ChangeResult, type CibChange, cibChange, requireQuorum, wasDisconnected } from './change.ts'
import { fencedText, watchFencing } from './fenced.ts'
import { membersIn, stranded, vacated } from './goals.ts'

// The actions on resources and nodes that are more than one edit of the CIB.

const nameIn = (live: Element, node: string): string => unameOf(nodeIn(live, node))

function setStandby(name: string, on: boolean): CibChange {
  return {
    ...cibChange({ do: 'resources-edit', action: on ? 'standby' : 'online', node: name }),
    make: node => node<ChangeResult>({ do: 'resources-standby', node: name, on }),
  }
}

export function standby(name: string): CibChange {
  return { ...setStandby(name, true), unmet: vacated(name), warnings: stranded }
}

/** It also ends the standby in which a node has started, which is a transient attribute. */
export async function online(node: Ask, name: string): Promise<CibChange> {
  const permanent = setStandby(name, false)
  const { attributes } = await node<{ readonly attributes: readonly TransientAttribute[] }>({
    do: 'attributes',
    node: name,
    name: 'standby',
  })
  const held = attributes.find(one => one.value !== null)
  if (!held) return permanent
  const ending = transient(name, { standby: null })
  return {
    ...permanent,
    besides: [`- transient attribute standby=${held.value} of ${held.node}`],
    make: async node => ({ ...(await permanent.make(node)), ...(await ending.make(node)) }),
    propose: async (node, live) => ({
      ...(await permanent.propose(node, live)),
      ...(await ending.propose(node, live)),
    }),
  }
}

const toResume = 'muster property set stop-all-resources='

export function stopAll(timeout: number): CibChange {
  const stopping = cibChange({ do: 'resources-edit', action: 'property', values: { 'stop-all-resources': 'true' } })
  return {
    ...stopping,
    besides: ['The daemons of all ring nodes stop.'],
    hint: `When the nodes run again, start the resources with: ${toResume}`,
    make: async node => {
      await node({ do: 'resources-stop-all', dryRun: true })
      const fencedSince = await watchFencing(node)
      const made = await stopping.make(node)
      try {
        await node({ do: 'resources-wait', timeout }, timeout + requestTimeoutMs)
        const warnings = (await fencedSince()).map(fencedText)
        for (const line of warnings) process.stderr.write(`warning: ${line}\n`)
        await node({ do: 'resources-stop-all' })
        return warnings.length > 0 ? { ...made, warnings: [...(made.warnings ?? []), ...warnings] } : made
      } catch (error) {
        if (!(error instanceof Refusal)) throw error
        throw new Refusal(`${error.message}. The resources stay stopped until: ${toResume}`, error.code)
      }
    },
  }
}

export function cleanup(resource: string | undefined, on: string | undefined): Change {
  return {
    make: node =>
      node<ChangeResult>({
        do: 'resources-cleanup',
        ...(resource !== undefined && { resource }),
        ...(on !== undefined && { node: on }),
      }),
    propose: async (node, live) => {
      const status = await node<ResourcesStatus>({ do: 'resources' })
      const named = status.resources.find(one => one.name === resource)
      const whole = named?.clone ?? named?.group ?? resource
      const known = whole === undefined ? status.resources : membersIn(status, whole)
      const resources =
        known.length > 0 || whole === undefined
          ? known.map(one => one.name)
          : membersOf(lineageOf(live, whole)[0]).map(idOf)
      return { cleanup: { resources, node: on && nameIn(live, on), refresh: resource !== undefined } }
    },
  }
}

export function restart(resource: string, on: string | undefined, timeout: number): Change {
  const request: NodeRequest = { do: 'resources-restart', resource, node: on, timeout }
  const interrupted = (signal: NodeJS.Signals): void => {
    process.stderr.write(`muster resource: interrupted; the node completes the restart of ${resource}\n`)
    process.kill(process.pid, signal)
  }
  const ifLost = `If the node has died, ${resource} may stay stopped: check on another node, and use muster resource enable ${shellWord(resource)}`
  return {
    make: async node => {
      for (const signal of signals) process.once(signal, interrupted)
      try {
        // After the timeout, the node still needs time to enable the resource again.
        return await askWithAdvice(ifLost, node, request, timeout + 4 * requestTimeoutMs)
      } finally {
        for (const signal of signals) process.off(signal, interrupted)
      }
    },
    propose: async (node, live) => ({ interim: (await cibChange(request).propose(node, live)).cib as Element }),
  }
}

const signals = ['SIGINT', 'SIGTERM'] as const
/** This exceeds the time that the node waits for all fence devices. */
const fencingMs = 330_000

export function fence(name: string, action: 'reboot' | 'off'): Change {
  return {
    make: node =>
      askWithAdvice(
        'If it has fenced itself, muster fence history on another node shows that',
        node,
        { do: 'fence', node: name, action },
        fencingMs,
      ),
    propose: async (node, live) => {
      await requireQuorum(node, live)
      return { fence: nameIn(live, name) }
    },
    fences: true,
  }
}

export function unfence(name: string): Change {
  return {
    make: node => node<ChangeResult>({ do: 'fence', node: name, action: 'on' }, fencingMs),
    propose: async (node, live) => {
      await requireQuorum(node, live)
      nameIn(live, name)
      return {}
    },
  }
}

export function confirmFenced(name: string): Change {
  return {
    make: node => node<ChangeResult>({ do: 'resources-confirm-fenced', node: name }),
    propose: async (node, live) => {
      const uname = nameIn(live, name)
      const state = childrenOf(within(live, 'status'), 'node_state').find(one => one.attributes.uname === uname)
      if (state?.attributes.in_ccm === 'true') throw new Refusal(`${name} is still a member of the ring`)
      await requireQuorum(node, live)
      return { confirmFenced: uname }
    },
  }
}

export function confirmRole(resource: string, name: string, role: 'stopped' | 'unpromoted'): Change {
  const request = { do: 'resources-confirm-role', resource, node: name, role } as const
  return {
    make: node => node<ChangeResult>(request),
    propose: async (node, live) => {
      await requireQuorum(node, live)
      await node({ ...request, dryRun: true })
      return {}
    },
  }
}

/** Sets transient attributes, which last until the node leaves the cluster. */
export function transient(name: string, values: Readonly<Record<string, string | null>>): Change {
  return {
    make: async node => {
      for (const [key, value] of Object.entries(values)) {
        const { dropped } = await node<{ dropped?: true }>({ do: 'attribute-set', node: name, name: key, value })
        if (dropped) throw new Refusal(`${name} is offline or a satellite, and so has no transient attributes`)
      }
      return { done: true }
    },
    propose: async (_, live) => ({ transient: { node: nameIn(live, name), values } }),
  }
}

/** Sends a request, and adds advice to the error if the node disconnects before it answers. */
async function askWithAdvice(
  advice: string,
  node: Ask,
  request: NodeRequest,
  timeoutMs: number,
): Promise<ChangeResult> {
  try {
    return await node<ChangeResult>(request, timeoutMs)
  } catch (error) {
    throw wasDisconnected(error) ? new Unreachable(`${(error as Error).message}. ${advice}`) : error
  }
}
