import { existsSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import type { ModelOptions, RunOptions, SimulateOptions } from '../../api/runtime.ts'
import { messageOf, SetupError } from '../../runtime/model/errors.ts'

/** The exports of the `--app` module, which are named after the options of the library. */
export type AppModule = Pick<ModelOptions, 'codec' | 'externs' | 'machines'> &
  Pick<RunOptions, 'app' | 'migrate'> &
  Pick<SimulateOptions, 'beforeRun'>

const isFunction = (value: unknown) => typeof value === 'function'

const exported: Readonly<Record<keyof AppModule, readonly [string, (value: unknown) => boolean]>> = {
  app: ['a function', isFunction],
  codec: ['an object with encode and decode', value => [Object(value).encode, Object(value).decode].every(isFunction)],
  externs: ['an object of functions', value => value instanceof Object && Object.values(value).every(isFunction)],
  machines: ['an array of machines', value => Array.isArray(value) && value.every(one => isFunction(one?.step))],
  migrate: ['a function', isFunction],
  beforeRun: ['a function', isFunction],
}

export async function importApp(file: string): Promise<AppModule> {
  if (!existsSync(file)) throw new SetupError(`${file}: no such file`)
  const module: Record<string, unknown> = await import(pathToFileURL(file).href).catch(error => {
    const unknown = error?.code === 'ERR_UNKNOWN_FILE_EXTENSION'
    const why = unknown
      ? 'this Node.js version runs only JavaScript: compile the module and pass the .js file'
      : messageOf(error)
    throw new SetupError(`${file}: ${why}`, { cause: error })
  })
  const given = Object.entries(exported).filter(([name]) => module[name] !== undefined)
  if (given.length === 0) throw new SetupError(`${file} exports none of ${Object.keys(exported).join(', ')}`)
  for (const [name, [expected, fits]] of given)
    if (!fits(module[name])) throw new SetupError(`${file}: its export ${name} must be ${expected}`)
  return Object.fromEntries(given.map(([name]) => [name, module[name]]))
}
