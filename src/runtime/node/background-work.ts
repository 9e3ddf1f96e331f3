import type { Node } from '../../core/stack.ts'

/** The settings with which machines expect saves to end later (`spec/totem/saves.mu`). */
const forSaves: Readonly<Record<string, object>> = {
  // Each ring takes four numbers.
  Evs: { reserve: 64 },
  ViewFilter: { awaitsSaves: true },
  ControllerWords: { awaitsSaves: true },
  Replicator: { awaitsSaves: true },
  FenceScheduler: { renewsConsent: true },
  Controller: { awaitsSaves: true },
}

/** Configures a ring node for a daemon, which saves and plans beside its steps. */
export function withBackgroundWork(node: Node): Node {
  const { machines } = node.stack
  const settings: typeof forSaves = {
    ...forSaves,
    Totempg: { queues: machines.some(one => one.name === 'Controller') },
  }
  const contexts = node.contexts.map(({ self, config }, i) => ({
    self,
    config: { ...(config as object), ...settings[machines[i]?.name ?? ''] },
  }))
  return { ...node, contexts }
}
