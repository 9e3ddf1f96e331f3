/**
 * Shell commands that run in this order on op1, under either stack. The cluster is that of `tools.ts`: op2 is in standby, and
 * op3 is fenced. `sleep` gives Pacemaker's attribute manager the time to write.
 */
export const toolCalls: readonly string[] = `
crm_node -n
crm_node --cluster-id
crm_node -q
crm_node -p
crm_node -l -p
crm_node --list
crm_node -N 2
crm_node -N 9
crm_node --bogus
attrd_updater -n a -Q
attrd_updater -n a -U 'Two Words'
attrd_updater --name a --query
attrd_updater -n a -Q -N op2
attrd_updater -n a -v -5 -N op2 -S status -q
env -u OCF_RESKEY_CRM_meta_on_node attrd_updater -n a -QA | sort
attrd_updater -n a -Q -N nowhere
attrd_updater -n a
attrd_updater -n a -D
attrd_updater -n a -Q
attrd_updater -n never -D
attrd_updater -n away -U 1 -N op3; sleep 1; attrd_updater -n away -Q -N op3; attrd_updater -n away -D -N op3
attrd_updater --private --lifetime reboot --name hidden --update 0/5A
attrd_updater --private --lifetime reboot --name hidden --query --node op1
attrd_updater -n slow -B 1 -d 600s; sleep 1
attrd_updater -n slow -v 2 -d 600s
attrd_updater -n slow -Q
sleep 1; crm_attribute -l reboot -n slow
attrd_updater -n slow -Y -d 0
sleep 1; crm_attribute -l reboot -n slow
crm_attribute -l reboot -n hidden
attrd_updater -n '#health-cpu' -U green
attrd_updater -Q >/dev/null
attrd_updater -n
attrd_updater -n a --bogus
crm_attribute -l reboot -n t -G
crm_attribute -l reboot -n t -G -q
crm_attribute -l reboot -n t -G -d fallback
crm_attribute -l reboot -n t --quiet --default=fallback
crm_attribute -l reboot -n t -v 'HS:sync <&>'; sleep 1
crm_attribute -l reboot -n t
crm_attribute -t status -N op1 -n t -Gq
crm_attribute -l forever -n t
crm_attribute --lifetime=reboot --name=t --node=op2 --update=-INFINITY; sleep 1
crm_attribute -l reboot -N OP2 -n t -G
crm_attribute -l reboot -n t -D; sleep 1
crm_attribute -l reboot -n t -G
crm_attribute -l reboot -n t -D
crm_attribute -l reboot -N op3 -n t -D
crm_attribute -l reboot -N op3 -n t -G
crm_attribute -l reboot -N nowhere -n t -v 1
crm_attribute -N nowhere -n t -G
crm_attribute -l forever -n p -v 'STREAMING|SYNC'
crm_attribute -N op1 -n p
crm_attribute --type nodes --node op1 -n p -G -q
crm_attribute -l reboot -l forever -n p
crm_attribute -N op3 -n p -v DISCONNECT
crm_attribute -N op3 -G
cibadmin -Q --xpath "//nodes/node[@uname='op3']"
crm_attribute -N op3 -n p -D
crm_attribute -N op3 -n p -D
crm_attribute -N op1 -n p -D -q
crm_attribute -N op2 -n standby
crm_attribute -N op1 -n ab1 -v 1 -i first; crm_attribute -N op1 -n ab2 -v 2; crm_attribute -N op1 -i first -G
crm_attribute -N op1 -i other -n ab1 -G
crm_attribute -N op1 -i first -n ab1 -v 3; crm_attribute -N op1 -P '^ab' -G
crm_attribute -N op1 -P '^zz' -G
crm_attribute -N op1 -P '^ab' -D
crm_attribute -N op1 -i first -D
crm_attribute -N op1 -i first -n ab1 -D -q; crm_attribute -N op1 -n ab2 -D
for n in ab1 ab2; do crm_attribute -l reboot -n $n -v 1; done; crm_attribute -l reboot -P '^ab' -v 7; sleep 1
crm_attribute -l reboot -P '^ab' -G | sort
crm_attribute -l reboot -P '^ab' -D; sleep 1; crm_attribute -l reboot -P '^ab' -G
crmadmin -N
crmadmin -N -q
crmadmin -N -B
crmadmin --nodes=remote
stonith_admin -l op2
stonith_admin -l op9
stonith_admin -Q power
stonith_admin -Q absent 2>/dev/null
stonith_admin -s power
stonith_admin -s absent
crm_resource -r lower --force-check
crm_resource -r upper --force-check
crm_resource -r upper --force-start; crm_resource -r upper --force-promote; crm_resource -r upper --force-check=10
crm_resource -r upper --force-demote; crm_resource -r upper --force-stop
crm_resource -r both --force-check
crm_resource -r state-clone --force-start
crm_resource -r power --force-check
epoch() { cibadmin -Q | sed -n '1s/.* epoch="\\([0-9]*\\)".*/\\1/p'; }; a=$(epoch); cibadmin -B; echo $(($(epoch) - a))
crm_resource -r state --meta -p priority -v 1 >/dev/null; cibadmin -Q --xpath "//clone/meta_attributes/nvpair[@name='priority']" | grep -o 'value="[^"]*"'
crm_resource -r state --meta -d priority >/dev/null; cibadmin -Q -o resources | grep -c priority
crm_resource -r upper --move
crm_attribute --quiet -t nodes --node op1 -z -n cpu
crm_attribute -t nodes --node op1 -z -n cpu -v 4
crm_attribute -t nodes --node op1 -z -n cpu
crm_attribute -N op1 -n cpu
crm_attribute -N op1 -z -n cpu -D
crm_attribute -n stonith-enabled
crm_attribute --type=crm_config --name=no-quorum-policy --query
crm_attribute --type crm_config --name r_REPL_INFO -s redis_replication -v op1 -q
crm_attribute --type crm_config --name r_REPL_INFO -s redis_replication --query -q
crm_attribute --name r_REPL_INFO -s other
crm_attribute --name r_REPL_INFO -v op2
cibadmin -Q --xpath "//cluster_property_set[@id='redis_replication']"
crm_attribute --name r_REPL_INFO -D
crm_attribute -t rsc_defaults -n resource-stickiness
crm_attribute -t op_defaults -n colour -v blue
crm_attribute -t op_defaults -n colour
crm_attribute --promotion=state -G
OCF_RESOURCE_INSTANCE=x crm_attribute --promotion -v 7; sleep 1
OCF_RESOURCE_INSTANCE=x crm_master -l reboot -G
OCF_RESOURCE_INSTANCE=x crm_master -Q -l reboot -D
OCF_RESOURCE_INSTANCE=x crm_master --lifetime forever --node op2 --quiet --update -1000
crm_master -r x --quiet --get-value --node op2
crm_master -r x --quiet --get-value
crm_master -r x -N op2 -D
crm_master -G >/dev/null
crm_master -r x --bogus >/dev/null
crm_attribute --promotion -G
crm_attribute -n t --bogus
crm_resource --resource state --meta --get-parameter notify
crm_resource --resource state:0 --meta --get-parameter notify
crm_resource -r state-clone -m -g promotable
crm_resource -r single --meta -g resource-stickiness
crm_resource -r single -g label
crm_resource -r single -g absent
crm_resource -r absent -g label
crm_resource -g label
crm_resource -Q -r single -z -g cpu
crm_resource -r single -z -p cpu -v 2
crm_resource -Q -r single -z -g cpu
crm_resource --resource=single --utilization --delete-parameter=cpu
crm_resource --resource=single --utilization --delete-parameter=cpu
crm_resource -B -r single -N op2 -Q
cibadmin -Q --xpath "//rsc_location[@node='op2']"
crm_resource -B -r state -N nowhere -Q
crm_resource --bogus
cibadmin -Q -o rsc_defaults
cibadmin --query --local --scope alerts
cibadmin -Q --xpath "//node_state[@crmd='online']//nvpair[@name='master-state']"
cibadmin -Q --xpath "//group/primitive"
cibadmin -Q --xpath "//node_state//nvpair[@name='absent']"
cibadmin --bogus >/dev/null
crm_mon --bogus
`
  .trim()
  .split('\n')

