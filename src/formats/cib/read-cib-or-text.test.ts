import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { factsOf } from '../../../conformance/suites/cib-texts/facts.ts'
import { actionsOf, decide } from '../../policy/decide.ts'
import { readCibOrText } from './read-cib-or-text.ts'
import { looksLikeCibOrText } from './recognise.ts'
import { type Element, within } from './xml.ts'

const xml = `[root@a ~]# cibadmin -Q
<cib><configuration>
<crm_config><cluster_property_set><nvpair name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
<resources><group id="shop">
<primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2">
<instance_attributes><nvpair name="label" value="x y"/></instance_attributes>
<operations><op name="monitor" interval="10s"/><op name="stop" timeout="5s"/></operations></primitive></group>
<master id="dbs"><primitive id="db" class="systemd" type="db"><operations><op name="monitor" interval="9s"/></operations></primitive></master>
</resources><constraints>
<rsc_location rsc="shop" node="b" score="-50"/>
<rsc_location rsc="dbs"><rule score="-INFINITY" boolean-op="or">
<expression attribute="p" operation="not_defined"/><expression attribute="p" operation="lt" value="1"/></rule></rsc_location>
<rsc_colocation rsc="shop" with-rsc="dbs" with-rsc-role="Promoted" score="INFINITY"/>
<rsc_order first="dbs" first-action="promote" then="shop" then-action="start" symmetrical="false"/>
<rsc_order kind="Serialize"><resource_set sequential="false"><resource_ref id="shop"/><resource_ref id="dbs"/></resource_set></rsc_order>
</constraints><rsc_defaults><meta_attributes><nvpair name="resource-stickiness" value="7"/></meta_attributes></rsc_defaults>
<fencing-topology><fencing-level target="a" index="1" devices="f,g"/></fencing-topology>
</configuration></cib>
[root@a ~]#`

const crm = `a:~ # crm configure show
node $id="1" a
node 2: b
primitive db systemd:db op monitor interval=9s
primitive ip IPaddr2 \\
\tparams label="x y" \\
\top monitor interval="10s" op stop timeout=5s interval=0
group shop ip
ms dbs db # one primary
location l shop -50: b
location m dbs rule -inf: not_defined p or p lt 1
colocation c inf: shop dbs:Master
order o Mandatory: dbs:promote shop:start symmetrical=false
order s Serialize: ( shop dbs )
fencing_topology a: f,g
property cib-bootstrap-options: stonith-enabled=false
rsc_defaults resource-stickiness=7`

const commands = `# pcs cluster setup --name shop a b --start
[root@a ~]# pcs -f x.xml resource create ip IPaddr2 label=“x y” op monitor interval=10s stop timeout=5s --group shop
$ sudo pcs resource create db systemd:db op monitor interval=9s && pcs resource master dbs db
# pcs resource create gone Dummy op monitor clone
# pcs constraint order gone-clone then shop
# pcs resource delete gone
# pcs constraint location shop avoids b=50
# pcs resource ban shop a
# pcs resource clear shop
# pcs constraint location dbs rule score=-INFINITY "not_defined p or p lt 1"
# pcs constraint colocation add shop with master dbs
# pcs constraint order promote dbs then shop symmetrical=false
# pcs constraint order set shop dbs sequential=false setoptions kind=Serialize
# pcs stonith level add 1 a f g
# pcs property set stonith-enabled=false
# pcs resource defaults resource-stickiness=7`

