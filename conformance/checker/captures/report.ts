import pc from 'picocolors'
import { counted } from '../../../src/core/lists.ts'
import type { CaptureJudgement } from './check.ts'
import { reportKnet } from './knet/report.ts'

/** Formats the verdict on one capture as the command prints it. */
export function reportCapture(one: CaptureJudgement & { readonly file: string }): string {
  const { file, datagrams, nodes, laws: monitor, notes, addresses } = one
  const extent = `${datagrams} datagrams of ${counted(nodes.length, 'node')}`
  const lines: string[] = []
  switch (one.judgement) {
    case 'accepted':
      lines.push(`${pc.green('accepted')}: ${file}: ${extent}`)
      break
    case 'undetermined':
      lines.push(`${pc.yellow('undetermined')}: ${file}: ${one.reasons.join('; ')}`)
      break
    case 'rejected': {
      const { packet, time, after, node, way, kind, what, law: property, site, led } = one.rejection
      const from = node === undefined ? '' : ` from ${addresses?.[node] ?? `node ${node}`}`
      lines.push(
        `${pc.red('rejected')}: ${file}: packet ${packet}, ${stamp(time)}, ${seconds(after)}: ${kind}${from}, ${way}`,
        `  ${what}`,
        `  property ${property}${site ? ` ${site.file}:${site.line}:${site.column}: ${site.text}` : ''}`,
      )
      if (led.length > 0) lines.push('  preceding events:')
      for (const before of led) lines.push(`    packet ${before.packet}, ${seconds(before.after)}: ${before.what}`)
      lines.push(`  accepted before it: ${extent}`)
    }
  }
  if (addresses && nodes.length > 0)
    lines.push(
      `  members: ${nodes
        .map(id => addresses[id])
        .sort()
        .join(', ')}`,
    )
  if (one.knet) lines.push(...reportKnet(one.knet).map(line => `  ${line}`))
  lines.push(`  checked against: ${monitor}`)
  for (const note of notes) lines.push(`  not checked: ${note}`)
  return `${lines.join('\n')}\n`
}

export function seconds(microseconds: number): string {
  return `+${(microseconds / 1e6).toFixed(6)} s`
}

/** In UTC, to the microsecond. */
function stamp(microseconds: number): string {
  const date = new Date(Math.floor(microseconds / 1000)).toISOString()
  return `${date.slice(0, -1)}${String(microseconds % 1000).padStart(3, '0')}Z`
}