/** Their output is XML that has times and versions in it. */
export const statusCalls: readonly string[] = [
  'crm_mon -1 --output-as=xml',
  'crm_mon -r --as-xml',
  'OCF_ROOT=/usr/lib/ocf; . $OCF_ROOT/lib/heartbeat/ocf-shellfuncs; crm_mon_no_validation -1X',
]

const spare = 'id="spare" class="ocf" provider="lab" type="Witness"'

/** The calls that pcs, crmsh and operators' scripts make. These run last, since they clear the failure. */
export const operatorCalls: readonly string[] = `
crm_mon -1 -r -f | sed -n '/nodes configured/,$p'
crm_mon -1 -A | sed -n '/^Active/,$p'
crm_mon -1 --include none,nodes --node op1 | grep -v -e pacemakerd -e '^$'
crm_mon -1 --include none,nodes --node op2 | grep -v -e pacemakerd -e '^$'
crm_mon -1 -r -I none,resources,failcounts --resource single | grep -v -e pacemakerd -e '^$'
crm_mon -1 -r -U all -I resources --resource upper | grep -v -e pacemakerd -e '^$'
crm_mon -1 -I none,resources,attributes,bans --node op1 | grep -v -e pacemakerd -e '^$'
crm_mon -1 -I bogus
crm_mon -X -I none,failcounts | grep -o '<resource_history .* fail-count="[0-9]*"'
crm_resource --list-operations -N op1 -r lower | sed 's/ (node=.*)//'
crm_simulate -LS | sed -n '/^Transition Summary/,/^Executing/p'
for name in cluster-infrastructure cluster-name have-watchdog; do crm_attribute -q -n $name; done
crm_mon --output-as=xml | grep -o '<failure .* exitcode="[0-9]*"'
crm_attribute -l reboot -n 'fail-count-single#monitor_5000'
crm_resource -r single -W
crm_resource -r state-clone --locate
crm_resource -r both -W -Q
crm_resource -r upper -W
crm_resource -r single --move -N op1
crm_resource -r single --clear
crm_resource -r single --move -N op2; cibadmin -Q --xpath "//rsc_location[@rsc='single']"
crm_resource -r single --clear -Q; cibadmin -Q --xpath "//rsc_location[@rsc='single']"
crm_resource -r upper --restart
crm_resource -r single --cleanup >/dev/null; crm_resource --wait; sleep 1
crm_attribute -l reboot -n 'fail-count-single#monitor_5000'
crm_resource --wait --timeout=60s; crmadmin -S $(crmadmin -D | sed 's/.* //') | sed 's/op./DC/'
crm_resource --refresh -r both >/dev/null; crm_resource --wait; crm_resource -r lower -W
cibadmin --upgrade --force; cibadmin -Q | grep -o 'validate-with="[^"]*"'
crm_mon -1 --fence-history | sed -n '/^Fencing History/,$p' | sed 's/ by op. for .*@op. / /; s/ at .*//'
stonith_admin -L
stonith_admin --history op2
stonith_admin --history '*' --verbose | cut -d: -f1
stonith_admin --bogus
cibadmin -C -o resources -X '<primitive ${spare}/>'
cibadmin -C -o resources -X '<primitive ${spare}/>' >/dev/null
cibadmin -M -X '<primitive id="spare" description="a"><utilization id="u"/></primitive>'
cibadmin -Q --xpath "//utilization[@id='u']/.."
echo '<primitive ${spare} description="b"/>' | cibadmin -R -o resources -p
cibadmin -Q --xpath '//resources/descendant::primitive[@id="spare"]'
cibadmin -R -o resources -X '<primitive id="absent" class="ocf" provider="lab" type="Witness"/>'
cibadmin -M -o resources -X '<primitive id="absent"/>'
cibadmin -D -o resources -X '<primitive id="spare" description="a"/>'; cibadmin -Q -o resources | grep -c spare
cibadmin -D -o resources --xpath "//primitive[@id='spare']"; cibadmin -Q -o resources | grep -c spare
cibadmin -D --xpath "//primitive[@id='absent']"
cibadmin -Q | sed '1s/ epoch="[0-9]*"/ epoch="1"/' | cibadmin -R -p
cibadmin -P -X '<diff format="2"><change operation="modify" path="/cib/absent"/></diff>'
cibadmin -P -X '<diff format="2"><version><source admin_epoch="0" epoch="1" num_updates="0"/><target admin_epoch="0" epoch="2" num_updates="0"/></version></diff>'
cibadmin -C -o resources -X '<group id="twin"><primitive id="single" class="ocf" provider="lab" type="Witness"/></group>' >/dev/null
`
  .trim()
  .split('\n')

