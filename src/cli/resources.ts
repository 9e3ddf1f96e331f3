import { resourcesLine, resourcesText } from '../report/resources-text.ts'
import { ask, controlPath, Refusal } from '../runtime/control/control.ts'
import type { ResourceRequest } from '../runtime/groups/request.ts'
import { sleep } from '../runtime/host/timer.ts'
import type { ResourcesStatus } from '../runtime/resources/status.ts'
import { loadCib } from './shared/load-cib.ts'

export interface ResourcesOptions {
  readonly state: string
  readonly watch?: boolean
  /** The file of a CIB. */
  readonly replace?: string
  readonly cleanup?: string
  readonly standby?: string
  readonly online?: string
  readonly confirmFenced?: string
  readonly json?: boolean
}

const codes = { done: 0, refused: 1, inquorate: 2, misuse: 4, nobody: 4 }
/** Longer than the node tries for. */
const patience = 20_000

/** Prints what runs where (0 with quorum, 2 without), or changes it (0 done, 1 refused); 4 when nobody answers. */
export async function run(options: ResourcesOptions): Promise<number> {
  const { replace, cleanup, standby, online, confirmFenced, watch } = options
  if (
    [replace, cleanup, standby, online, confirmFenced, watch || undefined].filter(one => one !== undefined).length > 1
  )
    return fail('give only one action', codes.misuse)
  // What is wrong with a CIB is said here, with its place, before anybody is asked.
  const cib = replace === undefined ? undefined : await loadCib(replace, [])
  if (cib) process.stderr.write(cib.findings)
  if (cib && !cib.cluster) return codes.misuse
  const socket = controlPath(options.state)
  try {
    if (watch) return await follow(socket, options)
    const request = cib ? { do: 'resources-configure', cib: cib.text } : requestOf(options)
    const answer = (await ask(socket, request, patience)) as unknown as Answer
    if (!('nodes' in answer)) {
      process.stdout.write(options.json ? `${JSON.stringify(answer)}\n` : 'done\n')
      return codes.done
    }
    process.stdout.write(options.json ? `${JSON.stringify(answer, null, 2)}\n` : resourcesText(answer))
    return answer.quorate ? codes.done : codes.inquorate
  } catch (error) {
    const { message } = error as Error
    return error instanceof Refusal ? fail(message, codes.refused) : fail(`${options.state}: ${message}`, codes.nobody)
  }
}

type Answer = ResourcesStatus | { readonly done: true }

function requestOf({ cleanup, standby, online, confirmFenced }: ResourcesOptions): ResourceRequest {
  if (confirmFenced !== undefined) return { do: 'resources-confirm-fenced', node: confirmFenced }
  if (cleanup !== undefined) return { do: 'resources-cleanup', resource: cleanup }
  const node = standby ?? online
  return node === undefined ? { do: 'resources' } : { do: 'resources-standby', node, on: standby !== undefined }
}

/** On a terminal the page is drawn anew at each change; else each change is a line. */
async function follow(socket: string, { json }: ResourcesOptions): Promise<number> {
  const page = process.stdout.isTTY === true && !json
  for (let last = ''; ; await sleep(500)) {
    const answer = (await ask(socket, { do: 'resources' }, patience)) as unknown as ResourcesStatus
    const now = json ? JSON.stringify(answer) : page ? resourcesText(answer) : resourcesLine(answer)
    if (now === last) continue
    last = now
    if (page) process.stdout.write(`\x1b[H\x1b[2J${now}`)
    else process.stdout.write(json ? `${now}\n` : `${new Date().toISOString()} ${now}\n`)
  }
}

function fail(message: string, code: number): number {
  process.stderr.write(`muster resources: ${message}\n`)
  return code
}
