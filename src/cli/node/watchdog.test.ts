import { expect, test } from 'vitest'
import { type CorosyncConf, readCorosyncConf } from '../../formats/corosync-conf.ts'
import { watchdogOf } from './watchdog.ts'

function confOf(quorum: string, ...votes: number[]): CorosyncConf {
  const nodes = votes.map((n, i) => `node {\nnodeid: ${i + 1}\nring0_addr: 127.0.0.${i + 1}\nquorum_votes: ${n}\n}\n`)
  const text = `totem {\nversion: 2\ntransport: udpu\n}
quorum {\nprovider: corosync_votequorum\n${quorum}\n}\nnodelist {\n${nodes.join('')}}\n`
  return readCorosyncConf(text, 'corosync.conf', 'Muster').conf as CorosyncConf
}

const options = { config: 'corosync.conf', cib: 'cib.xml', watchdog: '/no/such/watchdog0' }

test.each([
  ['two_node', confOf('two_node: 1', 1, 1)],
  ['auto_tie_breaker', confOf('auto_tie_breaker: 1', 1, 1, 1, 1)],
  ['last_man_standing', confOf('last_man_standing: 1', 1, 1, 1)],
  ['unequal quorum_votes', confOf('', 3, 1, 1)],
  ['ENOENT', confOf('', 1, 1, 1)],
])('--watchdog is refused for %s', (reason, conf) => {
  expect(watchdogOf(options, conf)).toEqual({ wrong: expect.stringContaining(reason) })
})
