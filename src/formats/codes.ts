/** What `muster explain` says about what is found in a corosync.conf. */
export const confCodes: Readonly<Record<string, { readonly title: string; readonly explanation: string }>> = {
  CF001: {
    title: 'A line is none of the three that there are',
    explanation:
      'A corosync.conf consists of `name {`, `key: value` and `}`, one a line, besides empty lines and lines that begin ' +
      'with #. There are no quotes, no continuation lines, and no comments behind a value.',
  },
  CF002: {
    title: 'Something stands beside a brace',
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
    title: 'The file is larger than any real one',
    explanation:
      'Read are at most 1 MiB, lines of 510 bytes (corosync takes no longer ones), sections nested 8 deep, 384 nodes, and 100 ' +
      'findings. What lies beyond is refused before anything is made of it.',
  },
  CF006: {
    title: 'A character that no configuration has',
    explanation:
      'corosync takes letters of English, digits and . _ - / : in the names of keys, and nothing else: no quotes, no blanks, and no ' +
      'no-break spaces, as they come with text that was copied from a page. A byte order mark in front of the file becomes part ' +
      'of its first line. A NUL ends a line for corosync alone.',
  },
  CF007: {
    title: 'Unknown section, or one in the wrong place',
    explanation:
      'corosync ignores sections that it does not know; a misspelt one therefore does nothing at all. A `node` inside another `node` ' +
      'overwrites it, and is refused here.',
  },
  CF008: {
    title: 'Unknown key',
    explanation:
      'corosync ignores most keys that it does not know; a misspelt one therefore keeps its default. So does one in the wrong section. ' +
      'In `uidgid` and `member` an unknown key keeps corosync from starting.',
  },
  CF009: {
    title: 'A key is given twice',
    explanation:
      'As in corosync, the last one counts, also across two sections of the same name. A second `nodelist` overwrites the first, node by ' +
      'node.',
  },
  CF010: {
    title: 'Not a number, or out of range',
    explanation:
      'Numbers are written in decimal digits without a unit; times are milliseconds. Totem takes no timer below 30 ms (`hold`: 14 ms), ' +
      'except for 0, which stands for the default, and for `send_join`, which may be 0. knet takes a `nodeid` below 65536.',
  },
  CF011: {
    title: 'Not one of the values that the key takes',
    explanation:
      'corosync.conf(5) and votequorum(5) list the values. Switches are 0 or 1 in `quorum`, yes or no in `totem`, on or off in `logging`. ' +
      'Some keys take anything, and count it as their default or as off: `secauth: yes` encrypts nothing. Those are warnings.',
  },
  CF012: {
    title: 'No nodes',
    explanation:
      'corosync 3 needs a `nodelist` with a `node` section for each member. corosync 2 could do without: with `interface`, `bindnetaddr` ' +
      'and multicast, or with `member` sections. After an upgrade those addresses have to go into a `nodelist`.',
  },
  CF013: {
    title: 'A node without an address',
    explanation: 'Each `node` needs a `ring0_addr`.',
  },
  CF014: {
    title: 'Not an address',
    explanation:
      '`ring0_addr` is an IPv4 or IPv6 address or a host name, without a mask behind it. Numbers with fewer dots are taken as old ' +
      'programs take them: 127.1 is 127.0.0.1. `mcastaddr` is a multicast address.',
  },
  CF015: {
    title: 'Two nodes have one id',
    explanation: 'Ids tell nodes apart on the wire and in votequorum. An id may also come from an address: see CF017.',
  },
  CF016: {
    title: 'Two nodes have one address',
    explanation:
      'corosync starts with it, but the address is all that tells where a datagram goes and whose it is: one of the two never joins, and ' +
      'its vote is missing. `muster node` does not start.',
  },
  CF017: {
    title: 'A node without an id',
    explanation:
      'Without `nodeid` the id is the IPv4 address as a number (10.0.0.1 is 167772161; with `clear_node_high_bit` the top bit is ' +
      'cleared). Of a host name corosync takes the address that it stands for. `muster check` has another id stand for it, which only ' +
      'matters to a tie-breaker; `muster node` wants it in the file. IPv6 addresses give none; knet always wants `nodeid`.',
  },
  CF018: {
    title: 'Timers that contradict each other',
    explanation:
      '`consensus` must be at least `join`, and should be at least 1.2 × `token`; `token_retransmit` and `hold` should be shorter than ' +
      '`token`. Values that are not given are derived from `token`, so the finding may lie at `token`.',
  },
  CF019: {
    title: 'Understood, but Muster does without',
    explanation:
      'Muster speaks knet over UDP, and udpu. Where a file asks for something else (multicast, SCTP, a cipher without a hash), nodes ' +
      'speak udpu over ring0, plain or in an envelope of their own (AES-GCM), and cannot meet corosync. That does not change what a ' +
      'cluster decides about membership and quorum, so a check of the configuration goes ahead.',
  },
  CF020: {
    title: 'A key without effect',
    explanation:
      'The key only matters together with another one that is off, or has a value that stands for its default, or corosync 3 does not ' +
      'look at it any more (`ringnumber`, `member`, `nodeid` in `totem`). All of `quorum` only matters with ' +
      '`provider: corosync_votequorum`.',
  },
  CF021: {
    title: 'The file cannot be read',
    explanation: 'It is not there, is a directory, is too large, or may not be read.',
  },
  CF022: {
    title: 'An option that changes the outcome and is not there yet',
    explanation:
      "Left out so far are the daemon of a quorum device, on a running node, and totem's heartbeat. What Muster says of such " +
      'a configuration holds for the one without the option.',
  },
  CF023: {
    title: 'Something that corosync needs is missing',
    explanation:
      '`totem` needs `version: 2`; `crypto_cipher` needs a `crypto_hash`; with several links each node needs a `name`; transport udp needs ' +
      'a `cluster_name` or a `mcastaddr`; `logger_subsys` needs `subsys`.',
  },
  CF024: {
    title: 'Two parts of the file do not go together',
    explanation:
      'Encryption and several links are for `transport: knet`, which is the default since corosync 3. All nodes have the same links, ' +
      'numbered from 0 to 7, with addresses of one family on each, and an `interface` section is about one of those links.',
  },
  CF025: {
    title: 'Quotes or a comment became part of a value',
    explanation: 'A value goes to the end of its line: quotes around it and a # behind it belong to it.',
  },
  CF026: {
    title: 'corosync runs with it, and a node of Muster does not',
    explanation:
      'Nodes of Muster take timers up to 2,147,483,647 ms, packets (`netmtu`) of 256 to 65,507 bytes (65,536 over knet), and nodes whose ids and addresses the ' +
      'file tells apart. `muster check` does not care.',
  },
  CF030: {
    title: 'A line of a fault script that says nothing',
    explanation:
      'A line is a time and an act: `2s kill 3`, `4s start 3`, `5s cut 1 2` (cut off from the others), `5s cut 1 2 | 3`, ' +
      '`6s oneway 1 2` (2 does not hear 1), `7s pause 1`, `8s resume 1`, `9s heal`, `10s stop`.',
  },
}
