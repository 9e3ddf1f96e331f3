import { agentsAndCallers } from './agents.ts'
import type { Meanings } from './meaning.ts'

/** The messages of the agents of databases, web servers and other services. */
export const serviceAgentMeanings: Meanings = {
  programs: agentsAndCallers,
  messages: [
    [
      'fault',
      /Port number (?:\S{1,20} )?is invalid!/,
      "The agent found no port in the web server's configuration. Usually the file in `configfile` is missing on that node, or is on storage that is not mounted there.",
      'Compare that file between the nodes, and check the order of the resource that provides it.',
    ],
    [
      'fault',
      /could not find a http client; make sure/,
      'The monitor fetches a status page with wget or curl, and neither is installed on this node.',
      'Install one of them on every node.',
    ],
    [
      'possible',
      /apache httpd program not found|nginx binary not found/,
      'The web server is not installed on this node, or not where the agent looks for it. A probe also reports this on a node that is not meant to run it.',
      'Install it on every node that may run the resource, or give its path in the parameter `httpd`.',
    ],
    [
      'fault',
      /slave (?:io|replication) has failed \(1236\)|[Gg]ot fatal error 1236 from master/,
      'The replica asks for a position that the binary log of the primary does not have. Usually those logs were purged, or the replica has transactions of its own, as after it was the primary. It does not recover by itself.',
      'Build the replica again from a backup of the primary, and then clean the resource up.',
    ],
    [
      'fault',
      /MariaDB slave io has failed \(/,
      'The replica cannot fetch the binary log of the primary. Usually the primary refuses the replication user, or the connection broke. The agent does not report a primary that is merely unreachable (error 2003) in this way.',
      'Read Last_IO_Error in `SHOW SLAVE STATUS`, and connect to the primary as the replication user from this node.',
    ],
    [
      'fault',
      /MariaDB slave replication has failed \(|MariaDB Slave SQL threads currently not running/,
      'The replica has stopped applying the changes of the primary, usually because one of them conflicts with its data.',
      'Read Last_SQL_Error in `SHOW SLAVE STATUS`. If the data differs, build the replica again.',
    ],
    [
      'fault',
      /MySQL Slave is (\d+) seconds behind master/,
      'The replica lags by $1 s, which is more than `max_slave_lag`, so the agent takes it out of service.',
      'Look for a long transaction or slow storage on the replica.',
    ],
    [
      'fault',
      /Failed to select from\b/,
      'The server runs, but the monitor cannot query its test table. Usually `test_user` or its password is wrong or lacks the right, or the server has no free connection.',
      'Run that query on this node with the user and socket of the resource.',
    ],
    [
      'fault',
      /Failed initial monitor action/,
      "The database server was started, but failed the agent's first check. Usually the user of that check cannot log in, or the server is not ready.",
      "Read the agent's lines just before, and the error log of the server.",
    ],
    [
      'fault',
      /MySQL failed to stop after \d+s using SIGTERM/,
      'The server did not shut down in the time of the stop, so the agent killed it. It then needs a crash recovery at its next start. Usually InnoDB was still writing its buffers.',
      "Read the end of the server's error log, and raise the timeout of the stop.",
    ],
    [
      'fault',
      /Could not determine (?:pacemaker node|initial best node) from galera name|Could not determine galera name from|must be a member of the wsrep_cluster_address|is not a member of the wsrep_cluster_address/,
      "The names in `wsrep_cluster_address` do not match the names of the cluster's nodes.",
      'Use the names of `crm_node -l` there, or map them in `cluster_host_map`.',
    ],
    [
      'fault',
      /galera instance started outside of the cluster/,
      'The database was already running when the cluster came to start it, usually because systemd starts it at boot.',
      'Disable its unit, stop it, and clean the resource up.',
    ],
    [
      'fault',
      /Can't start PostgreSQL\b/,
      'pg_ctl could not launch the server, usually because the data directory is missing or not accessible. In a promotion, the message means that the server did not come back as a primary after its restart.',
      "Read the output of pg_ctl just before, PostgreSQL's own log, and the file in the parameter `logfile`.",
    ],
    [
      'fault',
      /My data is newer than new master's one/,
      'This standby has received more of the write-ahead log than the instance that is being promoted. It could not follow that one, so the agent bans it from its node.',
      'Save its data directory if those transactions matter, copy the new primary with pg_basebackup, and remove the ban.',
    ],
    [
      'fault',
      /PostgreSQL can't (?:create|clean up) replication_slot/,
      'The agent could not manage the replication slots. Usually `max_replication_slots` is too low, or the slot is still in use.',
      "Read PostgreSQL's own log, and query pg_replication_slots.",
    ],
    [
      'fault',
      /Invalid synchronous_standby_names is set in postgresql/,
      'The agent manages `synchronous_standby_names` itself, and refuses to start while postgresql.conf sets it.',
      'Remove that setting on every node.',
    ],
    [
      'possible',
      /FATAL: +the database system is (?:starting up|shutting down|in recovery mode)/,
      'PostgreSQL runs, but takes no connections yet or any more. That is normal during a start or stop. If it lasts, the server is in a long recovery, or is a standby without `hot_standby`.',
      "Read PostgreSQL's own log of that time.",
    ],
    [
      'fault',
      /Slave mode current master does not match running master/,
      "This Redis instance replicates from another host than the one that the cluster has promoted. Usually a node's name differs from the name in the replication, or something else has reconfigured it.",
      'Compare `redis-cli info replication` with the promoted node, and remove any `replicaof` from redis.conf.',
    ],
    [
      'fault',
      /\boracle \S{1,40} can not be (?:mounted|opened)|\boracle instance \S{1,40} not started/,
      "Oracle's startup did not get as far as an open database. ORA-01034 means that the instance itself did not start, usually for its parameter file or for lack of shared memory.",
      "Read the ORA- errors of that time in the instance's alert log.",
    ],
    [
      'fault',
      /could not (?:create|set profile for) \S{1,60} oracle (?:user|profile)|must start with C## for container/,
      'The agent needs a database user for its monitor, and could not create it. In a container database its name must begin with C##, and its password must meet the policy.',
      'Set `monuser`, `monpassword` and `monprofile`, or create that user by hand.',
    ],
    [
      'fault',
      /appears to have started, but is not running properly|\btnsping \S{1,80} failed/,
      "Oracle's listener does not answer under its name. Usually tnsnames.ora lacks the SID, or listener.ora names an address that this node does not have.",
      "Run `lsnrctl status` and `tnsping SID` as Oracle's user, and start the listener after its address.",
    ],
    [
      'fault',
      /is a Primary and the Standby is down/,
      'Db2 refuses to start an HADR primary that cannot reach its standby, because the other side may have taken over.',
      'Find out which side has the current data. Start the outdated one as standby, and force a primary only if the other is surely off.',
    ],
    [
      'possible',
      /sapstartsrv for instance \S+ could not be started/,
      "SAP's start service does not come up. Usually the instance's filesystems are not mounted, its profile is wrong, or another sapstartsrv or systemd unit holds its port. A probe may also log this on a node where the instance is not running.",
      "Read sapstartsrv.log in the instance's work directory.",
    ],
    [
      'fault',
      /SAP(?:Hana)? Instance (\S+) start failed/,
      "The request to start $1 failed, or one of its processes did not reach the state GREEN. SAP's own traces have the reason.",
      "Run `sapcontrol -nr NR -function GetProcessList`, and read the trace of that process in the instance's work or trace directory.",
    ],
    [
      'fault',
      /Timeout waiting for CTDB to stabilize|CTDB status is bad/,
      'CTDB runs, but does not become healthy. Usually it cannot take its recovery lock on the shared filesystem, or does not reach the nodes in its nodes file.',
      "See `ctdb status`, and read CTDB's own log.",
    ],
  ],
}
