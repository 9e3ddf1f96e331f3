import { execFileSync } from 'node:child_process'
import { lstatSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { withAllReports } from './record.ts'

export const recordings = (): string => path.join(packageRoot(), 'conformance/examples/incidents/recorded.tar.xz')

/** The other files of a report describe the machine that the lab ran on. They stay, and are emptied. */
const ofTheCluster =
  /^(?:(?:pacemaker|corosync|journal\w*)\.log|messages|(?:ha|cluster)-log\.txt|cib\.xml|corosync\.conf|crm_mon|pe-\w+-\d)/

/** Replaces the recordings with the runs in FOLDER/STACK/FAULT, whose reports it trims. */
export function pack(folder: string): void {
  for (const fault of readdirSync(path.join(folder, 'pacemaker'))) {
    const run = path.join(folder, 'pacemaker', fault)
    for (const name of readdirSync(run).filter(one => /\.tar\.\w+$/.test(one))) {
      if (withAllReports.includes(fault)) trim(path.join(run, name))
      rmSync(path.join(run, name))
    }
  }
  const flags = ['--sort=name', '--owner=0', '--group=0', '--exclude=lab', '--exclude=pengine', '-I', 'xz -9e']
  execFileSync('tar', [...flags, '-cf', recordings(), '-C', folder, 'pacemaker', 'muster'])
}

/** Repacks a report as an uncompressed tar file, so that it compresses well together with the logs beside it. */
function trim(report: string): void {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-report-'))
  execFileSync('tar', ['-xf', report, '-C', folder])
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    const file = path.join(folder, name)
    if (lstatSync(file).isFile() && !ofTheCluster.test(path.basename(name))) writeFileSync(file, '')
  }
  execFileSync('tar', ['--sort=name', '-cf', report.replace(/\.\w+$/, ''), '-C', folder, ...readdirSync(folder)])
  rmSync(folder, { recursive: true })
}
