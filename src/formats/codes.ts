/** The texts of `muster explain` for findings in a corosync.conf. */
export const confCodes: Readonly<Record<string, { readonly title: string; readonly explanation: string }>> = {
  CF001: {
    title: 'Syntax error',
    explanation:
      'A corosync.conf consists of `name {`, `key: value` and `}`, one per line, besides empty lines and lines that begin ' +
      'with #. There are no quotes, no continuation lines, and no comments after a value.',
  },
  CF002: {
    title: 'Unexpected text next to a brace',
    explanation: 'A section opens with `name {` and closes with `}`, each on a line of its own.',
  },
  CF003: {
    title: 'A section is not closed',
    explanation: 'The file ends inside a section: one `}` too few. The message names the innermost section.',
  },
  CF004: {
    title: 'A closing brace without a section',
    explanation: 'There is one `}` too many.',
  },
  CF005: {
    title: 'The file exceeds the size limits',
    explanation:
      'The limits are 1 MiB, lines of 510 bytes (as in corosync), sections nested 8 deep, 384 nodes, and 100 ' +
      'findings. Larger input is rejected before it is processed.',
  },
  CF006: {
    title: 'Invalid character',
    explanation:
      'corosync accepts ASCII letters, digits and . _ - / : in the names of keys, and nothing else: no quotes, no spaces, and no ' +
      'no-break spaces, which are common in text copied from a web page. A byte order mark in front of the file becomes part ' +
      'of its first line. corosync treats a NUL as the end of a line.',
  },
  CF007: {
    title: 'Unknown section, or one in the wrong place',
    explanation:
      'corosync ignores sections that it does not know; a misspelt one therefore does nothing at all. A `node` inside another `node` ' +
      'overwrites it, and is rejected here.',
  },
  CF008: {
    title: 'Unknown key',
    explanation:
      'corosync ignores most keys that it does not know; a misspelt one therefore keeps its default. So does one in the wrong section. ' +
      'In `uidgid` and `member` an unknown key keeps corosync from starting.',
  },
  CF009: {
    title: 'Duplicate key',
    explanation:
      'As in corosync, the last one takes effect, also across two sections of the same name. A second `nodelist` overwrites the first, node by ' +
      'node.',
  },
  CF010: {
    title: 'Not a number, or out of range',
    explanation:
      'Numbers are written in decimal digits without a unit; times are milliseconds. Totem accepts no timeout below 30 ms (`hold`: 14 ms), ' +
      'except for 0, which selects the default, and for `send_join`, which may be 0. knet requires a `nodeid` below 65536.',
  },
  CF011: {
    title: 'Invalid value',
    explanation:
      'corosync.conf(5) and votequorum(5) list the values. Switches are 0 or 1 in `quorum`, yes or no in `totem`, on or off in `logging`. ' +
      'Some keys accept any value, and treat it as their default or as off: `secauth: yes` encrypts nothing. Those are warnings.',
  },
  CF012: {
    title: 'No nodes',
    explanation:
      'corosync 3 needs a `nodelist` with a `node` section for each member. corosync 2 could do without: with `interface`, `bindnetaddr` ' +
      'and multicast, or with `member` sections. After an upgrade those addresses have to go into a `nodelist`.',
  },
  CF013: {
    title: 'A node without an address',
    explanation: 'Each `node` needs a `ring0_addr`, and each `satellite` an `addr`.',
  },
  CF014: {
    title: 'Not an address',
    explanation:
      '`ring0_addr` is an IPv4 or IPv6 address or a host name, without a netmask. Numbers with fewer dots are read as inet_aton ' +
      'reads them: 127.1 is 127.0.0.1. `mcastaddr` is a multicast address.',
  },
  CF015: {
    title: 'Duplicate nodeid',
    explanation:
      'The nodeid identifies a node on the wire and in votequorum. An id may also come from an address: see CF017.',
  },
  CF016: {
    title: 'Duplicate node address',
    explanation:
      'corosync starts with it, but it identifies senders and receivers by address alone: one of the two never joins, and ' +
      'its vote is missing. `muster node` does not start.',
  },
  CF017: {
    title: 'A node without a nodeid',
    explanation:
      'Without `nodeid` the id is the IPv4 address as a number (10.0.0.1 is 167772161; with `clear_node_high_bit` the top bit is ' +
      'cleared). corosync resolves a host name first. `muster check` substitutes another id, which only ' +
      'matters to a tie-breaker; `muster node` requires it in the file. IPv6 addresses give none; knet always wants `nodeid`.',
  },
  CF018: {
    title: 'Inconsistent timeouts',
    explanation:
      '`consensus` must be at least `join`, and should be at least 1.2 × `token`; `token_retransmit` and `hold` should be shorter than ' +
      '`token`. Values that are not given are derived from `token`, so the finding may be reported at `token`.',
  },
  CF019: {
    title: 'Valid, but not supported by Muster nodes',
    explanation:
      'Muster supports knet over UDP, and udpu. Where a file asks for something else (multicast, SCTP, a cipher without a hash), nodes ' +
      'use udpu over ring0, unencrypted or with their own encryption (AES-GCM), and cannot interoperate with corosync. That does not change what a ' +
      'cluster decides about membership and quorum, so a check of the configuration goes ahead.',
  },
  CF020: {
    title: 'A key without effect',
    explanation:
      'The key only matters together with another one that is off, or has a value that selects its default, or corosync 3 does not ' +
      'read it any more (`ringnumber`, `member`, `nodeid` in `totem`). All of `quorum` only matters with ' +
      '`provider: corosync_votequorum`.',
  },
  CF021: {
    title: 'The file cannot be read',
    explanation: 'It does not exist, is a directory, is too large, or permission is denied.',
  },
  CF022: {
    title: 'An unsupported option that affects the result',
    explanation:
      "Not supported are the quorum device daemon on a running node, and totem's heartbeat. The result for such " +
      'a configuration applies to the same file without the option.',
  },
  CF023: {
    title: 'A required setting is missing',
    explanation:
      '`totem` needs `version: 2`; `crypto_cipher` needs a `crypto_hash`; with several links each node needs a `name`; transport udp needs ' +
      'a `cluster_name` or a `mcastaddr`; `logger_subsys` needs `subsys`.',
  },
  CF024: {
    title: 'Conflicting settings',
    explanation:
      'Encryption and several links require `transport: knet`, which is the default since corosync 3. All nodes have the same links, ' +
      'numbered from 0 to 7, with addresses of one family on each, and an `interface` section is about one of those links.',
  },
  CF025: {
    title: 'Quotes or a comment became part of a value',
    explanation: 'A value extends to the end of its line, including any quotes and any # after it.',
  },
  CF026: {
    title: 'Accepted by corosync, but not by a Muster node',
    explanation:
      'Muster nodes accept timeouts up to 2,147,483,647 ms, packets (`netmtu`) of 256 to 65,507 bytes (65,536 over knet), and nodes whose ids and addresses the ' +
      'file makes unique. `muster check` has no such limits.',
  },
  CF027: {
    title: 'A mistake in the list of satellites',
    explanation:
      'Each satellite needs its own name, and its own address or port. `parents` lists nodeids of the nodelist. A satellite for which no ' +
      'parent has room stays without one, so the capacities should suffice after a parent has failed.',
  },
  CF028: {
    title: 'Neither a key nor plaintext is chosen',
    explanation:
      'corosync sends plaintext by default. A Muster node contacts other hosts only with a key, or if the file says `crypto_cipher: none`.',
  },
  CF030: {
    title: 'Invalid line in a fault script',
    explanation:
      'A line is a time and an action: `2s kill 3`, `4s start 3`, `5s cut 1 2` (partitioned from the others), `5s cut 1 2 | 3`, ' +
      '`6s oneway 1 2` (2 does not receive from 1), `7s pause 1`, `8s resume 1`, `9s heal`, `10s stop`.',
  },
}
