import type { Meanings } from './meaning.ts'

export const boothMeanings: Meanings = {
  programs: /^boothd?(?:-\w+)?$/,
  messages: [
    [
      'possible',
      /(?:site|arbitrator) (\S+) didn't acknowledge our/,
      'The member $1 did not answer, usually because it is stopped or unreachable. A majority did answer, so the ticket is not at risk unless further members are lost.',
      'Run `booth peers`, and check that boothd runs there and that its UDP port (9929 by default) is open.',
    ],
    [
      'fault',
      /(?:[.:][\da-f]{1,4}|^client|\] client):? failed to authenticate(?:, packet too|$)/,
      'booth rejected a message, usually because the sender has another key or none, or its clock is behind. A member whose messages are rejected does not count towards a majority.',
      'Compare the checksum of the authfile, the authentication settings in booth.conf and the clocks of all sites and arbitrators.',
    ],
    [
      'fault',
      /packet timestamp older than \d+ seconds/,
      "booth rejected a message as a possible replay, because it is older than maxtimeskew. Usually the sender's clock is behind or was set back.",
      'Synchronise the clocks of all sites and arbitrators, and check them with `chronyc tracking`.',
    ],
    [
      'fault',
      /Cannot find myself in the configuration/,
      "No site or arbitrator in booth.conf has an address of this host, so boothd exits. On a site, the cluster's address for booth is usually not active on this node.",
      'Compare booth.conf with `ip address`, and put the address before boothd in one resource group.',
    ],
    [
      'fault',
      /"crm_ticket -t .{1,300}" failed, /,
      "booth could not write to the ticket in the CIB, usually because Pacemaker is not running here or booth's user may not change the CIB. Pacemaker may then act on an outdated grant.",
      "Compare `crm_ticket --info` with `booth list` at each site, and check that booth's user is in the group haclient.",
    ],
    [
      'fault',
      /unknown sender: [\da-f]{8}|got invalid ticket name/,
      'booth ignored a message about a member or ticket that its configuration lacks. Usually booth.conf differs between the members, or one was not restarted after a change.',
      'Give all sites and arbitrators the same booth.conf, and restart boothd where it changed.',
    ],
    [
      'possible',
      /wants to grant an \(already granted!\) ticket|You're granting a granted ticket/,
      'A site already holds the ticket, so the request changed nothing. A grant does not move a ticket.',
      'See the holder with `booth list`; to move the ticket, revoke it first, which stops its resources there.',
    ],
  ],
}
