import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { random } from '../../../src/core/random.ts'
import { readCorosyncConf } from '../../../src/formats/corosync-conf.ts'
import type { SuiteOptions, SuiteResult } from '../suite.ts'
import { explain } from './explained.ts'
import { randomFile } from './random-file.ts'
import { askCorosync, type Verdict } from './real.ts'

type Part = Pick<SuiteResult, 'matched' | 'played' | 'failures' | 'leftOut'> & { readonly told?: string }

/**
 * Tests that Muster reads a corosync.conf as corosync does. The files of running clusters must load. Where corosync's verdict is
 * recorded, or corosync is installed, both must accept or refuse the same files, except for the differences in `conf/explained.ts`.
 */
export async function corosyncConf({ corpus }: SuiteOptions): Promise<SuiteResult> {
  const parts = [clusterFiles(corpus), ...recordedVerdicts(corpus), await randomFiles()]
  const sum = (of: (part: Part) => number) => parts.reduce((all, part) => all + of(part), 0)
  return {
    suite: 'corosync-conf',
    matched: sum(part => part.matched),
    played: sum(part => part.played),
    looks: sum(part => part.played),
    failures: parts.flatMap(part => part.failures),
    leftOut: parts.flatMap(part => part.leftOut),
    told: parts.flatMap(part => part.told ?? []),
  }
}

/** Checks that the files of clusters that ran are accepted. */
function clusterFiles(corpus: string): Part {
  const files = ['corosync', 'vqsim'].flatMap(folder => {
    const below = path.join(corpus, folder)
    const names = readdirSync(below, { recursive: true, encoding: 'utf8' })
    return names.filter(name => name.endsWith('.conf')).map(name => path.join(folder, name))
  })
  return compare(
    files.sort().map(name => ({ name, text: readFileSync(path.join(corpus, name), 'utf8'), real: ran })),
    'files of clusters that ran',
  )
}
const ran: Verdict = { accepted: true, message: '' }

/** Compares with the recorded verdicts of corosync 3.1.7. */
function recordedVerdicts(corpus: string): Part[] {
  return ['corosync-conf', 'confs-as-published'].flatMap(folder => {
    const table = path.join(corpus, folder, 'verdicts.tsv')
    if (!existsSync(table)) return []
    const [, ...rows] = readFileSync(table, 'utf8').trimEnd().split('\n')
    const files = rows.map(row => {
      const [file = '', verdict, message = ''] = row.split('\t')
      const name = path.join(folder, file.endsWith('.conf') ? file : `${file}.conf`)
      const text = readFileSync(path.join(corpus, name), 'utf8')
      return { name, text, real: { accepted: verdict === 'accepted', message } }
    })
    return [compare(files, `files of ${folder}`)]
  })
}

const seed = Number(process.env.MUSTER_SEED ?? 1)
const count = Math.ceil(300 * Number(process.env.MUSTER_TIMES ?? 1))

/** Compares with the installed corosync on random files. `MUSTER_SEED` selects other files, and `MUSTER_TIMES` multiplies their number. */
async function randomFiles(): Promise<Part> {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'muster-conf-'))
  const keyfile = path.join(folder, 'key')
  writeFileSync(keyfile, Buffer.alloc(256, 7))
  try {
    const files: ConfCase[] = []
    // Each corosync process mostly waits for its logging, so several run in parallel.
    const parallelism = 4
    for (let i = 0; i < count; i += parallelism) {
      const texts = Array.from({ length: Math.min(parallelism, count - i) }, (_, j) =>
        randomFile(random(seed).fork(i + j), keyfile),
      )
      const verdicts = await Promise.all(texts.map((text, j) => askCorosync(text, folder, `${i + j}`)))
      for (const [j, real] of verdicts.entries()) {
        if (!real) return withoutCorosync
        const name = `random file ${i + j} of seed ${seed}`
        files.push({ name, text: texts[j] as string, real, printText: true })
      }
    }
    return compare(files, `random files, seed ${seed}`)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

const withoutCorosync: Part = {
  matched: 0,
  played: 0,
  failures: [],
  leftOut: [{ name: 'random files', reason: 'there is no corosync here' }],
}

interface ConfCase {
  readonly name: string
  readonly text: string
  readonly real: Verdict
  /** A failure includes the text of the file, since it is stored nowhere else. */
  readonly printText?: boolean
}

function compare(files: readonly ConfCase[], what: string): Part {
  const failures: { name: string; lines: string[] }[] = []
  const reasons = new Map<string, { reason: string; count: number }>()
  for (const { name, text, real, printText } of files) {
    const { conf, diagnostics } = readCorosyncConf(text, name)
    if ((conf !== undefined) === real.accepted) continue
    const errors = diagnostics.filter(one => one.severity === 'error')
    const known = explain(real, errors)
    if (known) {
      const count = (reasons.get(known.name)?.count ?? 0) + 1
      reasons.set(known.name, { reason: known.reason, count })
      continue
    }
    const lines = errors.map(one => `${one.span.line}:${one.span.column} ${one.code} ${one.message}`)
    const verdict = real.accepted ? 'corosync accepts it' : `corosync refuses it: ${real.message}`
    failures.push({ name, lines: [verdict, ...lines, ...(printText ? text.split('\n') : [])] })
  }
  const leftOut = [...reasons].map(([name, { reason, count }]) => ({ name: `${count} × ${name}`, reason }))
  const excused = [...reasons.values()].reduce((sum, { count }) => sum + count, 0)
  const played = files.length - excused
  const matched = played - failures.length
  return { matched, played, failures, leftOut, told: `${what}: ${matched} of ${files.length}, ${excused} explained` }
}