const pcs9 = `Cluster Name: shop
Corosync Nodes:
 a b
Pacemaker Nodes:
 a b
Resources:
 Group: shop
  Resource: ip (class=ocf provider=heartbeat type=IPaddr2)
   Attributes: label="x y"
   Operations: monitor interval=10s (ip-monitor-interval-10s)
               stop interval=0s timeout=5s (ip-stop-interval-0s-with-a-long-name)
 Master: dbs
  Resource: db (class=systemd type=db)
   Operations: monitor interval=9s (db-monitor)
Stonith Devices:
Fencing Levels:
 Node: a
  Level 1 - f,g
Location Constraints:
  Resource: shop
    Disabled on: b (score:-50) (id:l)
  Resource: dbs
    Constraint: m
      Rule: score=-INFINITY boolean-op=or  (id:r)
        Expression: not_defined p  (id:e)
        Expression: p lt 1  (id:f)
Ordering Constraints:
  promote dbs then start shop (kind:Mandatory) (non-symmetrical) (id:order-dbs-shop)
  Resource Sets:
    set shop dbs sequential=false (id:t) setoptions kind=Serialize (id:s)
Colocation Constraints:
  shop with dbs (score:INFINITY) (rsc-role:Started) (with-rsc-role:Master)
Resources Defaults:
 resource-stickiness: 7
Operations Defaults:
 No defaults set
Cluster Properties:
 stonith-enabled: false`

const pcs10 = pcs9
  .replace(' Master: dbs', ' Clone: dbs\n  Meta Attrs: promotable=true')
  .replace('Node: a', 'Target: a')
  .replace('Disabled on:', 'Disabled on:\n      Node:')
  .replace('resource-stickiness: 7', ' Meta Attrs: defaults\n    resource-stickiness=7')

const pcs12 = `Pacemaker Nodes:
 a b
Resources:
  Group: shop
    Resource: ip (class=ocf provider=heartbeat type=IPaddr2)
      Attributes: ip-instance_attributes
        label="x y"
      Operations:
        monitor: ip-monitor
          interval=10s
        stop: ip-stop
          interval=0s timeout=5s
  Clone: dbs
    Meta Attributes: dbs-meta_attributes
      promotable=true
    Resource: db (class=systemd type=db)
      Operations:
        monitor: db-monitor
          interval=9s
Fencing Levels:
  Target (node): a
    Level 1: f g
Location Constraints:
  resource 'shop' avoids node 'b' with score 50 (id: l)
  resource 'dbs' (id: m)
    Rules:
      Rule: boolean-op=or score=-INFINITY (id: r)
        Expression: not_defined p (id: e)
        Expression: p lt 1 (id: f)
Colocation Constraints:
  Started resource 'shop' with Promoted resource 'dbs' (id: c)
    score=INFINITY
Order Constraints:
  promote resource 'dbs' then start resource 'shop'
    symmetrical=0
Order Set Constraints:
  Set Constraint: s
    kind=Serialize
    Resource Set: t
      Resources: 'shop', 'dbs'
      sequential=0
Resources Defaults:
  Meta Attrs: defaults
    resource-stickiness=7
Cluster Properties: cib-bootstrap-options
  stonith-enabled=false`

const status = `Current DC: a (version 2.1.5) - partition with quorum
Online: [ a b ]
Full list of resources:
 Resource Group: shop
     ip\t(ocf::heartbeat:IPaddr2):\tStarted a
 Master/Slave Set: dbs [db]
     Masters: [ a ]
     Slaves: [ b ]
Node Attributes:
* Node a:
    + p      : 1
* Node b:
    + p      : 1`

const texts = { crm, commands, pcs9, pcs10, pcs12 }
const rootOf = (text: string) => readCibOrText(text, 'post').root as Element
const messagesOf = (text: string, code: string) =>
  readCibOrText(text, 'post')
    .diagnostics.filter(one => one.code === code)
    .map(({ span, message }) => `${span.line}:${span.column} ${message}`)
const planned = (text: string) =>
  actionsOf(decide(rootOf(text), 1_700_000_000))
    .map(one => one.key)
    .filter(key => /^(?:ip|db)(?::\d)?_(?:start|stop|promote|demote|clear)_/.test(key))
    .sort()

describe.each(Object.entries(texts))('%s', (_, text) => {
  test.each([
    ['as printed', text],
    [
      'wrapped and quoted in a mail',
      text
        .replace(/^(?=.{73})(.{1,72}) /gm, '$1\n')
        .replace(/^/gm, '> ')
        .replaceAll('\n', '\r\n'),
    ],
    ['without indents', text.replace(/^\s+/gm, '')],
  ])('the text %s has the same content as the XML', (_, posted) => {
    expect(messagesOf(posted, 'CB008')).toEqual([])
    expect(factsOf(rootOf(posted))).toEqual(factsOf(rootOf(xml)))
    expect(looksLikeCibOrText(posted)).toBe(true)
  })
})

