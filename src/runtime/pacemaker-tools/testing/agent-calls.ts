/*
 * The distinct forms in which current agents call Pacemaker's tools. The command lines are normalised: the node is `alpha`, the
 * caller's resource is `db`, a plain resource is `web`, and the attribute is `a` with the value 7. Forms that differ only in the order
 * of their options are listed once. A line that begins with /usr/sbin reaches a node only after `muster tools install`.
 */

/** The releases that were read, and the providers of their agents. */
export const sources = {
  heartbeat: { release: 'ClusterLabs/resource-agents 4.18.0', provider: 'heartbeat' },
  pacemaker: { release: 'ClusterLabs/pacemaker 3.0.3', provider: 'pacemaker' },
  paf: { release: 'ClusterLabs/PAF 2.3.0', provider: 'heartbeat' },
  classic: { release: 'SUSE/SAPHanaSR 0.162.5', provider: 'suse' },
  angi: { release: 'SUSE/SAPHanaSR, angi 1.3.5', provider: 'suse' },
  mssql: { release: 'microsoft/mssql-server-ha 1bcf1ae', provider: 'mssql' },
} as const

/**
 * Each row has a command line, its callers and, for a query, a pattern of the output that they parse. A caller is `SOURCE:AGENT`, and
 * a bare name is an agent of resource-agents. `ocf-shellfuncs` stands for all agents that use that library's functions.
 */
