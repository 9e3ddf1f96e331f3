import { fenceHistoryText, problemTexts, resourcesLine, resourcesText } from '../../report/resources-text.ts'
import { isRefusal } from '../../runtime/control/control.ts'
import { sleep } from '../../runtime/host/timer.ts'
import type { FencingEvent } from '../../runtime/resources/fencing/fence-history.ts'
import type { ResourcesStatus } from '../../runtime/resources/status/status.ts'
import { type Ask, requestTimeoutMs } from '../shared/live.ts'
import { type ChangeOptions, codes, Misuse, timeoutMsOf } from './change.ts'
import { fencedText, watchFencing } from './fenced.ts'

interface StatusOptions extends Omit<ChangeOptions, 'dryRun'> {
  readonly watch?: boolean
}

const unwell = 1

/** Prints the status. The exit code is 2 without quorum, 3 if `--wait` has timed out, and 1 for any other problem. */
export async function status(node: Ask, options: StatusOptions): Promise<number> {
  if (options.watch && options.wait) throw new Misuse('--wait does not go with --watch')
  if (options.watch) return follow(node, options)
  const timeout = timeoutMsOf(options)
  const timedOut = (error: Error): boolean => {
    if (!isRefusal(error, 'timeout')) throw error
    process.stderr.write(`muster resource: ${error.message}\n`)
    return true
  }
  const fencedSince = options.wait ? await watchFencing(node) : undefined
  const late =
    options.wait &&
    (await node({ do: 'resources-wait', timeout }, timeout + requestTimeoutMs).then(() => false, timedOut))
  const answer = await node<ResourcesStatus>({ do: 'resources' })
  process.stdout.write(options.json ? `${JSON.stringify(answer, null, 2)}\n` : resourcesText(answer))
  for (const name of (await fencedSince?.()) ?? []) process.stderr.write(`warning: ${fencedText(name)}\n`)
  if (!answer.quorate) return codes.inquorate
  if (late) return codes.unmet
  return problemTexts(answer).length > 0 ? unwell : codes.done
}

export async function fenceHistory(node: Ask, { json }: StatusOptions): Promise<number> {
  const answer = await node<{ readonly events: readonly FencingEvent[] }>({ do: 'fence-history' })
  process.stdout.write(json ? `${JSON.stringify(answer, null, 2)}\n` : fenceHistoryText(answer.events))
  return codes.done
}

/** On a terminal, each change redraws the page. Otherwise each change prints a line. */
async function follow(node: Ask, { json }: StatusOptions): Promise<number> {
  const page = process.stdout.isTTY === true && !json
  for (let last = ''; ; await sleep(500)) {
    const answer = await node<ResourcesStatus>({ do: 'resources' })
    const now = json ? JSON.stringify(answer) : page ? resourcesText(answer) : resourcesLine(answer)
    if (now === last) continue
    last = now
    if (page) process.stdout.write(`\x1b[H\x1b[2J${now}`)
    else process.stdout.write(json ? `${now}\n` : `${new Date().toISOString()} ${now}\n`)
  }
}
