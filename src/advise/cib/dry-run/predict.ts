import { readCib } from '../../../formats/cib/read-cib.ts'
import { printVerbatim, readVerbatim } from '../../../formats/cib/verbatim.ts'
import type { Element } from '../../../formats/cib/xml.ts'
import { keepingStandby } from '../../../policy/edits/standby.ts'
import { Refusal } from '../../../runtime/control/control.ts'
import type { CheckedRequest, Predict } from '../../../simulate/cluster/checks/dry-runs.ts'
import { dryRun, type Proposal } from './dry-run.ts'

type CibQuery = (request: object) => Promise<Proposal & { readonly cib: Element }>

/** The dry run of the simulated operator. It asks the node as `--dry-run` does, and searches for no faults. */
export const predict: Predict = async (ask, request, now) => {
  const cibOf: CibQuery = async asked => {
    const { xml, reloads } = (await ask(asked)) as unknown as Pick<Proposal, 'reloads'> & { readonly xml: string }
    return { cib: readCib(xml, 'CIB').root as Element, reloads }
  }
  try {
    const { cib: live } = await cibOf({ do: 'cib', status: true })
    return dryRun(live, await proposalOf(request, live, cibOf), now, () => true)
  } catch (error) {
    if (error instanceof Refusal) return undefined
    throw error
  }
}

async function proposalOf(request: CheckedRequest, live: Element, cibOf: CibQuery): Promise<Proposal> {
  switch (request.do) {
    case 'resources-configure': {
      const cib = printVerbatim(keepingStandby(live, readVerbatim(request.cib, 'CIB').root as Element))
      return cibOf({ do: 'cib-replace', cib, dryRun: true })
    }
    case 'cib-patch':
      return cibOf({ ...request, dryRun: true })
    case 'resources-standby': {
      const action = request.on ? 'standby' : 'online'
      return cibOf({ do: 'resources-edit', action, node: request.node, dryRun: true })
    }
    case 'resources-cleanup':
      return { cleanup: { resources: request.primitives, node: request.node, refresh: request.refresh } }
  }
}