const table = String.raw`
pacemakerd -$ | ocf-shellfuncs paf:pgsqlms | ^Pacemaker \d+\.\d+\.\d+
crm_error -X 102 | pacemaker:HealthCPU pacemaker:HealthIOWait pacemaker:HealthSMART | ^[Nn]ot connected$

crm_node -n | ocf-shellfuncs azure-events azure-events-az openstack-cinder-volume openstack-floating-ip openstack-virtual-ip pacemaker:controld paf:pgsqlms classic:SAPHana classic:SAPHanaTopology angi:SAPHanaController angi:SAPHanaFilesystem angi:SAPHanaTopology | ^alpha$
crm_node -i | mpathpersist sg_persist | ^1$
crm_node -l | db2 mpathpersist podman-etcd sg_persist classic:SAPHana classic:SAPHanaTopology angi:SAPHanaController angi:SAPHanaTopology | ^1 alpha member$
crm_node --list | azure-events azure-events-az angi:SAPHanaController | ^1 alpha member$
crm_node -p | galera | \balpha\b
crm_node --partition | paf:pgsqlms | \balpha\b
crm_node -q | galera | ^1$
/usr/sbin/crm_node -l -p | rabbitmq-server-ha | \balpha\b

attrd_updater -n a -v 7 | ethmonitor ovsmonitor pgsql
attrd_updater -n a -U 7 | pacemaker:attribute
attrd_updater -d 0s -n a -v 7 | SysInfo lxd-info machine-info openstack-floating-ip openstack-info openstack-virtual-ip
attrd_updater -n #health-a -U green -d 5s | storage-mon
attrd_updater -n a -B 7 -d 5s | pacemaker:ifspeed pacemaker:ping
attrd_updater -n a -B 7 -d 5s -VV | pacemaker:ifspeed
attrd_updater -n #health-a -B green -d 5s | pacemaker:HealthCPU pacemaker:HealthIOWait pacemaker:HealthSMART
attrd_updater -d 0 -S status -n a -B 7 | pacemaker:SysInfo
attrd_updater -d 0 -S status -n a -v 7 | pacemaker:SysInfo
attrd_updater -p -n a -U 7 | mariadb mssql:ag
attrd_updater --private --lifetime reboot --name a --update 7 | paf:pgsqlms
/usr/sbin/attrd_updater -p --name a --node alpha --update 7 | rabbitmq-server-ha
attrd_updater -n a -Q | pacemaker:attribute mssql:ag | ^name="a" host="alpha" value="7"$
attrd_updater -n a -QA | mssql:ag | ^name="a" host="alpha" value="7"$
attrd_updater -p -n a -Q | mariadb | value="7"$
attrd_updater -p -N alpha -n a -Q | mariadb | value="7"$
attrd_updater --query -n a -N alpha | openstack-cinder-volume openstack-floating-ip openstack-virtual-ip | value="7"$
attrd_updater --private --lifetime reboot --name a --query | paf:pgsqlms | value="7"$
attrd_updater --private --lifetime reboot --name a --query --node alpha | paf:pgsqlms | value="7"$
/usr/sbin/attrd_updater -p --name a --node alpha --query | rabbitmq-server-ha | value="7"$
attrd_updater -n a -D | ethmonitor mariadb ovsmonitor pgsql pacemaker:HealthSMART pacemaker:ifspeed pacemaker:ping mssql:ag
attrd_updater -D -n a -VV | pacemaker:ifspeed
attrd_updater -n a -N alpha -D | mariadb
attrd_updater -d 0s -D -n a | lxd-info machine-info openstack-floating-ip openstack-info openstack-virtual-ip
attrd_updater --private --lifetime reboot --name a --delete | paf:pgsqlms
attrd_updater -R | angi:SAPHanaTopology

crm_attribute -n a -v 7 -l reboot | SAPInstance
crm_attribute -N alpha -l reboot -n a -v 7 | pgsql classic:SAPHana classic:SAPHanaTopology angi:SAPHanaController angi:SAPHanaFilesystem angi:SAPHanaTopology
crm_attribute -N alpha -l reboot --name a -v 7 | galera mariadb mysql rabbitmq-cluster
crm_attribute --lifetime reboot --node alpha --name a --update 7 | podman-etcd
crm_attribute --lifetime=reboot --name=a --node=alpha --update=7 | mpathpersist sg_persist
crm_attribute --lifetime=reboot --name=a --node=alpha --update= | mpathpersist sg_persist
/usr/sbin/crm_attribute -N alpha -l reboot --name a --update 7 | rabbitmq-server-ha
crm_attribute -l reboot -N alpha -n a -G -q | pgsql | ^7$
crm_attribute -N alpha -l reboot --name a --quiet | galera | ^7$
crm_attribute -N alpha -l reboot --name a --query -q | mariadb mysql | ^7$
crm_attribute --lifetime=reboot --name=a --node=alpha --query --quiet | mpathpersist sg_persist | ^7$
crm_attribute --query --lifetime reboot --name a --node alpha | podman-etcd | value=7$
crm_attribute -N alpha -G -n absent -l reboot -q -d none | classic:SAPHana classic:SAPHanaTopology angi:SAPHanaController angi:SAPHanaFilesystem angi:SAPHanaTopology | ^none$
/usr/sbin/crm_attribute -N alpha -l reboot --name a --query | rabbitmq-server-ha | ^\S+ +\S+ +value=7$
crm_attribute -l reboot -N alpha -n a -D | pgsql
crm_attribute -N alpha -l reboot --name a -D | galera rabbitmq-cluster
crm_attribute --delete --lifetime reboot --node alpha --name a | podman-etcd
crm_attribute --lifetime=reboot --name=a --node=alpha --delete | mpathpersist sg_persist
/usr/sbin/crm_attribute -N alpha -l reboot --name a --delete | rabbitmq-server-ha

crm_attribute -l forever -N alpha -n a -v 7 | db2 pgsql classic:SAPHana classic:SAPHanaTopology angi:SAPHanaController angi:SAPHanaTopology
crm_attribute -N alpha -l forever --name a -v 7 | rabbitmq-cluster
crm_attribute --name a --update 7 --node alpha | azure-events azure-events-az
crm_attribute --node alpha --name #health-azure --update -1000000 --lifetime=forever | azure-events-az
crm_attribute -t nodes -N alpha -n standby -v off --lifetime=forever | azure-events
crm_attribute --type nodes --node alpha --name a --update 7 | podman-etcd
crm_attribute -n a -N alpha -G | db2 | \svalue=7$
crm_attribute -l forever -N alpha -n a -G -q | mariadb mysql pgsql | ^7$
crm_attribute -N alpha -l forever --query --name a -q | rabbitmq-cluster | ^7$
crm_attribute --node alpha -l forever --name a --query -q | redis | ^7$
crm_attribute --type nodes --node alpha -n a -G -q | Xen | ^7$
crm_attribute --query --name a --node alpha | podman-etcd | value=7$
crm_attribute --query --type nodes --node alpha --name a | podman-etcd | value=7$
crm_attribute --name absent --query --quiet --default '' --node alpha | azure-events azure-events-az | ^$
crm_attribute -N alpha -n maintenance -G -l forever -q -d off | classic:SAPHana classic:SAPHanaTopology angi:SAPHanaController angi:SAPHanaTopology | ^off$
crm_attribute --name a --delete --node alpha | azure-events azure-events-az
crm_attribute --type nodes --node alpha --name a --delete | podman-etcd
crm_attribute -t nodes --node alpha -z -n cpu -v 7 | NodeUtilization
crm_attribute --quiet -t nodes --node alpha -z -n cpu | NodeUtilization | ^7$

crm_attribute --name a --update 7 | podman-etcd
crm_attribute --name a --update 7 --type crm_config | azure-events azure-events-az
crm_attribute --type crm_config --name b -s own -v 7 | mariadb mysql
crm_attribute --type crm_config --name b -s own -v 7 -q | redis
crm_attribute -v 7 -n b -t crm_config -s own | classic:SAPHana classic:SAPHanaTopology angi:SAPHanaController angi:SAPHanaTopology
/usr/sbin/crm_attribute -n b -v 7 -t crm_config -s own | classic:SAPHana angi:SAPHanaController
crm_attribute --query --name a | podman-etcd | value=7$
crm_attribute --name a --query --quiet --default '' --type crm_config | azure-events azure-events-az | ^7$
crm_attribute --type crm_config --name b -s own --query -q | mariadb mysql redis | ^7$
crm_attribute -G -n b -t crm_config -q -d none | classic:SAPHana classic:SAPHanaTopology angi:SAPHanaController angi:SAPHanaTopology | ^7$
crm_attribute --type crm_config --name cluster-infrastructure -q | classic:SAPHana classic:SAPHanaTopology | ^corosync$
crm_attribute --name a --delete | podman-etcd
crm_attribute --name a --delete --type crm_config | azure-events azure-events-az

crm_attribute --promotion -v 7 | pacemaker:Stateful
crm_attribute --promotion -D | pacemaker:Stateful
crm_attribute -N alpha -v 7 --promotion | angi:SAPHanaController
crm_attribute '' '' -v 7 --promotion | angi:SAPHanaController
crm_attribute -G -q --promotion | angi:SAPHanaController | ^7$
crm_attribute '' '' -G -q --promotion | angi:SAPHanaController | ^7$
crm_attribute -N alpha -Gq --promotion | angi:SAPHanaController | ^7$
crm_attribute -p db -v 7 | Stateful galera mysql pgsql
crm_attribute -p db -v 7 -N alpha | galera mariadb portblock
crm_attribute -p db -G -N alpha | mariadb | value=7$
crm_attribute -p db -G -N alpha -q | portblock | ^7$
crm_attribute -p db -D | Stateful galera mariadb mysql
crm_attribute -p db -D -N alpha | galera portblock
crm_master -l reboot -v 7 | ocf-shellfuncs SAPInstance db2 classic:SAPHana mssql:ag
crm_master -v -INFINITY -l reboot | classic:SAPHana mssql:ag
crm_master -v -inf -l reboot | classic:SAPHana
crm_master -Q -v 7 -l reboot | SAPInstance
crm_master -q -l reboot -v 7 | conntrackd
crm_master -N alpha -l reboot -v 7 | ocf-shellfuncs redis
/usr/sbin/crm_master -N alpha -l reboot -v 7 | rabbitmq-server-ha
crm_master --lifetime forever --quiet --update 7 | paf:pgsqlms
crm_master --lifetime forever --node alpha --quiet --update 7 | paf:pgsqlms
crm_master -G -q -l reboot | classic:SAPHana | ^7$
crm_master -N alpha -l reboot -G --quiet | ocf-shellfuncs redis | ^7$
crm_master --lifetime forever --quiet --get-value | paf:pgsqlms | ^7$
crm_master --lifetime forever --quiet --get-value --node alpha | paf:pgsqlms | ^7$
crm_master -D -l reboot | ocf-shellfuncs db2
crm_master -N alpha -l reboot -D | ocf-shellfuncs redis

crm_resource --resource db --meta --get-parameter notify | paf:pgsqlms | ^true$
crm_resource -r db --locate | mssql:ag | ^resource db is running on: alpha Promoted$
crm_resource -W -r db | angi:SAPHanaController | ^resource db is running on: alpha Promoted$
crm_resource -B -r db -N alpha -Q | pgsql
crm_resource -Q -r web -z -g cpu | VirtualDomain Xen | ^7$
crm_resource -r web -z -p cpu -v 7 | VirtualDomain Xen
crm_resource --resource=web --utilization --delete-parameter=cpu | VirtualDomain
crm_resource --list-operations -N alpha | azure-events azure-events-az | ^web\s.* web_start_0 \(node=alpha, .*: (complete|Done)$
crm_simulate -LS | azure-events azure-events-az | Transition Summary:\s+Executing Cluster Transition:

crm_mon -1 --output-as=xml | galera pgsql rabbitmq-cluster redis | <resource id="db" .* role="Promoted".* active="true".* orphaned="false".* failed="false"
crm_mon -1 --as-xml | galera pgsql rabbitmq-cluster redis | <node name="alpha" .* online="true"
crm_mon -r --output-as=xml | rabbitmq-cluster | <node name="alpha" .* standby="false"
crm_mon -r --as-xml | rabbitmq-cluster | <node name="alpha" .* standby="false"
crm_mon --output-as=xml --exclude=all --include=options | pacemaker:controld | <cluster_options fencing-enabled="false" .*no-quorum-policy="stop"
crm_mon -1 --include none,nodes --node alpha | angi:SAPHanaController | Online:.*alpha
crm_mon -p /run/mon.pid -d -i 15 -h /run/mon.html | ClusterMon
crm_mon -d -i 15 --output-as=html --output-to=/run/mon.html | pacemaker:ClusterMon

cibadmin -Q | ocf-shellfuncs | ^<cib .*validate-with=
cibadmin -Q --xpath //node_state[@crmd='online']//nvpair[@name='a'] | rabbitmq-cluster | value="7"
cibadmin -Q --xpath //node_state//nvpair[@name='a'] | rabbitmq-cluster | value="7"
stonith_admin -H * --output-as xml | pacemaker:controld | <status code="0"
stonith_admin --reboot=alpha --tag controld | pacemaker:controld
`

