import type { Named } from '../../core/machine.ts'
import type { Field, Shape } from '../../core/shape.ts'
import type { ClosedModel } from '../model/closed.ts'

/** The shapes of the messages, signals and multicast payloads of a model. */
export class MessageShapes {
  /** The shape of a multicast's payload. Without views it is a placeholder that is never used. */
  readonly payload: Shape
  readonly #fields: ReadonlyMap<string, readonly Field[]>

  constructor({ nodes, world }: ClosedModel) {
    const shapes = nodes.flatMap(node =>
      node.stack.machines.flatMap(one => [...one.receives, ...one.sends, ...one.hears, ...one.emits]),
    )
    this.#fields = new Map(shapes.map(one => [one.name, one.fields]))
    this.payload = world.views?.multicast.fields.find(one => one.name === 'payload')?.shape ?? { kind: 'bool' }
  }

  fieldsOf(one: Named): readonly Field[] {
    return this.#fields.get(one.kind) ?? []
  }
}
