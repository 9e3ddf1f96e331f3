import { corosyncMeanings } from './corosync.ts'
import type { Meanings } from './meaning.ts'

/** The messages of the plugin through which Pacemaker ran in corosync 1. */
export const pluginMeanings: Meanings = {
  programs: corosyncMeanings.programs,
  messages: [
    [
      'possible',
      /Stable membership event on ring \d+: memb=1, new=0, lost=0/,
      'The node has formed a ring with only itself, as it does once when its last peer leaves. If that repeats, it usually receives from other nodes but cannot form a ring with them, because packets pass in one direction only, or multicast fails.',
      'Check the firewall (UDP 5404 and 5405) and multicast with `omping`, and if its interface was down, stop Pacemaker and then restart corosync.',
    ],
    [
      'possible',
      /Sending message to local\.(\w+) failed: ipc delivery failed/,
      'corosync could not pass a message to $1, which is not connected. That is normal for a moment during a start or stop. If it lasts, that daemon has exited, or with `ver: 1` Pacemaker was not started.',
      "See whether Pacemaker's daemons run on this node, and read their last lines.",
    ],
    [
      'fault',
      /Child process (\w+) (?:exited \(pid=\d+, rc=[1-9]|terminated with signal)/,
      'The daemon $1 of Pacemaker has failed. If all of them do so at the start, usually a directory has the wrong owner, or the plugin is loaded with `ver: 0` while Pacemaker is also started as a service.',
      'Read the last lines of that daemon.',
    ],
  ],
}
