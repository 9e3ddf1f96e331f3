type Action = 'start' | 'stop' | 'monitor' | 'probe' | 'promote' | 'demote' | 'migrate_to' | 'migrate_from'

/** For each action of an agent, its work and the usual cause of a failure, or with the suffix `Timeout` of a timeout. */
export type UsualFailures = { readonly [key in Action | `${Action}Timeout`]?: string } & { readonly advice: string }

/** OCF agents that fail in the same ways. */
export type AgentType = UsualFailures & { readonly names: readonly string[] }

const postgresStop: string =
  'The stop waits for PostgreSQL to shut down. It usually times out because the last checkpoint or the archiving of the write-ahead log is slow.'
const postgresPromotion: string =
  'The promotion waits until PostgreSQL has left recovery. It usually times out because much of the write-ahead log is still to be replayed.'
const hanaTools: string =
  "The agent calls HANA's own tools as the SAP administrator. They usually time out because the node is overloaded or short of memory, or /hana/shared hangs."
const liveMigration: string =
  "The migration copies the guest's memory while it runs. It usually times out because the memory is large, or changes faster than the network carries it."

/** The agents of servers, databases, guests and containers. */
export const serviceAgents: readonly AgentType[] = [
  {
    names: ['apache'],
    start:
      'The start runs httpd, and then requests its status page. It usually fails because the status page is denied, or the program or its configuration file is missing.',
    monitor:
      'The monitor checks the process and requests the status page. It usually fails because httpd was stopped or restarted outside the cluster, or the page is denied.',
    monitorTimeout:
      'The monitor requests the status page. It usually times out because all workers are busy, or a firewall drops the request.',
    advice: "Read Apache's error log, and run `apachectl configtest` on that node.",
  },
  {
    names: ['nginx'],
    start:
      'The start tests the configuration and runs nginx. It usually fails because a file that the configuration names is missing here, or a port is taken.',
    monitor:
      'By default the monitor only checks the process in the PID file. It usually fails because nginx was stopped or restarted outside the cluster.',
    advice: 'Read the error log of nginx, and run `nginx -t` on that node.',
  },
  {
    names: ['tomcat'],
    startTimeout:
      'The start waits until `statusurl` answers. It usually times out because that URL is wrong, Java exited, or the applications deploy slowly.',
    monitor:
      'The monitor checks the Java process and requests `statusurl`. It usually fails because Java exited or the application returns an error.',
    monitorTimeout:
      'The monitor requests `statusurl`. It usually times out because all threads are busy, or Java pauses for garbage collection.',
    advice: 'Read catalina.out, and request `statusurl` with `curl` on that node.',
  },
  {
    names: ['mysql', 'mariadb'],
    start:
      'The start runs the server and waits for it. It usually fails because of a bad option, the ownership of its directories, or an instance that already runs.',
    startTimeout:
      'The start waits for the server to come up. It usually times out because crash recovery takes longer, or `pid` or `socket` is wrong.',
    monitor:
      "The monitor checks the server's process and, depending on its settings, queries `test_table`. It usually fails because the server crashed or was killed, or the test login is refused.",
    promote:
      'The promotion stops replication and makes the server writable. It usually fails because the server is down, or refuses the login of `replication_user`.',
    advice: "Read the server's error log, which is usually the file in the parameter `log`.",
  },
  {
    names: ['galera'],
    start:
      "The start only finds this node's last transaction; the server starts at the promotion. It usually fails because the node is not in `wsrep_cluster_address`, or its data cannot be recovered.",
    promote:
      'The promotion starts the server, which bootstraps or joins the Galera cluster. It usually fails because the state transfer failed, or the other nodes cannot be reached.',
    promoteTimeout:
      'The promotion starts the server and waits until it has joined. It usually times out because a full state transfer takes longer.',
    monitor:
      'The monitor asks the server whether it is in the primary component. It usually fails because the server exited, lost the majority, or refuses `check_user`.',
    advice: "Read the lines with WSREP in the server's error log, on this node, and on a donor if one runs.",
  },
  {
    names: ['pgsql'],
    start:
      'The start runs `pg_ctl start`. It usually fails because of a wrong path or user in its parameters, an inaccessible data directory or, with replication, the PGSQL.lock of a former primary.',
    startTimeout:
      "The start waits until PostgreSQL answers a query. It usually times out because the server exited with an error, recovery takes longer, or the agent's login is refused.",
    stopTimeout: postgresStop,
    monitor:
      "The monitor checks the server's process and runs a query. It usually fails because PostgreSQL was stopped or crashed, has no free connection, or refuses the login.",
    monitorTimeout:
      'The monitor runs a query. It usually times out because the node is overloaded or its storage stalls.',
    promoteTimeout: postgresPromotion,
    demoteTimeout:
      'The demotion stops PostgreSQL. It usually times out because the last checkpoint or the archiving of the write-ahead log is slow.',
    advice: "Read PostgreSQL's own log of that time, and check the data directory with `pg_controldata`.",
  },
  {
    names: ['pgsqlms'],
    start:
      'The start runs PostgreSQL as a standby. It usually fails because of the configuration, or because a former primary has diverged and needs to be rebuilt.',
    stopTimeout: postgresStop,
    monitor:
      "The monitor runs `pg_isready` and queries the server's role. It usually fails because PostgreSQL crashed, was stopped or promoted outside the cluster, or refuses the login.",
    promote:
      'The promotion compares the standbys and runs `pg_ctl promote`. It usually fails on purpose, because another standby has more of the write-ahead log.',
    promoteTimeout: postgresPromotion,
    demote:
      'The demotion stops PostgreSQL and starts it as a standby. It usually fails because the server had crashed, or its settings for a standby are wrong.',
    advice: "Read PostgreSQL's own log of that time, and compare the promotion scores in `crm_mon -A1`.",
  },
  {
    names: ['oracle'],
    start:
      'The start mounts and opens the database with `sqlplus`. It usually fails because `sid`, `home` or `user` is wrong, a file is missing here, or the monitoring user cannot log in.',
    monitor:
      "The monitor checks the instance's processes, and queries whether it is open. It usually fails because the instance crashed or was shut down outside the cluster.",
    monitorTimeout:
      'The monitor logs in with `sqlplus`. It usually times out because the node is overloaded, or the database hangs on its storage or a full archive destination.',
    stopTimeout:
      'The stop shuts the instance down. It usually times out because a checkpoint or a rollback is slow, or the storage hangs.',
    advice: "Read the ORA- errors of that time in the instance's alert log.",
  },
  {
    names: ['oralsnr'],
    start:
      "The start runs `lsnrctl start` and tests with `tnsping`. It usually fails because the listener's address is not on this node, or tnsnames.ora lacks the service.",
    monitor:
      'The monitor checks the process, `lsnrctl status` and `tnsping`. It usually fails because the listener was stopped, or its address is gone.',
    advice: "Read the listener's log, and run `lsnrctl status` as the Oracle user.",
  },
  {
    names: ['db2'],
    start:
      'The start runs `db2start` and activates the databases. It usually fails because db2nodes.cfg does not fit this host, or an HADR primary cannot reach its standby.',
    monitor:
      'The monitor checks the instance and each database. It usually fails because the instance crashed, or a database refuses the connection.',
    promote:
      'The promotion runs an HADR takeover. It usually fails because the standby was not in peer state, or the peer window has expired.',
    advice: "Read db2diag.log, and with HADR run `db2pd -hadr -alldbs` as the instance's owner.",
  },
  {
    names: ['redis'],
    start:
      'The start runs redis-server and waits for its data to load. It usually fails because of the configuration, the ownership of its directories, or a damaged data file.',
    startTimeout:
      'The start waits for Redis to load its data and, as a replica, to reach the primary. It usually times out because the data set is large, or the primary refuses it.',
    monitor:
      'The monitor checks the process and reads the role from `INFO`. It usually fails because Redis exited or was killed, or refuses the password.',
    demoteTimeout:
      'The demotion makes Redis a replica and waits for its link to the primary. It usually times out because the primary is unreachable, or the full copy takes longer.',
    advice: 'Read the log of Redis, and `INFO replication` on each node.',
  },
  {
    names: ['rabbitmq-cluster'],
    start:
      'The start runs RabbitMQ and joins the nodes that already run. It usually fails because the Erlang cookies differ, a node name does not resolve, or port 4369 or 25672 is blocked.',
    startTimeout:
      'The start runs RabbitMQ and joins the nodes that already run. It usually times out because it waits for a peer that it cannot reach.',
    monitor:
      'The monitor asks RabbitMQ for its cluster status. It usually fails because the server exited, or is in a minority after a partition.',
    monitorTimeout:
      'The monitor calls `rabbitmqctl`, which starts an Erlang runtime each time. It usually times out because the node is overloaded.',
    advice: 'Read the logs in /var/log/rabbitmq, and run `rabbitmqctl cluster_status`.',
  },
  {
    names: ['ag'],
    start:
      "The start logs in to SQL Server, which must already run, and checks the replica. It usually fails because the server is down, or the agent's login or its rights on the group are missing.",
    monitor:
      "The monitor logs in to SQL Server and checks its health. It usually fails because the server is down, does not answer in time, or refuses the agent's login.",
    promote:
      'The promotion fails the availability group over to this replica. It is usually refused because the replica is not synchronous and up to date, or too few replicas are reachable.',
    advice: "Read /var/opt/mssql/log/errorlog, and the agent's lines in the system log of that node.",
  },
  {
    names: ['SAPHana', 'SAPHanaController'],
    start:
      'The start runs HANA through `sapcontrol`. It usually fails because a former primary is not registered as a secondary, or a service of HANA does not come up.',
    startTimeout:
      'The start waits until HANA runs. It usually times out because loading the data takes longer, or a secondary cannot reach its primary.',
    stopTimeout:
      'The stop waits until HANA has shut down. It usually times out because a service hangs, or its storage does.',
    monitor:
      "The monitor asks HANA's tools for the state of its services and replication. It usually fails because a service such as the indexserver stopped or crashed.",
    monitorTimeout: hanaTools,
    promote:
      'The promotion of a secondary runs `hdbnsutil -sr_takeover`. It usually fails because the secondary was not in sync, or HANA is not running there.',
    promoteTimeout:
      'The promotion of a secondary runs `hdbnsutil -sr_takeover`. It usually times out because replaying the log or loading the data takes longer.',
    advice: "Read HANA's nameserver and indexserver traces of that time, and run `SAPHanaSR-showAttr`.",
  },
  {
    names: ['SAPHanaTopology'],
    startTimeout: hanaTools,
    monitorTimeout: hanaTools,
    advice: 'Time `hdbnsutil -sr_state` as the SAP administrator, and check the mount of /hana/shared.',
  },
  {
    names: ['SAPInstance'],
    start:
      'The start runs the instance through sapstartsrv. It usually fails because its profile, file system or virtual host name is not available here, or its database is down.',
    stopTimeout:
      'The stop waits until sapstartsrv reports the instance as stopped. It usually times out because a process hangs, often on NFS.',
    monitor:
      'The monitor asks sapstartsrv for the list of processes. It usually fails because a monitored process crashed, or was stopped outside the cluster.',
    monitorTimeout:
      'The monitor asks sapstartsrv for the list of processes. It usually times out because /sapmnt or /usr/sap hangs, or the node is overloaded.',
    advice: "Read sapstartsrv.log and the `dev_*` traces in the instance's work directory.",
  },
  {
    names: ['SAPDatabase'],
    start:
      'The start asks the SAP Host Agent to start the database. It usually fails because the Host Agent does not know the database on this node, or the database needs recovery.',
    monitor:
      "The monitor checks the database's processes or, with `STRICT_MONITORING`, asks the SAP Host Agent. It usually fails because the database stopped, or the Host Agent cannot query it.",
    advice: "Read the database's own log, and the traces in /usr/sap/hostctrl/work.",
  },
  {
    names: ['VirtualDomain'],
    start:
      'The start has libvirt create the guest. It usually fails because its definition, a disk or a bridge is missing on this node, or memory is short.',
    stopTimeout:
      'By default the stop asks the guest to shut down, and destroys it shortly before the timeout. It usually times out because libvirt hangs, or QEMU is blocked in I/O.',
    monitor:
      'The monitor checks that the guest runs, and calls any `monitor_scripts`. It usually fails because the guest was shut down outside the cluster, or QEMU was killed.',
    monitorTimeout:
      'The monitor checks that the guest runs, normally through `virsh`. It usually times out because libvirt hangs, as on blocked storage.',
    migrate_to:
      'The migration runs `virsh migrate --live`. It usually fails because the nodes cannot log in to each other, a port is blocked, or their CPUs differ.',
    migrate_toTimeout: liveMigration,
    migrate_fromTimeout:
      'The target waits until the guest runs there. It usually times out because the guest did not arrive, or one of the `monitor_scripts` fails.',
    advice: "Read the guest's log in /var/log/libvirt/qemu, and the journal of libvirtd or virtqemud.",
  },
  {
    names: ['Xen'],
    start:
      'The start creates the domain from `xmfile`. It usually fails because that file, a disk or a bridge is missing on this node, or memory is short.',
    monitor:
      'The monitor checks that Xen lists the domain, and calls any `monitor_scripts`. It usually fails because the guest shut down, crashed or was rebooting.',
    migrate_to:
      'The migration sends the running domain to the other node. It usually fails because that node refuses the connection, or lacks memory or a disk.',
    migrate_toTimeout: liveMigration,
    advice: 'Read the logs in /var/log/xen, and run `xl list`.',
  },
  {
    names: ['docker', 'podman'],
    start:
      'The start runs a container from `image`. It usually fails because the image is missing, an option or mount is wrong, or the main process exits at once.',
    startTimeout:
      'The start may pull the image, and waits until the container passes the monitor. It usually times out because the pull is slow, or `monitor_cmd` does not succeed.',
    stopTimeout:
      'The stop ends the container, and kills it if necessary. It usually times out because the container engine hangs, or a process is blocked in I/O.',
    monitor:
      'The monitor checks that the container runs, and runs any `monitor_cmd` in it. It usually fails because the main process exited or was killed.',
    monitorTimeout:
      'The monitor calls the container engine. It usually times out because the engine is slow under disk or CPU load.',
    advice:
      "Read the container's output with `podman logs` or `docker logs` if it still exists, and the journal of that time.",
  },
  {
    names: ['anything'],
    start:
      'The start runs `binfile` in the background and records its process ID. It usually fails because the program exits at once, or forks as a daemon.',
    monitor:
      'The monitor checks the recorded process, and runs any `monitor_hook`. It usually fails because the program exited, or forked as a daemon.',
    advice: 'Read the files in the parameters `logfile` and `errlogfile`, if they are set.',
  },
  {
    names: ['nfsserver'],
    start:
      'The start runs the NFS server and its helper daemons. It usually fails because `nfs_shared_infodir` is not mounted, or one of their units is masked or fails.',
    stop: 'The stop ends the NFS daemons and unmounts their state directories. It usually fails because a daemon does not exit, or /var/lib/nfs is in use.',
    monitor:
      'The monitor checks the NFS server and helpers such as rpcbind and rpc.statd. It usually fails because one of them was stopped or restarted outside the cluster.',
    advice: 'Read `journalctl -u nfs-server -u nfs-mountd -u rpc-statd -u rpcbind` on that node.',
  },
  {
    names: ['exportfs'],
    start:
      'The start exports the directory with `exportfs`. It usually fails because the directory is not mounted, or `clientspec`, `options` or `fsid` is wrong.',
    stopTimeout:
      'With `wait_for_leasetime_on_stop`, the stop sleeps for the whole NFSv4 lease. It usually times out because that is longer than its timeout.',
    monitor:
      'The monitor looks for the export in the output of `exportfs`. It usually fails because `exportfs -r` or a restart of NFS removed it, or the client is listed under another name.',
    monitorTimeout:
      "The monitor runs `exportfs`. It usually times out because the lookup of a client's name hangs, or the node is overloaded.",
    advice: 'Compare the parameters of the resource with `exportfs -v` on that node.',
  },
  {
    names: ['CTDB'],
    start:
      'The start runs ctdbd and waits for it to settle. It usually fails because the nodes file is wrong, or the recovery lock is not on a mounted cluster file system.',
    monitor:
      "The monitor reads this node's state from `ctdb status`. It usually fails because ctdbd exited, or the node is unhealthy or banned.",
    advice: "Read CTDB's log, and run `ctdb status` and `ctdb scriptstatus`.",
  },
]
