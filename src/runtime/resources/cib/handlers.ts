import { routineSummary } from '../../../../gen/cluster/edits.ts'
import { clusterOptions } from '../../../formats/cib/option-names.ts'
import { diffOf } from '../../../formats/cib/patchset.ts'
import { withFittingSchema } from '../../../formats/cib/schema/versions.ts'
import { bare, printVerbatim } from '../../../formats/cib/verbatim.ts'
import type { Element } from '../../../formats/cib/xml.ts'
import { type Author, withOverridesRecorded } from '../../../policy/edits/authorship.ts'
import { basisOf } from '../../../policy/edits/basis.ts'
import { withClusterHoldsOf, withHoldsOf } from '../../../policy/edits/restored-holds.ts'
import { asWrittenBy } from '../../../policy/edits/running-state.ts'
import { findNode } from '../../../policy/edits/tree.ts'
import { type SectionPair, withPair } from '../../../policy/edits/values.ts'
import { WrongRequest } from '../../../policy/wrong-request.ts'
import type { Handlers } from '../../daemon/service.ts'
import { nameIn } from '../cluster.ts'
import type { RequestsOptions } from '../requests.ts'
import { withStatus } from '../status-xml.ts'
import { accessDenied } from './access.ts'
import { epochOfPatch, parsed, patched, patchSummary, rolledBack } from './changes.ts'
import type { Editor, EditRequest, EditResult, Preview } from './editor.ts'
import { epochOf, exportedAt, oldestEpoch } from './export.ts'
import { haveOnlyAgentsWritten, withDigest, withValuesOfAgents } from './late-replacement.ts'

/** The answer to `cib-history`, the newest change first. `oldest` is the earliest epoch that can be restored; `at` is in seconds. */
export type CibHistory = {
  readonly epoch: number
  readonly oldest: number
  readonly changes: readonly {
    readonly epoch: number
    readonly at: number
    readonly node: string
    readonly summary: string
  }[]
}

const notRolledBack =
  "node attributes (standby too), agents' replication properties and DRBD's bans are not rolled back"

/** Handles the `cib` and `cib-…` requests of the control socket. */
export function cibHandlers(editor: Editor, { node, state }: Pick<RequestsOptions, 'node' | 'state'>): Handlers {
  const { configuration } = editor
  const submit = (dryRun: boolean | undefined, request: EditRequest) =>
    dryRun ? editor.preview(request) : editor.edit(request)
  return {
    cib: ({ status, epoch = epochOf(configuration()) }) => {
      if (status && epoch !== epochOf(configuration())) return { error: 'the history has no status' }
      const root = exportedAt(configuration(), epoch)
      if ('error' in root) return root
      const shown = status ? withStatus(root, node, state()) : withDigest(root, configuration())
      return { xml: printVerbatim(shown), epoch }
    },
    'cib-replace': ({ cib, epoch, besideAgents, dryRun, checkAgents, summary = 'replace' }) => {
      const file = parsed(cib)
      if ('error' in file) return file
      const since = besideAgents ? epoch : undefined
      const stillApplies: EditRequest['stillApplies'] = (_, isAmbiguous) =>
        since !== undefined && !isAmbiguous && haveOnlyAgentsWritten(configuration(), since)
      const change: EditRequest['change'] = root =>
        since === undefined || since === epochOf(configuration())
          ? file
          : withValuesOfAgents(file, since, configuration(), root)
      // `--force` switches the check of agents off. Other clients leave that field out.
      const request = { summary, epoch, checkAgents, whole: true, acceptsCost: checkAgents === false }
      return submit(dryRun, { ...request, stillApplies, change })
    },
    'cib-patch': async ({ patch: text, epoch: given, force, dryRun, checkAgents, summary }) => {
      const patch = parsed(text)
      if ('error' in patch) return patch
      const epoch = given ?? (force ? undefined : epochOfPatch(patch))
      if (typeof epoch === 'object') return epoch
      let idle = false
      const change = (root: Element) => {
        const result = patched(root, patch)
        idle = result === root
        return result
      }
      const stillApplies = (root: Element): boolean => {
        const result = patch.attributes.basis === undefined ? undefined : patched(root, patch)
        return result !== undefined && !('error' in result) && basisOf(root, result) === patch.attributes.basis
      }
      const request = { summary: summary ?? patchSummary(patch), epoch, stillApplies, checkAgents, change }
      const result = await submit(dryRun, request)
      // As in Pacemaker, deleting a missing element is not an error. The warning helps with a mistyped path.
      return idle && !('error' in result) ? { ...result, warnings: ['the patch changes nothing'] } : result
    },
    'cib-attribute': pair =>
      setPair(editor, { ...pair, node: pair.node ?? nameIn(configuration().cluster, node.self) }),
    'cib-access': ({ user }) => {
      const error = accessDenied(user, () => bare(editor.current()))
      return error === undefined ? { done: true } : { error, code: 'denied' }
    },
    'cib-history': () => historyOf(editor),
    'cib-rollback': async ({ to, epoch, dryRun, checkAgents, summary = `rollback to epoch ${to}` }) => {
      const old = exportedAt(configuration(), to)
      if ('error' in old) return old
      let notes: string[] = []
      const change: EditRequest['change'] = root => {
        const restored = rolledBack(root, old)
        notes = diffOf(old, restored).children.length > 0 ? [notRolledBack] : []
        const next = withFittingSchema(restored)
        try {
          return withHoldsOf(root, next, { note: note => void notes.push(note) })
        } catch (error) {
          if (!(error instanceof WrongRequest)) throw error
          // A client sets `checkAgents` unless the operator has given `--force`.
          return checkAgents ? { error: error.message } : withClusterHoldsOf(root, next, {})
        }
      }
      return withWarnings(await submit(dryRun, { summary, epoch, checkAgents, restores: true, change }), notes)
    },
  }
}

function withWarnings(result: EditResult | Preview, more: readonly string[]): EditResult | Preview {
  return 'error' in result || more.length === 0
    ? result
    : { ...result, warnings: [...(result.warnings ?? []), ...more] }
}

function setPair({ edit }: Editor, pair: SectionPair & { readonly author?: string | undefined }): Promise<EditResult> {
  const { section, node, name, value, author } = pair
  const changed = (root: Element): Element => {
    const made = withOverridesRecorded(root, withPair(root, { ...pair, asTool: true }))
    return author ? asWrittenBy(author as Author, root, made) : made
  }
  const isAttribute = section === 'nodes' && !/^(?:standby|maintenance)$/.test(name)
  const isRoutine = author === 'agent' && (isAttribute || (section === 'crm_config' && !clusterOptions.has(name)))
  const summary = `${value === null ? 'delete' : 'set'} ${name} ${section === 'nodes' ? `of node ${node}` : `in ${section}`}`
  return edit({
    summary: isRoutine ? routineSummary : summary,
    isShareable: isAttribute || isRoutine,
    change: root =>
      section === 'nodes' && !findNode(root, node)
        ? { error: `there is no node ${node}`, code: 'not-found' }
        : changed(root),
  })
}

function historyOf(editor: Editor): CibHistory {
  const now = editor.configuration()
  const changes = now.edits.history.items.map(({ epoch, origin, remark: { at, summary } }) => ({
    epoch,
    at,
    node: nameIn(now.cluster, origin),
    summary,
  }))
  return { epoch: epochOf(now), oldest: oldestEpoch(now), changes }
}