export interface AgentCall {
  readonly line: string
  /** The program, with its path if the agent gives one, and the arguments. */
  readonly words: readonly string[]
  readonly callers: readonly { readonly source: keyof typeof sources; readonly type: string }[]
  readonly output: RegExp | undefined
}

export const agentCalls: readonly AgentCall[] = table
  .split('\n')
  .filter(Boolean)
  .map(row => {
    const [line = '', callers = '', output] = row.split(' | ')
    return {
      line,
      words: wordsOf(line),
      callers: callers.split(' ').map(one => {
        const [type = '', source = 'heartbeat'] = one.split(':').reverse()
        return { source: source as keyof typeof sources, type }
      }),
      output: output === undefined ? undefined : new RegExp(output, 'm'),
    }
  })

/** These calls set the values that the table's queries read, and that its deletions delete. */
export const preparation: readonly (readonly string[])[] = [
  'crm_attribute -N alpha -l reboot -n a -v 7',
  'crm_attribute -N alpha -l forever -n a -v 7',
  'crm_attribute -N alpha -z -n cpu -v 7',
  'crm_attribute -n a -v 7',
  'crm_attribute -n b -s own -v 7',
  'crm_master -l reboot -v 7',
  'crm_master -l forever -v 7',
  'crm_resource -r web -z -p cpu -v 7',
].map(wordsOf)

function wordsOf(line: string): readonly string[] {
  return line.split(' ').map(word => (word === "''" ? '' : word))
}
