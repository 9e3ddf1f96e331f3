import { statSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { type Codec, jsonCodec, messagesOf, type Spoken, shapeOf } from '../../core/codec.ts'
import type { AnyMachine, Named, NodeId } from '../../core/machine.ts'
import { isGeneratedFrom } from '../../core/machine.ts'
import { fromPlain } from '../../core/plain.ts'
import type { Node } from '../../core/stack.ts'
import { whyNotRun } from '../../explore/model/checker-only.ts'
import { close } from '../../explore/model/close.ts'
import type { ClosedModel } from '../../explore/model/closed.ts'
import type { TMachine, TModel, TProgram } from '../../lang/typed.ts'
import { linkMachines, loadModels, machinesOf, modelsOf } from '../../spec-loader/load.ts'
import { unknownModelMessage } from '../../spec-loader/no-model.ts'
import { print } from '../../spec-loader/problems.ts'
import { messageOf, SetupError } from './errors.ts'
import { type Externs, missingExterns, provideExterns } from './externs.ts'

export interface ModelOptions<M extends AnyMachine = AnyMachine> {
  /** The folder of specs; by default that of the project around the working directory. */
  readonly spec?: string | URL | undefined
  /** Generated machines. They give signals and messages their types; machines that are left out are interpreted. */
  readonly machines?: readonly M[] | undefined
  /** Replaces `jsonCodec`. */
  readonly codec?: NoInfer<Codec<Spoken<M, 'messages'>>> | undefined
  readonly externs?: Externs | undefined
}

/** A model of a spec, ready for `runNode` and `simulate`. */
export interface Model<M extends AnyMachine = AnyMachine> {
  readonly name: string
  readonly nodes: readonly { readonly id: NodeId; readonly group: string }[]
  /** The machines of all its stacks. */
  readonly machines: readonly M[]
}

/** A codec whose results are values of the spec's types. */
export interface CheckedCodec extends Codec {
  decode(bytes: Uint8Array): Named
}

/** A model with the internal fields that the public interface hides. */
export interface Linked extends Model {
  readonly closed: ClosedModel
  readonly codec: CheckedCodec
  readonly externs: Externs
}

/** Loads and checks the specs. Rejects with a `SetupError` if the model cannot be run. */
export async function loadModel<M extends AnyMachine = AnyMachine>(
  name: string,
  options: ModelOptions<M> = {},
): Promise<Model<M>> {
  const { program, model } = await read(name, options.spec instanceof URL ? fileURLToPath(options.spec) : options.spec)
  const machineOf = await link(program, options.machines ?? [])
  const { externs = {} } = options
  provideExterns(program, externs)
  const closed = close(model, program, machineOf)
  const machines = [...new Set(closed.nodes.flatMap(node => node.stack.machines))]
  const refused = [
    ...closed.refused,
    ...whyNotRun(closed),
    ...missingExterns(model).map(one => `extern fn ${one} has no body: give it one in \`externs\``),
    ...missingLinks(model, machines),
  ]
  if (refused.length > 0) throw new SetupError(`${name}: ${refused.join('; ')}`)
  const nodes = model.groups.flatMap(({ name: group, first, count }) =>
    Array.from({ length: count }, (_, i) => ({ id: first + i, group })),
  )
  const linked: Linked = { name, nodes, machines, closed, externs, codec: codecOf(machines, options.codec as Codec) }
  return linked as Model as Model<M>
}

/** Call this before running a model. Extern functions are global to the process, so it installs those of this model. */
export function activate(model: Model): Linked {
  const linked = model as Linked | undefined
  if (!linked?.closed) throw new SetupError('expected a model from `await loadModel(name)`')
  provideExterns(linked.closed.program, linked.externs)
  return linked
}

export function nodeOf({ name, closed }: Linked, id: NodeId): Node {
  const node = closed.nodes.find(one => one.self === id)
  if (!node) throw new SetupError(`${name} has the nodes 1 to ${closed.nodes.length}, and no node ${id}`)
  return node
}

async function read(name: string, folder: string | undefined): Promise<{ program: TProgram; model: TModel }> {
  if (folder !== undefined && !statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    throw new SetupError(`${folder} is not a folder of specs`)
  const { program, diagnostics, sources } = await loadModels([name], folder)
  if (!program) {
    const errors = diagnostics.filter(one => one.severity === 'error')
    throw new SetupError(`the specs have errors\n${print(errors, new Map(sources.map(one => [one.file, one.text])))}`)
  }
  const model = modelsOf(program).get(name)
  if (!model) throw new SetupError(unknownModelMessage(name, modelsOf(program)))
  return { program, model }
}

async function link(program: TProgram, generated: readonly AnyMachine[]): Promise<(name: string) => AnyMachine> {
  const declared = machinesOf(program)
  const stale = generated.find(
    one => declared.has(one.name) && !isGeneratedFrom(one, declared.get(one.name) as TMachine),
  )
  if (stale) throw new SetupError(`${stale.name} was generated from a different version of its spec: run muster gen`)
  const others = await linkMachines(program)
  return name => generated.find(one => one.name === name) ?? others(name)
}

function missingLinks({ world }: TModel, machines: readonly AnyMachine[]): string[] {
  const sender = machines.find(one => one.sends.length > 0)
  const carried = world.transport !== 'none' && world.transport !== 'views'
  return sender && !carried ? [`${sender.name} sends messages, but the world has no \`links\``] : []
}

function codecOf(machines: readonly AnyMachine[], custom: Codec | undefined): CheckedCodec {
  try {
    return custom ? checkedCodec(custom, machines) : jsonCodec(machines)
  } catch (error) {
    throw new SetupError(messageOf(error), { cause: error })
  }
}

function checkedCodec(custom: Codec, machines: readonly AnyMachine[]): CheckedCodec {
  const shapes = messagesOf(machines)
  return {
    encode: message => {
      const bytes = custom.encode(message)
      if (!ArrayBuffer.isView(bytes)) throw new TypeError('encode returned no Uint8Array')
      // The codec may use its buffer again while these bytes wait to be sent.
      return Uint8Array.from(bytes)
    },
    decode: bytes => {
      // Copy the bytes, so that `new DataView(bytes.buffer)` does not expose other data from the socket.
      const message = custom.decode(Uint8Array.from(bytes))
      const shape = shapeOf(shapes, message)
      return fromPlain(shape, message, shape.name) as Named
    },
  }
}
