import { describe, expect, it } from 'vitest'
import { readCorosyncConf } from './corosync-conf.ts'
import { tieBreakerIds } from './quorum-options.ts'

/** A cluster of two nodes; `quorum` are the lines of that section, or nothing at all. */
function read(quorum?: readonly string[], name = 'quorum') {
  const nodes = [1, 2].map(id => `  node {\n    ring0_addr: 10.0.0.${id}\n    nodeid: ${id}\n  }\n`).join('')
  const section = quorum === undefined ? '' : `${name} {\n${quorum.map(line => `  ${line}\n`).join('')}}\n`
  return readCorosyncConf(`totem {\n  version: 2\n  transport: udpu\n}\nnodelist {\n${nodes}}\n${section}`, 'c.conf')
}
const quorumOf = (...lines: readonly string[]) => read(['provider: corosync_votequorum', ...lines]).conf?.quorum

// The suite `quorum-options` holds these, and more, against a running daemon.
describe('the section quorum, as corosync takes it', () => {
  it('finds as many ids for a tie-breaker as strtol does', () => {
    expect(tieBreakerIds('2 4')).toEqual({ ids: [2, 4], rest: '' })
    expect(tieBreakerIds('2,4')).toEqual({ ids: [2], rest: ',4' })
    expect(tieBreakerIds('2 4 # both')).toEqual({ ids: [2, 4], rest: '# both' })
    expect(tieBreakerIds('2 0 4')).toEqual({ ids: [2], rest: '0 4' })
    expect(tieBreakerIds('node2').ids).toEqual([])
    expect(tieBreakerIds('4294967298').ids).toEqual([2])
    expect(tieBreakerIds('-1').ids).toEqual([4294967295])
  })
  it('says where it stopped', () => {
    const { conf, diagnostics } = read([
      'provider: corosync_votequorum',
      'auto_tie_breaker: 1',
      'auto_tie_breaker_node: 2,4',
    ])
    expect(conf?.quorum).toMatchObject({ autoTieBreaker: true, autoTieBreakerNode: [2] })
    expect(diagnostics.map(one => [one.severity, one.code])).toEqual([['warning', 'CF011']])
  })
  it('has no tie-breaker if auto_tie_breaker_node is invalid', () => {
    for (const value of ['Lowest', 'node2', '0 2', ''])
      expect(quorumOf('auto_tie_breaker: 1', `auto_tie_breaker_node: ${value}`)).toMatchObject({
        autoTieBreaker: false,
      })
  })
  it('takes 0 expected votes for none', () => {
    expect(quorumOf('expected_votes: 0')?.expectedVotes).toBeUndefined()
    expect(quorumOf('expected_votes: 00000000000000000003')?.expectedVotes).toBe(3)
    expect(quorumOf('expected_votes: 4294967296')).toBeUndefined()
  })
  it('keeps times in 32 bits', () => {
    const quorum = quorumOf('last_man_standing: 1', 'last_man_standing_window: 4294967295')
    expect(quorum?.lastManStandingWindow).toBe(4294967295)
    expect(quorumOf('last_man_standing_window: 4294967296')).toBeUndefined()
  })
  it('records the span of a misspelt quorum section', () => {
    expect(read([], 'Quorum').conf?.spans.get('quorum')).toMatchObject({ line: 15, column: 1 })
    expect(read().conf?.spans.get('quorum')).toBeUndefined()
  })
})
