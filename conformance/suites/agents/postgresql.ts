import { addressOf } from '../../lab/bridge.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { address } from '../services/cib.ts'
import type { Cluster } from '../services/cluster.ts'
import type { Dialect } from './clients.ts'
import { type Database, writes } from './failover.ts'
import { documented, replicated, scored, withTools } from './replicated.ts'

const bindir = '/usr/lib/postgresql/15/bin'
const home = '/var/lib/postgresql'
const pgdata = `${home}/data`
const sockets = '/run/postgresql'

export const dialect: Dialect = {
  client: to => [`${bindir}/psql`, '-XAtq', `host=${to} user=postgres sslmode=disable gssencmode=disable`],
  insert: row => `INSERT INTO rows VALUES (${row});\n\\echo :SQLSTATE`,
  probe: 'SET synchronous_commit = off \\; INSERT INTO probes VALUES (1);\n\\echo :SQLSTATE',
  succeeded: answer => answer === '00000',
  rows: "SELECT string_agg(n::text, ',') FROM rows;",
}

const common = {
  dialect,
  synchronous: true,
  promote: (host: Host) => asPostgres(host, 'pg_ctl promote'),
}

const favoured = `<rsc_location id="favoured" rsc="db-clone"><rule id="favoured-rule" role="Promoted" score="50">
  <expression id="favoured-set" attribute="favoured" operation="defined"/></rule></rsc_location>`

export const paf: Database = {
  ...common,
  name: 'paf',
  configuration: { ...documented, constraints: [...documented.constraints, favoured] },
  async create(c) {
    await create(c, rebuildForPaf)
    await configureForPaf(c.first)
  },
  rebuild: rebuildForPaf,
  async successors(c, primary) {
    const ready = (await streams(primary)) ? await scored(c, primary, 'forever') : []
    return ready.length === 2 ? ready : []
  },
  // The scheduler chooses a standby that lacks acknowledged rows. Only the agent's election saves them.
  async handicap(c, clients) {
    await withTools(c, c.last, 'attrd_updater -n favoured -U 1')
    c.lab.bridge.dropTo(c.last.id, 'tcp sport 5432')
    await writes(c, clients)
    c.expect('the favoured standby lacks rows', (await clients.missingOn(c.last)).length >= 40)
    return async () => {
      c.expect('the standby with all rows is elected', clients.primary === c.host(2))
      await c.reports(c.last, 'the promotion that the agent refused', ({ failed }) => failed.includes('db'))
      await withTools(c, c.last, 'attrd_updater -n favoured -D')
    }
  },
}

export const pgsql: Database = {
  ...common,
  name: 'pgsql',
  configuration: replicated('ocf:heartbeat:pgsql', {
    pgctl: `${bindir}/pg_ctl`,
    psql: `${bindir}/psql`,
    pgdata,
    config: `${pgdata}/postgresql.conf`,
    socketdir: sockets,
    tmpdir: `${home}/agent`,
    logfile: `${home}/log`,
    rep_mode: 'sync',
    node_list: 'op1 op2 op3',
    master_ip: address,
    restore_command: 'false',
  }),
  create: c => create(c, copy),
  rebuild: copy,
  successors: async (c, primary) => ((await streams(primary)) ? scored(c, primary, 'reboot') : []),
}

const settings = `listen_addresses = '*'
unix_socket_directories = '${sockets}'
shared_buffers = 16MB
wal_keep_size = 64MB
wal_receiver_timeout = 10s
wal_retrieve_retry_interval = 1s
log_min_messages = log
`

/** A host's power loss leaves the page cache intact, so nothing is synced. */
async function create(c: Cluster, standby: typeof copy): Promise<void> {
  for (const host of c.hosts) await host.shell(`install -d -o postgres ${home}`)
  await asPostgres(
    c.first,
    `initdb --no-sync --wal-segsize=1 -A trust
    echo "${settings}fsync = off" >>data/postgresql.conf
    echo 'host all,replication all ${addressOf(0)}/24 trust' >>data/pg_hba.conf
    pg_ctl -l log start
    psql -c 'CREATE TABLE rows (n int); CREATE TABLE probes (n int)'`,
  )
  for (const host of c.hosts.slice(1)) await standby(host, c.first)
  await asPostgres(c.first, 'pg_ctl stop')
}

/** Also removes the lock file of the pgsql agent. */
function copy(host: Host, primary: Host): Promise<void> {
  return asPostgres(
    host,
    `rm -rf data agent/PGSQL.lock
    pg_basebackup --no-sync -c fast -h ${primary.name} -D data
    touch data/standby.signal`,
  )
}

/** PAF takes a fresh base backup for a crashed primary, until it has been started once. */
async function rebuildForPaf(host: Host, primary: Host): Promise<void> {
  await copy(host, primary)
  await configureForPaf(host)
  await asPostgres(host, 'pg_ctl -l log start; pg_ctl stop')
}

/** A standby must not replicate from itself while it has the floating address. */
function configureForPaf(host: Host): Promise<void> {
  const rejects = [address, addressOf(host.id)].map(from => `-e '1i host replication all ${from}/32 reject'`)
  return asPostgres(
    host,
    `echo "primary_conninfo = 'host=${address} application_name=${host.name}'" >data/postgresql.auto.conf
    echo "synchronous_standby_names = 'ANY 1 (op1, op2, op3)'" >>data/postgresql.auto.conf
    sed -i ${rejects.join(' ')} -e '/ reject$/d' data/pg_hba.conf`,
  )
}

function streams(primary: Host): Promise<boolean> {
  const count = `psql -Atc "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'"`
  return asPostgres(primary, `${count} | grep -x 2`).then(
    () => true,
    () => false,
  )
}

function asPostgres(host: Host, script: string): Promise<void> {
  const environment = `PATH=${bindir}:$PATH PGDATA=${pgdata} PGHOST=${sockets}`
  return host.shell(`cd ${home}; runuser -u postgres -- env ${environment} sh -ec "$1"`, script)
}
