import { cibJson, cibText } from '../../advise/cib/report.ts'
import { Subject } from '../../advise/cib/subject.ts'
import { checkCluster, clusterText, withFencing } from '../../advise/cluster/check.ts'
import type { ClusterCib } from '../../advise/cluster/cluster.ts'
import { readAccepted } from '../../advise/corosync/accepted.ts'
import { loadAnyConf } from '../../advise/corosync/check.ts'
import { confJson, confText } from '../../advise/corosync/report.ts'
import { clearProgress, ink } from '../../explore-runner/explore-models.ts'
import { type Watch, watching } from '../../explore-runner/watch.ts'
import { headOf, isPipe, statsOf } from '../../formats/input/files.ts'
import { lossyTextIn } from '../../formats/input/text.ts'
import { readSbd } from '../../formats/sbd.ts'
import { documentOf } from '../../policy/document.ts'
import { openCib } from '../shared/load-cib.ts'
import { refuse } from '../shared/refuse.ts'
import { exitCodes, misuse } from '../shared/verdict-code.ts'
import { type CheckCibOptions, checkOpened, refusalOf } from './cib.ts'
import { type CheckConfOptions, checkConfs } from './conf.ts'

interface ClusterFiles {
  readonly cibs: readonly string[]
  readonly confs: readonly string[]
  readonly sbd: readonly string[]
}

type Options = CheckCibOptions & CheckConfOptions

const longestSbdFile = 2 ** 20

/** Checks a CIB, corosync.conf files and sbd's settings as one cluster, and each of them by itself. */
export async function run({ cibs, confs, sbd }: ClusterFiles, options: Options): Promise<number> {
  if (cibs.length > 1) return refuse('a cluster has one CIB: check the others separately')
  if (options.fix || (options.report ?? []).length > 0)
    return refuse('--fix and --report take files of one kind; for a whole cluster use --json')
  const long = sbd.find(file => (statsOf(file)?.size ?? 0) > longestSbdFile)
  if (long !== undefined) return refuse(`${long} cannot be read: it is larger than ${longestSbdFile / 2 ** 20} MiB`)
  const watch = watching(options.maxSeconds)
  try {
    const loaded = cibs[0] === undefined ? undefined : await checkedCib(cibs[0], confs[0], options, watch)
    if (typeof loaded === 'string') return failed(loaded)
    const separate = await checkConfs(confs, { ...options, watch })
    if (typeof separate === 'string') return failed(separate)
    const { cib, check } = loaded ?? {}
    const checkedConfs = separate.map(one => (cib && check ? withFencing(one, cib, check) : one))
    const accepted = cib && readAccepted(cib.file)
    const whole = checkCluster(
      [...cibs, ...confs, ...sbd],
      {
        cib,
        conf: checkedConfs[0]?.conf,
        sbd: sbd.map(file => readSbd(lossyTextIn(headOf(file, longestSbdFile)), file)),
      },
      [...(check ? [check.verdict] : []), ...checkedConfs.map(one => one.check.verdict)],
      typeof accepted === 'string' ? undefined : accepted,
    )
    const json = { ...cibJson(check ? [check] : []), ...confJson(checkedConfs), cluster: whole }
    const texts = [
      clusterText(whole, ink()),
      ...checkedConfs.map(one => confText(one.check)),
      check ? cibText(check) : '',
    ]
    process.stdout.write(options.json ? `${JSON.stringify(json, null, 2)}\n` : texts.join(''))
    return exitCodes[whole.verdict]
  } finally {
    watch.release()
  }
}

/** Returns the error text if the file is not a CIB. A CIB that was not explored is not compared with the other files. */
async function checkedCib(file: string, confFile: string | undefined, options: Options, watch: Watch) {
  const opened = await openCib(file)
  // A pipe can be read only once, which the check of that file does.
  const conf = confFile === undefined || isPipe(confFile) ? undefined : (await loadAnyConf(confFile)).conf
  const check = await checkOpened(file, opened, { ...options, conf }, watch).catch(error => refusalOf(file, error))
  clearProgress()
  if (typeof check === 'string') return check
  if (!opened.root || !check.explored) return { check, cib: undefined }
  const subject = new Subject(documentOf(opened.root, Math.floor(Date.now() / 1000)))
  const listsNodes = !opened.diagnostics.some(one => one.assumed === 'nodes')
  return { check, cib: { file, subject, listsNodes } satisfies ClusterCib }
}

function failed(errors: string): number {
  process.stderr.write(errors)
  return misuse
}
