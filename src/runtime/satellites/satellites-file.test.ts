import { describe, expect, test } from 'vitest'
import { checkAgainstRing, parseSatellites } from './satellites-file.ts'

const parse = (text: string) => parseSatellites(text, 'satellites')

describe('the file of satellites', () => {
  test('gives the address and preferred parents of each satellite', () => {
    const read = parse('# ours\nkey key\nsatellite 101 10.0.1.1:5420 2 1 # near\nsatellite 102 [::1]:5420\n')
    if ('wrong' in read) throw new Error(read.wrong.join())
    expect([...read.satellites.values()]).toEqual([
      { id: 101, address: '10.0.1.1', port: 5420, parents: [2, 1], line: 3 },
      { id: 102, address: '::1', port: 5420, parents: [], line: 4 },
    ])
    expect(checkAgainstRing(read, [1, 101], 'ring.conf')).toEqual([
      'satellites:3: satellite 101 is a node of ring.conf; satellites and ring nodes need distinct ids',
      'satellites:3: parent 2 is not a node of ring.conf',
    ])
  })

  test.each([
    ['nodes 3', 'satellites:2:1: expected key or satellite, found "nodes"'],
    ['key other', 'satellites:2:1: duplicate key line'],
    ['satellite 101', 'satellites:2:1: expected an id and an address, as in: satellite 101 10.0.1.1:5420 1 2'],
    ['satellite 0 1.1.1.1:1', 'satellites:2:11: an id must be an integer from 1 to 4294967295, not "0"'],
    ['satellite 1 1.1.1:1', 'satellites:2:13: "1.1.1:1" is not an address and port, as in 10.0.1.1:5420 or [::1]:5420'],
    ['satellite 1 1.1.1.1:1 2 2', 'satellites:2:25: duplicate parent 2'],
    ['satellite 1 1.1.1.1:1\nsatellite 1 1.1.1.2:1', 'satellites:3:11: satellite 1 is already defined on line 2'],
    ['satellite 1 1.1.1.1:1\nsatellite 2 1.1.1.1:1', 'satellites:3:13: satellite 1 already uses this address'],
    ['', 'satellites: missing a satellite line, as in: satellite 101 10.0.1.1:5420 1 2'],
  ])('refuses %j with place and cause', (line, why) => {
    expect(parse(`key key\n${line}`)).toEqual({ wrong: [why] })
  })
})
