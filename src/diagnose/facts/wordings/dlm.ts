import type { Wordings } from '../fact.ts'

/** dlm_controld begins with the seconds since the boot, and knows nodes by their ids. */
export const dlm: Wordings = {
  programs: /^dlm_controld$/,
  lines: [
    ['locks-blocked', /^\d+ (?:fence work|(?<name>\S+)) wait for (?<reason>fencing|quorum)/],
    ['locks-blocked', /^\d+ fence result (?<value>\d+) pid \d+ result -?[1-9]/, { reason: 'fencing' }],
    ['locks-fenced', /^\d+ fence result (?<value>\d+) pid \d+ result 0 /],
    ['locks-merged', /^\d+ daemon node (?<value>\d+) (?:(?<action>kill) (?:due to )?)?stateful merge/],
    ['corosync-lost', /^(?:\d+ )?cluster is down, exiting/],
  ],
}
