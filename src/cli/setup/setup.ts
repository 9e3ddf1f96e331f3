import path from 'node:path'
import { setTimeout } from 'node:timers/promises'
import type { ConfFinding } from '../../advise/corosync/finding.ts'
import { parseNode } from '../../advise/setup/new-node.ts'
import { type Review, reviewOf } from '../../advise/setup/review.ts'
import { listNodes } from '../../client/index.ts'
import { shellWord } from '../../core/shell.ts'
import { clearProgress } from '../../explore-runner/explore-models.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { shown } from '../../formats/value-kinds.ts'
import { WrongRequest } from '../../policy/wrong-request.ts'
import { listed, wrapped } from '../../report/check-text.ts'
import { systemFolders } from '../../runtime/control/state-folder.ts'
import { whyNotOneStep } from '../../runtime/resources/nodes/nodelist-steps.ts'
import { asLines, type OutputOptions, printResult } from '../shared/output.ts'
import { refuse } from '../shared/refuse.ts'
import { enabledRivals, exists, writeAll } from './files.ts'
import { stepsText } from './next-steps.ts'
import { changedCluster, newCluster, newKey, type Plan } from './plans.ts'
import { hasCluster, hasNode, lacksNode } from './repeats.ts'

const answerMs = 5000

interface SetupOptions extends OutputOptions {
  readonly name?: string
  readonly satellite?: boolean
  readonly root: string
  readonly force?: boolean
  readonly dryRun?: boolean
}

export function create(nodes: readonly string[], options: SetupOptions): Promise<number> {
  const { name = 'muster', force } = options
  return setUp(options, async root => {
    if (nodes.length === 0) throw new WrongRequest('name the nodes, as in: muster setup alpha=192.0.2.1 beta=192.0.2.2')
    const rivals = force ? [] : enabledRivals(root)
    if (rivals.length > 0)
      return declined(
        `${listed(rivals)} would start at the next boot, with these files. Run systemctl mask --now ${rivals.join(' ')}`,
      )
    if (!force && (await hasCluster(root, name, nodes.map(parseNode))))
      return unchanged(options, 'the files have this cluster')
    return carryOut(newCluster(root, name, nodes), options)
  })
}

export function add(node: string, options: SetupOptions): Promise<number> {
  return setUp(options, async root =>
    (await hasNode(root, parseNode(node), options.satellite === true))
      ? unchanged(options, `the files have ${node}`)
      : carryOut(await changedCluster(root, options.satellite ? 'add satellite' : 'add', node), options),
  )
}

export function remove(name: string, options: SetupOptions): Promise<number> {
  return setUp(options, async root =>
    (await lacksNode(root, name))
      ? unchanged(options, `the files have no node or satellite ${shown(name)}`)
      : carryOut(await changedCluster(root, 'remove', name), options),
  )
}

export function changeKey(_: undefined, options: SetupOptions): Promise<number> {
  return setUp(options, async root => write(await newKey(root), options))
}

/** Each command drafts the files, checks them, and only then writes them. It contacts no other machine. */
async function setUp(options: SetupOptions, command: (root: string) => Promise<number>): Promise<number> {
  try {
    return await command(path.resolve(options.root))
  } catch (error) {
    if (error instanceof WrongRequest) return refuse(error.message)
    const { code, syscall, message } = error as NodeJS.ErrnoException
    if (syscall === undefined) throw error
    return refuse(`${message}${code === 'EACCES' ? '; run this as root, or give --root' : ''}`)
  }
}

async function carryOut(plan: Plan, options: SetupOptions): Promise<number> {
  const { root, force, dryRun, json } = options
  const taken = plan.before ? [] : plan.drafts.map(one => one.file).filter(exists)
  if (taken.length > 0 && !force)
    return declined(
      `${listed(taken)} ${taken.length > 1 ? 'exist' : 'exists'}. muster setup add and remove change a cluster's nodes; ` +
        '--force starts over with a new key, and keeps backups',
    )
  const unsafe = plan.before && !force ? await whyNotReloadable(root, plan.conf) : undefined
  if (unsafe !== undefined) return declined(unsafe)
  const review = await reviewOf(plan.conf)
  const known = plan.before && review.problems.length > 0 ? (await reviewOf(plan.before)).problems : []
  clearProgress()
  const fresh = review.problems.filter(one => !known.some(({ property }) => property === one.property))
  const notes = reviewText(plan, review)
  if (!json) process.stdout.write(asLines([...(plan.before || dryRun ? [plan.preview] : []), ...notes, '']))
  if (fresh.length > 0 && !force)
    return declined(`the change causes ${listed(fresh.map(one => one.property))}; correct the file, or give --force`)
  return write(plan, options, notes)
}

function write(
  { drafts, steps }: Pick<Plan, 'drafts' | 'steps'>,
  options: SetupOptions,
  notes: readonly string[] = [],
): number {
  const lines = options.dryRun
    ? ['Dry run: nothing was written.']
    : [...writeAll(drafts), '', 'Next, on this machine:', ...stepsText(steps)]
  printResult(options, { changed: true, files: drafts.map(one => one.file), notes, steps }, asLines(lines))
  return 0
}

function unchanged(options: SetupOptions, why: string): number {
  printResult(options, { changed: false, files: [], notes: [why], steps: [] }, `No change: ${why}.\n`)
  return 0
}

/** Predicts the answer of this machine's node to a reload. Without a running node, only that reload can check the change. */
async function whyNotReloadable(root: string, conf: CorosyncConf): Promise<string | undefined> {
  const socket = path.resolve(path.join(root, systemFolders.node, 'control'))
  const running = await Promise.race([
    listNodes({ socket }).catch(() => undefined),
    setTimeout(answerMs, undefined, { ref: false }),
  ])
  const now = conf.nodes.map(one => one.id)
  const before = running?.ring.map(one => one.node) ?? []
  return running?.joined && whyNotOneStep(before, now, running.joined)
}

function reviewText({ conf, before, notes }: Plan, { survival, problems, proved, undecided }: Review): string[] {
  const size = conf.nodes.length
  const statements = [
    ...survival,
    ...(proved.length > 0 ? [`proved for any number of faults: ${proved.join(', ')}`] : []),
    ...(undecided.length > 0 ? [`not decided: ${undecided.join(', ')}; try muster check ${shellWord(conf.file)}`] : []),
    ...problems.map(problemText),
    ...(size % 2 === 0 && !conf.quorum.device && !conf.quorum.autoTieBreaker
      ? ['note: one more node or a quorum device would let exactly one side of an even split continue']
      : []),
    ...notes.map(one => `note: ${one}`),
  ]
  return [
    `The cluster ${conf.totem.clusterName ? `${conf.totem.clusterName} ` : ''}with ${size} node${size > 1 ? 's' : ''}:`,
    ...statements.flatMap(one => wrapped(`  ${one}`, 4)),
    ...(before ? [] : ['It still needs a fence device: until it has one, it starts no resource.']),
  ]
}

function problemText({ severity, property, meaning, remedy }: ConfFinding): string {
  return `${severity} ${property}: ${meaning}${remedy ? ` ${remedy}` : ''}`
}

function declined(why: string): number {
  process.stderr.write(`muster: nothing was written: ${why}\n`)
  return 1
}
