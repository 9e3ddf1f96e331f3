import { expect, test } from 'vitest'
import { readCibOrText } from '../../formats/cib/read-cib-or-text.ts'
import { readCorosyncConf } from '../../formats/corosync-conf.ts'
import { documentOf } from '../../policy/document.ts'
import { Subject } from '../cib/subject.ts'
import { checkCluster } from './check.ts'

const ring = 'totem {\nversion: 2\n}\nnodelist {\nnode {\nname: a\nnodeid: 1\nring0_addr: 192.0.2.1\n}\n}\n'
const listing = 'satellites {\nsatellite {\nnodeid: 101\nname: c1\naddr: 192.0.2.101\n}\n}\n'

function found(attributes: string, section: string): string[] {
  const nodes = `<nodes><node id="1" uname="a"/><node ${attributes} type="remote"/></nodes>`
  const xml = `<cib><configuration><crm_config/>${nodes}<resources/><constraints/></configuration></cib>`
  const { root } = readCibOrText(xml, 'cib')
  const cib = root && { file: 'cib', subject: new Subject(documentOf(root, 0)), listsNodes: true }
  const { findings } = checkCluster([], { cib, conf: readCorosyncConf(ring + section, 'conf').conf, sbd: [] }, [])
  return findings.filter(one => one.property === 'sameCluster').map(one => `${one.severity} ${one.meaning}`)
}

test.each<[string, string, RegExp[]]>([
  ['id="101" uname="c1"', listing, []],
  ['id="109" uname="c1"', listing, [/^error The satellite c1 has the id 109 in cib/]],
  ['id="101" uname="c2"', listing, [/^warning Satellite 101 is c1 in conf, and c2 in cib/]],
  ['id="109" uname="c1"', '', []],
])('a satellite of the CIB is compared with the list: %#', (attributes, section, expected) =>
  expect(found(attributes, section)).toEqual(expected.map(one => expect.stringMatching(one))),
)
