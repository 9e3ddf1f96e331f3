import { exploreModel } from '../../explore-runner/explore-models.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import type { TModel } from '../../lang/typed.ts'
import { linkMachines, loadModels, modelsOf, shippedFolder } from '../../spec-loader/load.ts'
import { type ExploreLimits, exploreConf } from './explore.ts'
import { faultsIn } from './finding.ts'
import { scheduleOf, traceAlong } from './schedule.ts'
import { conclusion, explanationOf, type Result } from './search.ts'

/** Explores a file's cluster: with votequorum if the file has a quorum provider, and otherwise without any vote counting. */
export async function exploreCluster(conf: CorosyncConf, limits: ExploreLimits): Promise<Result> {
  return conf.quorum.provider === undefined ? await exploreUncounted(conf) : await exploreConf(conf, limits)
}

/** Without a provider no other setting matters, and two nodes with one partition show every behaviour. */
async function exploreUncounted({ nodes }: CorosyncConf): Promise<Result> {
  const name = 'Unprovided'
  const { program } = await loadModels([name], shippedFolder())
  const model = program && modelsOf(program).get(name)
  if (!program || !model) throw new Error(`the shipped specs have no model ${name}`)
  const ids = nodes.map(node => node.id).sort((a, b) => a - b)
  const properties = model.properties.map(one => ({ name: one.name, severity: one.severity, ...explanationOf(one) }))
  const { report, closed, cpuSeconds } = await exploreModel(
    sizedFor(model, ids.length),
    program,
    await linkMachines(program),
  )
  const findings = report.findings.map(finding => {
    const schedule = scheduleOf(traceAlong(closed, finding.path), ids.slice(0, closed.nodes.length), program)
    const {
      name: property,
      severity,
      ...explanation
    } = properties.find(one => one.name === finding.property) ?? {
      name: finding.property,
      severity: 'error' as const,
      meaning: finding.text,
    }
    return { property, severity, ...explanation, ...faultsIn(schedule), schedule }
  })
  const { distinct, generated } = report
  const concluded = conclusion({
    found: new Map(findings.map(one => [one.property, one])),
    reasons: new Set(),
    open: new Set(),
  })
  const sum = { searched: 1, abandoned: 0, distinct, generated, cpuSeconds, stopped: false, proved: [], whole: false }
  return { explored: { ...sum, ...concluded }, properties, work: 0 }
}

/** Reduces the model to one node for a single-node cluster, which cannot be partitioned. */
function sizedFor(model: TModel, nodes: number): TModel {
  return nodes > 1 ? model : { ...model, groups: model.groups.map(group => ({ ...group, count: 1 })) }
}
