import { accessSync, constants, readFileSync } from 'node:fs'
import { boothIn, checkTickets } from '../../../conformance/checker/booth/check.ts'
import { wireMachinesOf } from '../../../conformance/checker/captures/check.ts'
import { checkCaptureFile, readRing } from '../../../conformance/checker/captures/check-file.ts'
import { reportCapture } from '../../../conformance/checker/captures/report.ts'
import { explainCapture } from '../../../conformance/checker/shadows/explain.ts'
import { explanationJson, reportExplanation } from '../../../conformance/checker/shadows/report.ts'
import { exitCodes } from '../../../conformance/checker/traces/judgement.ts'
import { isBooth } from '../../formats/input/detect.ts'
import { headOf } from '../../formats/input/files.ts'
import { MAX_KEY, MIN_KEY } from '../../formats/knet/crypto.ts'
import { readCapture } from '../../formats/pcap.ts'
import type { TProgram } from '../../lang/typed.ts'
import { linkMachines, machinesOf } from '../../spec-loader/load.ts'
import { loadBooth } from '../shared/load-booth.ts'
import { refuse } from '../shared/refuse.ts'
import type { ConformOptions } from './options.ts'

/** Checks each packet capture separately, and returns the exit code. */
export async function conformCaptures(
  files: readonly string[],
  program: TProgram,
  { json, explain, config, authkey = [] }: ConformOptions,
): Promise<number> {
  if (config !== undefined && !isBooth(config))
    return refuse(`--config is for logs and captures of booth, and ${config} is not a readable booth.conf`)
  const conf = config === undefined ? undefined : await loadBooth(config)
  if (config !== undefined && !conf) return 4
  const read = authkey.map(keyIn)
  const keys = read.filter(one => typeof one !== 'string')
  if (keys.length < read.length) {
    process.stderr.write(`muster: --authkey ${read.find(one => typeof one === 'string')}\n`)
    return 4
  }
  const monitor = await wireMachinesOf(program)
  if (!monitor) {
    process.stderr.write('muster: these specs have no monitor WireLaws, which is needed to check captures\n')
    return 4
  }
  const tickets = machinesOf(program).has('TicketLaws') ? (await linkMachines(program))('TicketLaws') : undefined
  const all = files.map(file => {
    const bytes = readFileSync(file)
    const booth = tickets && boothIn(readCapture(bytes))
    if (booth && (booth.length > 0 || conf)) return { file, ...checkTickets(booth, tickets, conf) }
    const checked = checkCaptureFile(bytes, monitor, keys)
    const explains = explain && !('merged' in checked)
    const explanation = explains
      ? {
          explanation: {
            ...explainCapture(() => readRing(bytes, keys), monitor.evs),
            ...(checked.knet && { begin: checked.knet.begin }),
          },
        }
      : {}
    return { file, ...checked, ...explanation }
  })
  const reports = all.map(
    one => reportCapture(one) + (one.explanation ? reportExplanation({ file: one.file, ...one.explanation }) : ''),
  )
  const captures = all.map(one => (one.explanation ? { ...one, explanation: explanationJson(one.explanation) } : one))
  process.stdout.write(json ? `${JSON.stringify({ version: 1, captures }, null, 2)}\n` : reports.join(''))
  const judgements = all.flatMap(one => [one.judgement, ...(one.explanation ? [one.explanation.judgement] : [])])
  if (judgements.includes('rejected')) return exitCodes.rejected
  return judgements.some(one => one === 'undetermined' || one === 'partly explained') ? exitCodes.undetermined : 0
}

/** Returns the key, or an error message about its file. */
function keyIn(file: string): Uint8Array | string {
  try {
    accessSync(file, constants.R_OK)
  } catch (error) {
    return `${file} cannot be read (${(error as NodeJS.ErrnoException).code})`
  }
  const key = headOf(file, MAX_KEY)
  return key.length >= MIN_KEY ? key : `${file} has ${key.length} bytes; a corosync key needs at least ${MIN_KEY}`
}