test('a value has its line and column', () => {
  const label = within(rootOf(crm), 'configuration', 'resources', 'group', 'primitive', 'instance_attributes', 'nvpair')
  expect(label).toMatchObject({ line: 6, column: 9 })
})

test('a status gives the running and the failed resources', () => {
  const text = `${crm.replace('-50', '0')}\n${status}`
  expect(messagesOf(text, 'CB008')).toEqual([])
  expect([planned(text), planned(status)]).toEqual([[], []])
  expect(planned(text.replace('Started a', 'FAILED a'))).toEqual(['ip_start_0', 'ip_stop_0'])
  expect(planned(text.replace('with quorum', 'WITHOUT quorum'))).toContain('ip_stop_0')
  const stopped = status.replace('Started a', 'Stopped')
  expect(planned(stopped)).toEqual(['ip_start_0'])
  expect(
    planned(`${stopped}\n* ip_start_0 on a 'error' (1): call=4\n  * ip start on b returned 'error' at noon`),
  ).toEqual([])
})

test('ignored lines and assumptions are reported', () => {
  const text =
    'Dear all\nprimitive website apache\norder o soon: x y\ncolocation c inf: websit db:Master\npcs resource relocate run'
  expect(messagesOf(text, 'CB008').map(one => one.split(' ')[0])).toEqual(['1:1', '3:9', '5:1'])
  expect(messagesOf(text, 'CB009').join()).toMatch(
    /is website meant.*node1, node2.*working device.*promotion scores.*no status/,
  )
  expect(messagesOf('Dear all', 'CB004')).toHaveLength(1)
})

test('a resource cannot contain itself', () => {
  expect(messagesOf('group g h\ngroup h g\nclone c c', 'CB008')).toHaveLength(2)
})

test('any mixture of lines and words is read or refused, with positions inside the text', async () => {
  const all = [...Object.values(texts), status, 'constructor __proto__'].join('\n')
  const line = fc.tuple(fc.constantFrom(...all.split('\n')), fc.nat(15), fc.constantFrom(...all.split(/\s+/)))
  const changed = line.map(([text, at, word]) =>
    text
      .split(' ')
      .map((own, i) => (i === at ? word : own))
      .join(' '),
  )
  await fc.assert(
    fc.property(fc.array(changed, { minLength: 8, maxLength: 30 }), lines => {
      const text = lines.join('\n')
      const { root, diagnostics } = readCibOrText(text, 'post')
      expect(root === undefined).toBe(diagnostics.some(one => one.severity === 'error'))
      expect(diagnostics.filter(({ span }) => span.line > lines.length || span.start > text.length)).toEqual([])
      if (root) decide(root, 0)
    }),
  )
})

describe('pcs commands reach as far as real pcs lets them', () => {
  const base = ['create one Dummy meta target-role=Stopped is-managed=false', 'create two Dummy']
  const factsAfter = (...lines) => {
    const text = [...base, ...lines].map(line => `pcs ${line.startsWith('constraint') ? '' : 'resource '}${line}\n`)
    return [...factsOf(readCibOrText(text.join(''), 'commands').root)].join('\n')
  }

  test.each([
    [['clone one', 'enable one-clone'], /one meta_attributes nvpair\(name=is-managed/, /target-role/],
    [['group add g one', 'manage g'], /target-role/, /is-managed/],
    [['group add g two', 'unmanage g'], /two meta_attributes nvpair\(name=is-managed/, /^g meta_attributes/m],
    [['constraint order one then two', 'clone two'], /then=two-clone/, /then=two\)/],
    [['group add g one', 'clone g', 'ungroup g'], /g-clone has one/, /group/],
    [['constraint order set one set two', 'constraint order delete two'], /ref\(id=one/, /ref\(id=two/],
  ])('%j', (lines, present, absent) => {
    expect(factsAfter(...lines)).toMatch(present)
    expect(factsAfter(...lines)).not.toMatch(absent)
  })
})
