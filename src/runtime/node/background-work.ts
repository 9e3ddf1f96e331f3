import type { Node } from '../../core/stack.ts'

/** Configures a ring node for a daemon: with a queue of deliveries if a thread plans beside it. */
export function withBackgroundWork(node: Node): Node {
  const names = node.stack.machines.map(one => one.name)
  const queues = names.includes('Controller')
  const contexts = node.contexts.map((context, i) =>
    names[i] === 'Totempg' ? { ...context, config: { ...(context.config as object), queues } } : context,
  )
  return { ...node, contexts }
}
