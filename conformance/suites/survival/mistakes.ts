// Small CIBs with one doubtful setting each. crm_verify rejects some, and accepts their near misses.

const pairs = (set: string, id: string, values: string): string => {
  const all = values.split(' ').flatMap(one => (one === '' ? [] : [one.split('=')]))
  return `<${set} id="${id}">${all.map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`).join('')}</${set}>`
}
const ocf = 'class="ocf" provider="pacemaker" type="Stateful"'
const primitive = (id: string, inner = '', agent = ocf): string => `<primitive id="${id}" ${agent}>${inner}</primitive>`
const withMeta = (values: string): string => primitive('x', pairs('meta_attributes', 'x-meta', values))
const withOps = (...all: readonly string[]): string =>
  primitive('x', `<operations>${all.map((one, i) => `<op id="op${i}" ${one}/>`).join('')}</operations>`)
const clone = (values: string, member = primitive('x'), id = 'xs'): string =>
  `<clone id="${id}">${pairs('meta_attributes', `${id}-meta`, values)}${member}</clone>`
const ofClass = (name: string): string => primitive('x', '', `class="${name}" type="cron"`)
const bundle = (network: string, member = primitive('x'), more = ''): string =>
  `<bundle id="xs"><podman image="i" ${more}/>${network}${member}</bundle>`
const rule = (inner: string, attributes = 'score="5"'): string =>
  `<rsc_location id="c" rsc="x"><rule id="r" ${attributes}>${inner}</rule></rsc_location>`
const monitor = 'name="monitor" interval="10s"'
const unfenced = 'stonith-enabled=false'
const defined = '<expression id="e" attribute="a" operation="defined"/>'
const tags = '<tags><tag id="t"><obj_ref id="x"/></tag><tag id="u"><obj_ref id="y"/></tag></tags>'

function cib({ resources = primitive('x'), constraints = '', options = '', more = '' }): string {
  return `<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1"><configuration>
<crm_config>${pairs('cluster_property_set', 'options', options)}</crm_config>
<nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
<resources>${primitive('power', '', 'class="stonith" type="fence_xvm"')}${primitive('y')}${resources}</resources>
<constraints>${constraints}</constraints>${more}</configuration><status>
${['a', 'b'].map((name, i) => `<node_state id="${i + 1}" uname="${name}" in_ccm="true" crmd="online" join="member" expected="member"/>`).join('')}
</status></cib>`
}

const resources = [
  primitive('x'),
  ...['systemd', 'lsb', 'service'].map(name => clone('promotable=true', ofClass(name))),
  clone('promotable=true', `<group id="g">${primitive('z')}${ofClass('systemd')}</group>`),
  clone('', ofClass('systemd')),
  clone('globally-unique=true', ofClass('systemd')),
  ...[
    'clone-node-max=2',
    'clone-node-max=2 globally-unique=false',
    'clone-max=many',
    'promotable=true target-role=Unpromoted',
  ].map(one => clone(one)),
  ...[
    'target-role=Running',
    'target-role=Promoted',
    'target-role=Slave',
    'requires=power',
    'resource-stickiness=high',
    'migration-threshold=-1',
    'multiple-active=never',
    'is-managed=perhaps',
    'failure-timeout=soon',
    'remote-node=y',
  ].map(withMeta),
  withOps(monitor, 'name="monitor" interval="10000ms" role="Stopped"'),
  withOps(monitor, `${monitor} enabled="false"`),
  withOps('name="start" interval="0"', 'name="start" interval="0s"'),
  ...[
    'name="start" interval="10s"',
    'name="promote" interval="10s"',
    'name="notify" interval="10s"',
    'name="stop" interval="0" on-fail="stop"',
    'name="stop" interval="0" on-fail="standby"',
    'name="stop" interval="0" on-fail="restart"',
    'name="start" interval="0" on-fail="demote"',
    `${monitor} on-fail="demote"`,
    `${monitor} interval-origin="noon"`,
    `${monitor} timeout="long"`,
    'name="monitor" interval="often"',
    `${monitor} on-fail="reboot"`,
    `${monitor} timout="5"`,
  ].map(one => withOps(one)),
  clone('promotable=true', withOps(`${monitor} role="Promoted" on-fail="demote"`)),
  bundle(''),
  bundle('<network control-port="3121"/>'),
  bundle('<network control-port="3121"/>', ofClass('systemd'), 'promoted-max="1"'),
  primitive('x', '', 'template="y"'),
  primitive('x', '', 'class="ocf" type="Dummy"'),
  primitive('x', '<meta_attributes id-ref="y"/>'),
]

const constraints = [
  '<rsc_colocation id="c" rsc="x" with-rsc="y" score="5" influence="perhaps"/>',
  '<rsc_colocation id="c" rsc="x" with-rsc="y" score="high"/>',
  '<rsc_colocation id="c" rsc="t" with-rsc="u" score="5"/>',
  '<rsc_order id="c" first="t" then="u"/>',
  '<rsc_order id="c" first="x" then="y" kind="Serialize" symmetrical="true"/>',
  '<rsc_location id="c" rsc-pattern="x(" node="a" score="5"/>',
  '<rsc_location id="c" rsc="x" node="z" score="5"/>',
  '<rsc_location id="c" rsc="x" node="a" score="5" role="Stopped"/>',
  rule(defined, 'score="5" role="Leader"'),
  rule('<date_expression id="e" operation="gt" start="tomorrow"/>'),
  rule('<expression id="e" attribute="a" operation="eq"/>'),
]

const options = [
  'no-quorum-policy=wait',
  'maintenance-mode=perhaps',
  'stonith-action=halt',
  'stonith-timeout=long',
  'placement-strategy=even',
  'node-health-strategy=red',
  'batch-limit=many',
  'stop-all-resources=perhaps',
  'cluster-recheck-interval=often',
  `${unfenced} no-quorum-policy=suicide`,
  'no-quorum-policy=suicide',
]

type Named = readonly [name: string, cib: string]

const settings: readonly Named[] = [
  ...resources.map(one => ({ resources: one })),
  ...constraints.map(one => ({ constraints: one, more: tags })),
  ...[primitive('x'), `<group id="x">${primitive('z')}</group>`].map(member => ({
    resources: clone('', member),
    constraints: '<rsc_location id="c" rsc="x" node="a" score="5"/>',
  })),
  ...options.map(one => ({ options: one })),
  ...['', unfenced].flatMap(one => [
    { options: one, resources: withOps(`${monitor} on-fail="fence"`) },
    { options: one, resources: withMeta('requires=fencing') },
    { options: one, constraints: '<rsc_ticket id="c" rsc="x" ticket="t" loss-policy="fence"/>' },
  ]),
  { more: '<fencing-topology><fencing-level id="l" index="12" target="a" devices="power"/></fencing-topology>' },
  {
    resources:
      clone('interleave=true') + clone('interleave=true globally-unique=true clone-node-max=2', primitive('z'), 'zs'),
    constraints: '<rsc_colocation id="c" rsc="xs" with-rsc="zs" score="INFINITY"/>',
  },
].map(parts => [Object.values(parts).join(' '), cib(parts)])

export const mistakes: readonly Named[] = [
  ...settings,
  ['no epoch', cib({}).replace(' epoch="1"', '')],
  ['no constraints', cib({}).replace('<constraints></constraints>', '')],
  [
    'a role that is newer than the schema',
    cib({ resources: clone('promotable=true', withOps(`${monitor} role="Promoted"`)) }).replace('3.9', '3.2'),
  ],
]
