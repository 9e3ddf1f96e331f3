import type { Wordings } from '../fact.ts'

export const qdevice: Wordings = {
  programs: /^corosync-qdevice$/,
  lines: [
    ['qnetd-unreachable', /^Server didn't send echo reply/, { reason: 'no heartbeat reply' }],
    ['qnetd-unreachable', /^Connect timeout/, { reason: 'connecting timed out' }],
    ['qnetd-unreachable', /^Can't connect to qnetd host/, { reason: 'connecting failed' }],
    ['qnetd-unreachable', /^Can't initialize non blocking client connection/, { reason: 'its name does not resolve' }],
    ['qnetd-unreachable', /^Incompatible tls configuration/, { reason: 'their TLS settings do not agree' }],
    ['qnetd-unreachable', /^Server doesn't support required decision/, { reason: 'qnetd lacks the algorithm' }],
    ['qnetd-unreachable', /^Server certificate verification failure/, { reason: "qnetd's certificate was refused" }],
    [
      'qnetd-unreachable',
      /^Unhandled error when (?:reading from|sending message to) server.*?(?:\(-\d+\): (?<reason>.*))?$/,
      { reason: 'the connection broke' },
    ],
    [
      'qnetd-unreachable',
      /^Received (?:server error|init reply message with error code) \d+/,
      { reason: 'qnetd refused it' },
    ],
    [
      'cannot-start',
      /^Can't init nss/,
      {
        name: 'corosync-qdevice',
        reason: 'its certificate database cannot be opened',
        value: '/etc/corosync/qdevice/net/nssdb',
      },
    ],
  ],
}

export const qnetd: Wordings = {
  programs: /^corosync-qnetd$/,
  lines: [
    ['client-dropped', /^Client (?:::ffff:)?(?<name>\S+):\d+ doesn't sent any message during (?<span>\d+ms)/],
    ['client-refused', /^Unhandled error when reading from client.*\(-\d+\): (?<reason>.*(?:SSL|ertificate).*)/],
    [
      'client-refused',
      /^Client doesn't sent (?:valid )?certificate/,
      { reason: 'it has no valid certificate for its cluster' },
    ],
    ['client-refused', /^TLS is required but/, { reason: 'it does not use TLS' }],
    [
      'cannot-start',
      /^Can't open NSS DB directory/,
      {
        name: 'corosync-qnetd',
        reason: 'its certificate database cannot be opened',
        value: '/etc/corosync/qnetd/nssdb',
      },
    ],
    ['qnetd-undecided', /Membership for cluster (?<name>\S+) is not yet stable/],
    ['qnetd-decided', /Membership for cluster (?<name>\S+) is now stable/],
  ],
}
