import { labSuite } from '../services/lab-suite.ts'
import { comparedCalls } from '../services/scenarios/agent-calls.ts'
import type { SuiteResult } from '../suite.ts'
import { ping, stateful } from './attributes.ts'
import { aws } from './aws.ts'
import { azure } from './azure.ts'
import { crmsh } from './crmsh.ts'
import { failover } from './failover.ts'
import { migrationAndReload } from './migration.ts'
import { notifications } from './notifications.ts'
import { pcs } from './pcs.ts'
import { paf, pgsql } from './postgresql.ts'
import { redis } from './redis.ts'
import { tools } from './tools.ts'

/** Debian's agents that call Pacemaker's tools, on hosts where only Muster's can be found. */
export function agents(): Promise<SuiteResult> {
  return labSuite({
    suite: 'agents',
    scenarios: [...[paf, pgsql, redis].map(failover), pcs, crmsh, ping, stateful, azure, aws],
    compared: [tools(), comparedCalls(notifications), migrationAndReload()],
    defaultScenarios: 'tool_calls,pcs,azure,aws',
    nightlyStacks: 'muster',
    labs: 3,
    hidesPacemaker: true,
    packages: {
      'postgresql-15': '/usr/lib/postgresql/15/bin/postgres',
      'resource-agents-paf': '/usr/lib/ocf/resource.d/heartbeat/pgsqlms',
      pcs: '/usr/sbin/pcs',
      crmsh: '/usr/sbin/crm',
      'iputils-ping': '/bin/ping',
      'libxml2-utils': '/usr/bin/xmllint',
    },
  })
}
