import type { Wording } from '../fact.ts'
import { line } from './pacemaker-line.ts'

/** The changes of the CIB that every node logs at the level info. They have a node's id instead of its name. */
export const cibChanges: readonly Wording[] = [
  line(
    'attribute',
    /\+\+ .*<nvpair id="(?<node>(?:nodes|num)-\d+)(?:-instance_attributes)?-\w+" name="(?<name>standby|maintenance)" value="(?<value>\w+)"/,
  ),
  line(
    'attribute',
    /\+ .*nvpair\[@id='(?<node>(?:nodes|num)-\d+)(?:-instance_attributes)?-(?<name>standby|maintenance)'\]: +@value=(?<value>\w+)/,
  ),
  line(
    'attribute',
    /-- \S+nvpair\[@id='(?<node>(?:nodes|num)-\d+)(?:-instance_attributes)?-(?<name>standby|maintenance)'\]$/,
    {
      value: 'removed',
    },
  ),
  line('attribute', /\+\+ .*<nvpair id="cib-bootstrap-\S+ name="(?<name>maintenance-mode)" value="(?<value>\w+)"/, {
    node: 'the cluster',
  }),
  line('attribute', /\+ .*nvpair\[@id='cib-bootstrap-options-(?<name>maintenance-mode)'\]: +@value=(?<value>\w+)/, {
    node: 'the cluster',
  }),
  line('attribute', /-- \S+nvpair\[@id='cib-bootstrap-options-(?<name>maintenance-mode)'\]$/, {
    node: 'the cluster',
    value: 'removed',
  }),
  line(
    'attribute',
    /\+\+ .*<nvpair id="<resource>-meta_attributes-(?<name>target-role)" name="\S+ value="(?<value>\w+)"/,
  ),
  line(
    'attribute',
    /\+\+ \S+\[@id='<resource>'\]\/meta_attributes\S+ +<nvpair \S+ name="(?<name>target-role)" value="(?<value>\w+)"/,
  ),
  line('attribute', /\+ +\S+\[@id='<resource>'\]\/meta_attributes\S+-(?<name>target-role)'\]: .*@value=(?<value>\w+)/),
  line('attribute', /\+ .*\[@id='<resource>-meta_attributes-(?<name>target-role)'\]: .*@value=(?<value>\w+)/),
  line('attribute', /-- \S+\[@id='<resource>'\]\/meta_attributes\S+-(?<name>target-role)'\]$/, { value: 'removed' }),
  line('attribute', /-- \S+\[@id='<resource>-meta_attributes(?:-target-role)?'\]$/, {
    name: 'target-role',
    value: 'removed',
  }),
  line('attribute', /\+\+ \/cib\/configuration\/constraints: +<rsc_location id="(?<name>cli-(?:ban|prefer)-[^"]+)"/, {
    node: 'the cluster',
    value: 'on',
  }),
  line('attribute', /-- \/cib\/configuration\/constraints\/rsc_location\[@id='(?<name>cli-(?:ban|prefer)-[^']+)'\]$/, {
    node: 'the cluster',
    value: 'removed',
  }),
  // The value is left out, since it may be a secret.
  line('configured', /\+ +\/cib\/configuration\S+primitive\[@id='<resource>'\]\/instance_attributes\S+: +@value=/),
  // On other nodes, only the CIB's record of a failure has its reason.
  line(
    'operation-timeout',
    /\+\+ \S+ +<lrm_rsc_op id="\S+_last_failure_0" operation_key="<operation>".* exit-reason="Resource agent did not complete within (?<span>\w+)" on_node="<node>"/,
  ),
  line(
    'agent-error',
    /\+\+ \S+ +<lrm_rsc_op id="\S+_last_failure_0" operation_key="<operation>".* exit-reason="(?<reason>[^" ]+ [^"]+)" on_node="<node>"(?!.* op-status="[1-9])/,
  ),
  line(
    'agent-error',
    /\+ +\/cib\/status\/(?<node>node_state\[@id='\d+'\])\S+_last_failure_0'\]: +@operation_key=<operation>,.* @exit-reason=(?!Resource agent did not)(?<reason>[^ ,]+ .+?), @(?!.*op-status=[1-9])/,
  ),
]