/** Calls with the options that Pacemaker 3 has added. The first line of their XML has the version, and an error has its own wording. */
export const newerCalls: readonly string[] = `
attrd_updater -n xa -U 1 --wait=cluster
attrd_updater -n xb -U 2 --set other --wait=local
attrd_updater -n xb -Q
attrd_updater -P '^x[ab]' -U 3 --wait=no
attrd_updater -n xa -Q
attrd_updater --pattern '^x[ab]' -D
attrd_updater -P '^x' -Q
attrd_updater -n xa -U 1 --wait=never
attrd_updater -n cores -U 8 --utilization --wait=cluster
attrd_updater -n cores -Q
crm_attribute -N op2 -n standby
crm_attribute -N op2 -n absent
crm_attribute -N op2 -n rack -v 1
crm_node -n
crm_node -i
crm_node -q
crm_node -l
crm_node -p
crmadmin -N
stonith_admin -L
stonith_admin -l op2
stonith_admin --history op2
`
  .trim()
  .split('\n')
  .map(
    call =>
      `${call} --output-as=xml >/run/xml 2>/dev/null; echo $?; grep -v 'pacemaker-result\\|status\\|error' /run/xml | cat`,
  )

/** Pacemaker 3 answers these calls differently from 2.1.5, whose answers Muster keeps. The manual lists the differences. */
export const changedIn3: readonly string[] = [
  "crm_attribute -N op1 -P '^ab' -D",
  '-n ab2 -D',
  '--utilization --delete-parameter',
  "@crmd='online'",
  'cibadmin --upgrade',
]

/** Removes the differences in spacing and wording between the two versions. */
export function withoutStyleOf3(output: string): string {
  return (
    output
      .replace(/ +$| (?= name=)|(?<=version=")[\d.]+/gm, '')
      .replace(/\((?:OK|Not running|Promoted)\)/g, text => text.toLowerCase())
      .replace(/(<(?:resource|group|clone) .*) maintenance="false"/g, '$1')
      // Version 3.0.0 prints the id 0 beside a name.
      .replace(/ nodeid="\d+"(?= uname)/, '')
      .replaceAll('Error occurred', 'error')
      .replace(/: Done$/gm, ': complete')
  )
}
