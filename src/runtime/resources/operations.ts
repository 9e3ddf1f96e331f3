import type { Job } from '../../../gen/cluster/outcomes.ts'
import type { Notice } from '../../../gen/cluster/recovery.ts'
import type { Cluster } from '../../../gen/cluster.ts'
import { merged, nobody } from '../../../gen/policy/values.ts'
import { mapOf } from '../../core/value.ts'
import { readCib } from '../../formats/cib/read-cib.ts'
import { type Document, documentOf } from '../../policy/document.ts'
import { type Parameterized, parametersIn } from '../../policy/parameters.ts'
import { type Configured, resourcesOf } from '../../policy/resources.ts'
import { decrypted } from '../../trace/encrypted.ts'
import type { Operation } from './agents/operation.ts'

/** Tells agents what the CIB says of them. */
export interface Operations {
  readonly operationOf: (cluster: Cluster, host: number, job: Job, notice?: Notice | null) => Operation
  readonly documentIn: (cluster: Cluster) => Document | undefined
  readonly parametersOf: (cluster: Cluster, host: number, resource: string) => ReadonlyMap<string, string>
}

const nothing: ReadonlyMap<string, string> = new Map()

export function createOperations(): Operations {
  // A CIB is read once for many operations.
  let last: { source: string; document: Document; resources: readonly Configured[] } | undefined

  function read(source: string): typeof last {
    if (last?.source === source) return last
    const { root } = readCib(decrypted(source), 'CIB')
    if (!root) return undefined
    const document = documentOf(root, 0)
    last = { source, document, resources: resourcesOf(document) }
    return last
  }

  function find({ source, cib }: Cluster, host: number, resource: string): Parameterized | undefined {
    const known = read(source)
    const node = cib.nodes.items[host]
    if (!known || !node) return undefined
    const attributes = new Map([...merged(node.permanent, nobody), ...merged(node.transient, nobody)])
    return parametersIn(known.document, known.resources, mapOf([...attributes]))(resource)
  }

  const parametersOf: Operations['parametersOf'] = (cluster, host, resource) =>
    find(cluster, host, resource)?.parameters ?? nothing

  return {
    parametersOf,
    documentIn: ({ source }) => read(source)?.document,
    operationOf: (cluster, host, job, notice) => {
      const task = job.task === 'settle' ? 'stop' : job.task
      return {
        resource: instanceOf(job),
        ...{ standard: job.class, provider: job.provider, type: job.type, task },
        ...{ interval: job.interval, timeout: job.timeout },
        parameters: parametersOf(cluster, host, job.name),
        meta: new Map([
          ['name', task],
          ['on_node', cluster.cib.nodes.items[host]?.name ?? ''],
          ...(notice ? metaOf(notice) : []),
        ]),
      }
    },
  }
}

/** As agents know it: `web`, or `web:1` of a unique clone. */
export function instanceOf({ name, number }: Pick<Job, 'name' | 'number'>): string {
  return number === null ? name : `${name}:${number}`
}

const intents = { Local: 'local', Elsewhere: 'elsewhere', Nowhere: 'none' } as const

function metaOf({ planned, left }: Notice): (readonly [string, string])[] {
  return [['start_planned', intents[planned]], ...(left === null ? [] : [['recoveries_left', String(left)] as const])]
}
