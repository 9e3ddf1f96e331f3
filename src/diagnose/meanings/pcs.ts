import type { Meanings } from './meaning.ts'

/** What pcs prints, and the tools of Pacemaker that it runs: crm_mon, crm_resource, cibadmin and crm_verify. */
export const pcsMeanings: Meanings = {
  programs: /^pcs$/,
  messages: [
    [
      'fault',
      /cluster is not (?:currently running|available) on this node|error running crm_mon, is pacemaker running|Connection to cluster failed|unable to get cluster status from crm_mon/,
      'crm_mon got no status from Pacemaker on this host, usually because Pacemaker is stopped, still starting or has failed. The other nodes may be running normally.',
      'Check `systemctl status corosync pacemaker`, and read `journalctl -b -u corosync -u pacemaker` if one of them has failed.',
    ],
    [
      'fault',
      /unable to get cib(?!,)|Signon to CIB failed|Could not connect to (?:the )?CIB|Connection to the CIB manager failed|Init failed, could not perform requested/,
      'The command could not read the CIB. Usually Pacemaker does not run on this host, or the user is neither root nor in the group haclient.',
      'Check `systemctl status pacemaker`, and repeat the command as root on a node where it runs.',
    ],
    [
      'fault',
      /Unable to authenticate to \S+ (?:- )?\(|(?:is|are) not known to pcs/,
      'pcs on this host has no token that pcsd on the other node accepts, as after a reinstallation or when the node is named differently. corosync and Pacemaker do not use these tokens.',
      'Run `pcs host auth NODE` (`pcs cluster auth` in pcs 0.9) with the password of hacluster and the name that corosync.conf has.',
    ],
    [
      'fault',
      /Unable to connect to \S+ (?:\((?:\[Errno|Failed (?:to )?connect|Could not resolve|Connection timed|Operation timed)|check if pcsd|try setting higher|via any)|Unable to communicate with (?!pcsd)\S+$/,
      'pcs got no usable answer from pcsd on that node. Usually the node or pcsd is down, or a firewall or an HTTP proxy is in the way; the cluster itself does not need pcsd.',
      'Check `systemctl status pcsd` there, TCP port 2224, the resolution of the name, and the variable `https_proxy` here.',
    ],
    [
      'fault',
      /Username and\/or password is incorrect/,
      'pcsd on that node refused the login. The user hacluster has no password after installation, and each node keeps its own.',
      'Set the password with `passwd hacluster` on that node, and check that the account is not locked and is in the group haclient.',
    ],
    [
      'possible',
      /will cause a loss of the quorum/,
      'The remaining nodes would lack quorum, or pcs could not find out whether they would, so it refuses unless it is forced. Without quorum they stop their resources by default.',
      'Check `corosync-quorumtool -s` and bring the missing nodes back first, or use `pcs cluster stop --all` if the whole cluster is to stop.',
    ],
    [
      'fault',
      /is not installed or does not provide valid metadata|Metadata query for \S+ failed/,
      'The agent did not return a usable description on this host. Usually its package is missing, its name is misspelt, or a program that it needs is absent.',
      'Find the exact name with `pcs resource list` or `pcs stonith list`, and install the agent on every node.',
    ],
    [
      'fault',
      /The host seems to be in a cluster already|node is already in a cluster/,
      'pcs found configuration files or running services of a cluster on that host, and does not overwrite them unless it is forced. Debian and Ubuntu install a sample corosync.conf, which is enough for this.',
      'Only if the host belongs to no cluster that you need, run `pcs cluster destroy` there, which deletes its configuration.',
    ],
    [
      'fault',
      /Update does not conform to the configured schema/,
      'The change was refused as a whole, because the CIB would not be valid under the schema in its `validate-with`. Usually an id occurs twice, a value is wrong, or the syntax needs a newer schema.',
      'Check the new XML with `crm_verify -V -x FILE`, and run `pcs cluster cib-upgrade` if it needs a newer schema that all nodes support.',
    ],
    [
      'fault',
      /Update was older than existing configuration/,
      'The pushed CIB has a lower version than the live one, usually because the configuration changed after the file was saved. Nothing was changed.',
      'Save the CIB again and repeat the edit, or push only your changes with `pcs cluster cib-push FILE diff-against=ORIGINAL`.',
    ],
    [
      'fault',
      /Errors found during check|Configuration invalid \(with errors/,
      'crm_verify found an error in the CIB. On a new cluster it is usually that fencing is enabled while no fence device is defined, and then no resource starts.',
      'Run `crm_verify -L -V`, which names each error.',
    ],
    [
      'fault',
      /unable to fence '/,
      'The fencer did not confirm the fencing, so the node must be assumed to be running. Usually no device covers that node name, or the agent failed.',
      'List the devices with `stonith_admin --list NODE`, and read the log of the fencer on the other nodes.',
    ],
    [
      'possible',
      /Error: waiting timeout|Could not complete (?:shutdown|restart) of/,
      'The command stopped waiting before the cluster had finished, usually because an operation is slow, has failed or is blocked. The cluster may still be working on it.',
      'Look for pending and failed operations with `crm_mon -1rf`, and check the `target-role` of the resource.',
    ],
    [
      'fault',
      /Unable to read \/etc\/corosync\/corosync\.conf: No such/,
      'This host has no corosync.conf, usually because it was never set up as a cluster node, was removed from its cluster, or is a Pacemaker Remote node.',
      'Run the command on a cluster node, or send the file from one with `pcs cluster sync` if this host is in its nodelist.',
    ],
    [
      'fault',
      /Watchdog '[^']+' does not exist on node|Discovered 0 watchdog devices/,
      'sbd needs a watchdog device, and the node has none, or none at the given path. Usually its driver is not loaded, or the virtual machine was given none.',
      "Load the driver of the hardware's watchdog, or add one to the guest, and check with `ls -l /dev/watchdog*`.",
    ],
    [
      'fault',
      /\S: parameter \S+ (?:does not exist|is not known)|invalid (?:resource|stonith) options?:? '/,
      'The agent has no parameter of that name. Usually it is misspelt, belongs to another version of the agent, or is a meta attribute.',
      'List the parameters with `pcs resource describe AGENT` or `crm ra info AGENT`.',
    ],
    [
      'fault',
      /Segmentation fault \(core|crm_mon exited with code 139/,
      'The command itself has crashed, which is a bug in it or in a library. That says nothing of the cluster.',
      'Try it on another node, and update the package.',
    ],
    [
      'fault',
      /cluster stack failed to start on ([\w.-]*\w)/,
      'crmsh could not start the cluster on $1. If sbd is the unit that failed, usually its watchdog device or its disk is missing on that node.',
      'Read `journalctl -b -u sbd -u corosync -u pacemaker` on that node.',
    ],
    [
      'fault',
      /Job for corosync\.service failed/,
      'corosync did not start. Usually corosync.conf has a mistake, the authkey is missing, or no ring0_addr is an address of this host. This host has no quorum until corosync runs.',
      'Read `journalctl -b -u corosync`, and run `muster check corosync.conf`.',
    ],
    [
      'fault',
      /A dependency job for pacemaker\.service failed/,
      'Pacemaker was not started, because corosync or sbd, which it needs, failed to start.',
      'See `systemctl --failed`, and read the journal of that unit.',
    ],
  ],
}
