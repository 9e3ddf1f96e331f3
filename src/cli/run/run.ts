import { setImmediate } from 'node:timers/promises'
import { loadModel, type Model, type RunningNode, runNode, SetupError, simulate } from '../../api/runtime.ts'
import { byName, type Shapes } from '../../core/codec.ts'
import { textOf } from '../../core/json.ts'
import type { Named } from '../../core/machine.ts'
import { shellWord } from '../../core/shell.ts'
import { departuresText } from '../../report/check-text.ts'
import { messageOf, messageWithLocation } from '../../runtime/model/errors.ts'
import { activate, nodeOf } from '../../runtime/model/model.ts'
import { type Log, logger, untilEnded } from '../shared/daemon.ts'
import { type AppModule, importApp } from '../shared/load-app.ts'
import { misuse } from '../shared/verdict-code.ts'
import { inBackground, linesOf, readSignal } from './signals.ts'

export interface Options {
  readonly app?: string
  readonly trace?: string
  /** Milliseconds. */
  readonly duration?: number
  readonly spec?: string
  readonly json?: boolean
  readonly node?: number
  readonly signal?: readonly string[]
  readonly address?: Readonly<Record<number, string>>
  readonly port?: number
  readonly listen?: string
  readonly transport?: 'udp' | 'tcp'
  readonly authkey?: readonly string[]
  readonly plaintext?: boolean
  readonly state?: string
  readonly seed?: number
  readonly runs?: number
  readonly maxSeconds?: number
  /** The simulation sends the signals of the model's operator even if there is an app. */
  readonly operator?: boolean
}

/** How long the app may keep the process alive after the node has ended. */
const exitGraceMs = 2000

/** Runs one node of a model on the real network. The exit code is 0 if it was stopped, 1 if it halted on an error, and 4 for misuse. */
export function run(name: string, options: Options): Promise<number> {
  return withModel(name, options, (model, appModule) => {
    if (options.node !== undefined) return real(model, options.node, appModule, options)
    const nodes = model.nodes.map(({ id, group }) => (group === 'nodes' ? id : `${id} (${group})`))
    throw new SetupError(
      `select a node of ${name} with --node (${nodes.join(', ')}), or run all with muster simulate nodes`,
    )
  })
}

/**
 * Runs all nodes of a model in a simulation. The exit code is 0 if no violation was found, and 1 if one was. It is 2 if runs ended early
 * because they had too many events per simulated second (`flooded`), and 4 for misuse.
 */
export function simulateNodes(name: string, options: Options): Promise<number> {
  return withModel(name, options, (model, appModule) => simulated(model, appModule, options))
}

async function withModel(
  name: string,
  { app, spec }: Options,
  command: (model: Model, appModule: AppModule) => Promise<number>,
): Promise<number> {
  try {
    const appModule = app === undefined ? {} : await importApp(app)
    return await command(await loadModel(name, { ...appModule, spec }), appModule)
  } catch (error) {
    if (!(error instanceof SetupError)) throw error
    process.stderr.write(`muster: ${error.message.trimEnd()}\n`)
    return misuse
  }
}

async function simulated(model: Model, appModule: AppModule, options: Options): Promise<number> {
  const { report, ...result } = await simulate(model, { ...options, ...appModule, app: appModule.app })
  const { found } = result
  if (options.json) process.stdout.write(`${JSON.stringify({ version: 1, ...result }, null, 2)}\n`)
  else {
    const repeat = found ? `  reproduce: ${repeatCommand(model, found.seed, options)}\n` : ''
    process.stdout.write(report + departuresText(activate(model).closed.nodes) + repeat)
  }
  if (found) return 1
  return result.flooded > 0 ? 2 : 0
}

function repeatCommand({ name }: Model, seed: number, { spec, app, duration, operator }: Options): string {
  const flags = Object.entries({ spec, app, duration: duration && duration / 1000, seed, runs: 1 })
    .filter(([, value]) => value !== undefined)
    .map(([flag, value]) => `--${flag} ${shellWord(String(value))}`)
  return `muster simulate nodes ${name} ${operator ? '--operator ' : ''}${flags.join(' ')}`
}

async function real(model: Model, id: number, appModule: AppModule, options: Options): Promise<number> {
  // This installs the model's extern functions, which are global to the process.
  const linked = activate(model)
  const { machines } = nodeOf(linked, id).stack
  const accepted = byName(machines.flatMap(machine => machine.hears))
  // Signals that another machine of the stack or the view layer consumes are not printed.
  const consumed = [...accepted.keys(), linked.closed.world.views?.multicast.name]
  const outputs = byName(machines.flatMap(machine => machine.emits).filter(shape => !consumed.includes(shape.name)))
  const initialSignals = (options.signal ?? []).map(text => givenSignal(accepted, text))
  const log = logger(id, `node ${id}`, options.json === true)
  const node = await runNode(model, {
    ...options,
    node: id,
    addresses: options.address,
    migrate: appModule.migrate,
    log: text => log('runtime', text),
    app: node => {
      for (const [kind, shape] of outputs) node.on(kind, signal => process.stdout.write(`${textOf(shape, signal)}\n`))
      for (const signal of initialSignals) node.signal({ ...signal })
      return appModule.app?.(node)
    },
  })
  const stop = () => void node.stop()
  if (options.duration !== undefined) node.after(options.duration, stop)
  // The node continues if standard input ends or fails, since a service has no input.
  if (!inBackground()) forwardStdin(node, accepted, log).catch(() => {})
  const halted = (why: unknown) => {
    log('halted', `halted: ${messageWithLocation(why)}`, 'error')
    return 'halted' as const
  }
  const code = await untilEnded({ stop, ended: node.ended.then(() => 'stopped' as const, halted) }, log)
  process.stdin.destroy()
  // Handles that the app left open must not keep the process alive after the node has ended.
  if (appModule.app) setTimeout(() => process.exit(code), exitGraceMs).unref()
  return code
}

function givenSignal(accepted: Shapes, text: string): Named {
  try {
    return readSignal(accepted, text)
  } catch (error) {
    throw new SetupError(`--signal ${text}: ${messageOf(error)}`, { cause: error })
  }
}

async function forwardStdin(node: RunningNode, accepted: Shapes, log: Log): Promise<void> {
  let number = 0
  for await (const line of linesOf(process.stdin)) {
    number++
    if (process.stdin.readableAborted) return
    try {
      if (line.trim() !== '') node.signal({ ...readSignal(accepted, line) })
    } catch (error) {
      log('refused', `stdin:${number}: ${messageOf(error)}`)
    }
    // Yield to messages and timers, however many lines are waiting.
    await setImmediate()
  }
}
