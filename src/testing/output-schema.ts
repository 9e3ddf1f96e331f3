import { readFileSync } from 'node:fs'
import path from 'node:path'
import { Ajv } from 'ajv'
import { packageRoot } from '../spec-loader/load.ts'

type Definitions = Readonly<Record<string, { readonly commands?: readonly string[] }>>

const schema: { readonly $defs: Definitions } = JSON.parse(
  readFileSync(path.join(packageRoot(), 'src/cli/output.schema.json'), 'utf8'),
)
const ajv = new Ajv({ strict: false }).addSchema(schema, 'output')

export const describedCommands: readonly string[] = Object.values(schema.$defs).flatMap(one => one.commands ?? [])

/** The action that a bare noun runs. */
const usual: Readonly<Record<string, string>> = {
  resource: 'status',
  quorum: 'status',
  view: 'list',
  tools: 'list',
  setup: 'create',
  simulate: 'walks',
  recheck: 'run',
}

/** Throws unless the output of `muster ARGS… --json` is a result of that command, or after a failure a refusal. */
export function holdAgainstSchema(args: readonly string[], status: number, stdout: string): void {
  const [noun = '', ...rest] = args
  const candidates = [noun, ...rest.map(word => `${noun} ${word}`), `${noun} ${usual[noun]}`]
  const command = candidates.find(one => describedCommands.includes(one)) ?? ''
  const names = Object.keys(schema.$defs).filter(name => schema.$defs[name]?.commands?.includes(command))
  const output: unknown = JSON.parse(stdout)
  const complaints = [...names, ...(status === 0 ? [] : ['refusal'])].map(name =>
    ajv.validate(`output#/$defs/${name}`, output) ? undefined : `${name}: ${ajv.errorsText()}`,
  )
  if (!complaints.includes(undefined))
    throw new Error(`muster ${args.join(' ')} breaks its schema: ${complaints.join('; ')}`)
}
