import { agentsAndCallers } from './agents.ts'
import type { Meanings } from './meaning.ts'

/** The messages of fence agents, which Pacemaker's fencer repeats. Their wordings drop a leading `Failed: `. */
export const fenceAgentMeanings: Meanings = {
  programs: agentsAndCallers,
  messages: [
    [
      'fault',
      /Unable to connect\/login to fencing device/,
      'The fence agent got no session with its device. The message is the same for a wrong address, a blocked port, a refused login and, with some agents, an untrusted certificate.',
      'Run the agent on that node with the same parameters and `-o status -v`, which shows the step that fails.',
    ],
    [
      'fault',
      /Unable to obtain correct plug status/,
      "The agent could not read the target's power state. With IPMI the address, login or `lanplus` is usually wrong; with a hypervisor or a power switch, usually the name of the guest or outlet.",
      'Run the agent with `-o status -v`, and compare `plug` or `pcmk_host_map` with the output of `-o list` if the agent has that action.',
    ],
    [
      'fault',
      /Timed out waiting to power OFF/,
      'The agent sent the command to switch off, but the device did not report the target as off within `power_timeout`. This attempt fails, although the node may still go down.',
      'Raise `power_timeout`, and check that the node does not turn the power command into a slow, orderly shutdown through ACPI.',
    ],
    [
      'fault',
      /Timed out waiting to power ON/,
      'The device did not report the target as on within `power_timeout`. In a reboot the fencing still counts as successful, since the target was off, but it may stay off.',
      'Check the power state of the target, and raise `power_timeout` or `retry_on` if the device is slow.',
    ],
    [
      'fault',
      /You have to (?:enter (?:fence address|plug number|password)|set login (?:name|password))/,
      'The fence agent lacks a parameter that it needs for this action, and gave up. Pacemaker supplies the plug when it fences a node, but a call by hand has to give it.',
      "Compare the device's parameters with the output of the agent's `-o metadata`, since their names differ between versions.",
    ],
    [
      'possible',
      /Parse error: Ignoring unknown option '/,
      'The fence agent was given a parameter that it does not know, and continues without it. That is harmless unless the parameter is a misspelling of one that the device needs.',
      "Compare the name with the output of the agent's `-o metadata`.",
    ],
    [
      'fault',
      /Server side certificate verification failed/,
      'The login of fence_vmware_soap failed. Some versions use these words for any error of the login, so the cause is the certificate only if the rest of the message says so.',
      'Check the address and the credentials, and for a certificate error add the CA of vCenter to the trust store of every node.',
    ],
    [
      'fault',
      /^Timed out waiting for response$|fence_xvm.{1,40}\[ Timed out waiting for response/,
      'No fence_virtd connected back after the multicast requests of fence_xvm. Usually it is not running, the keys differ, or a firewall or bridge drops port 1229 (UDP to the host, TCP to the guest).',
      'Run `fence_xvm -o list` in the guest, and compare fence_xvm.key and the interface in fence_virt.conf on the host.',
    ],
    [
      'fault',
      /keys cannot be same\. You can not fence yourself/,
      'fence_scsi was asked to remove the key of the node on which it runs, and refuses. Either the target is this node, or two nodes have the same key.',
      'Let another node do the fencing, and check with `sg_persist -i -k` on the disk that each node has its own key.',
    ],
    [
      'fault',
      /Failed to verify \d+ device\(s\)|Cannot get registration keys on device|Cannot get reservation key on device/,
      'The SCSI keys or the reservation on a disk could not be read, or were not as the agent had set them. Usually the disk is unreachable, or does not support SCSI-3 persistent reservations.',
      'Run `sg_persist -i -k` and `sg_persist -i -r` for each of the `devices` on every node.',
    ],
    [
      'fault',
      /Cannot open file "[^"]*fence_scsi\.key/,
      'The agent writes this file when the node is unfenced, and cannot open it now. Usually the node has not been unfenced since it booted.',
      'Check that the fence device has the meta attribute `provides=unfencing`, and that the action `on` succeeded for this node.',
    ],
    [
      'possible',
      /power timeout needs to be +greater then sbd message timeout/,
      'The `power_timeout` of fence_sbd is not longer than `msgwait` on the disk. sbd waits that long after it writes a message, so the agent may give up on a fencing that works.',
      'Read `msgwait` with `sbd -d DEVICE dump`, and set both `power_timeout` and `stonith-timeout` above it.',
    ],
    [
      'fault',
      /sending message to sbd device\(s\) +failed/,
      'The `sbd message` command failed, so the target does not count as fenced. Usually too few of the disks can be written, or the target has no slot under that name.',
      'Read the following "DETAIL" lines, and run `sbd -d DEVICE list` for each disk.',
    ],
    [
      'fault',
      /Incorrect Access Key or Secret Key|Failed: Incorrect Region|^Incorrect Region\.$/,
      'A call to EC2 failed, and the agent only guesses why. It blames the key for any error that AWS returns, such as a missing permission, and the region whenever it cannot reach the endpoint.',
      'Run `aws ec2 describe-instances` on that node with the same region and credentials, and check its IAM policy and its route to the endpoint.',
    ],
    [
      'fault',
      /does not have authorization to perform action 'Microsoft\.Compute\/virtualMachines/,
      'Azure accepted the login, but the identity has no role that allows this action on the virtual machine. A fence agent with that identity fails at that step.',
      'Assign it a role that can read, power off and start every virtual machine of the cluster, and check the resource group and subscription.',
    ],
    [
      'fault',
      /fence_\w+.{0,80}Connection timed out|^Connection timed out$/,
      'The other end did not answer in time. For a fence agent, that is its device or a program that it calls. Fence agents also use these words for other errors of an HTTP connection, and for a failed reboot with `method=cycle`.',
      'If this comes from a fence agent, check the path to its device (UDP 623 for IPMI), and run it by hand with the action `status`.',
    ],
    [
      'fault',
      /Unable to establish (?:LAN|IPMI v[\d.]+(?: \/ RMCP\+?)?) session/,
      'ipmitool could not log in to the management controller. Usually its address is out of reach, the credentials are wrong, or it needs `lanplus` or another cipher.',
      'Run `ipmitool -I lanplus` with the same address and user on that node, and set lanplus=1 if only that works.',
    ],
    [
      'possible',
      /received valid message from '([^']+)'/,
      'The node at $1 has announced that it is saving a crash dump, so its kernel had crashed.',
      'Look in /var/crash on that node once it is back.',
    ],
  ],
}
