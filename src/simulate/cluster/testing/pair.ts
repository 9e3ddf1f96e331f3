import { type CorosyncConf, readCorosyncConf } from '../../../formats/corosync-conf.ts'
import type { Setup } from '../setup.ts'

/** Two nodes with two resources. The options give its fencing a flaw, add nodes, or replace its options of quorum. */
export function pair({ fencing = true, hosts = 'a1 a2', wired = true, size = 2, quorum = '' } = {}): Setup {
  const nodes = Array.from({ length: size }, (_, i) => i + 1)
    .map(n => `node {\nname: a${n}\nnodeid: ${n}\nring0_addr: 10.0.0.${n}\n}\n`)
    .join('')
  const text = `totem {\nversion: 2\nseqno_unchanged_const: 3\n}\nnodelist {\n${nodes}}\nquorum {\n${quorum || `two_node: ${Number(size === 2)}`}\n}\n`
  const conf = readCorosyncConf(text, 'corosync.conf', 'Muster').conf as CorosyncConf
  const cib = `<cib><configuration>
    <crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="${fencing}"/></cluster_property_set></crm_config>
    <resources>
      <primitive id="power" class="stonith" type="fence_test"><instance_attributes id="p">
        <nvpair id="h" name="pcmk_host_list" value="${hosts}"/><nvpair id="i" name="ip" value="pdu"/>
      </instance_attributes></primitive>
      <primitive id="web" class="systemd" type="nginx"/>
      <primitive id="address" class="ocf" provider="test" type="Address"><operations><op id="m" name="monitor" interval="10"/></operations></primitive>
    </resources>
    <constraints><rsc_location id="l" rsc="web" node="a2" score="10"/></constraints>
  </configuration></cib>`
  const useless = { plugs: new Map([['a2', 'a2']]), supplies: [], lists: true }
  return { sites: [{ conf, cib, switches: new Map(wired ? [] : [['pdu', useless]]) }], summary: 'a pair' }
}
