const pair = (id: string, name: string, value: string): string => `<nvpair id="${id}" name="${name}" value="${value}"/>`

/** A valid CIB with every element of the schema. */
export const everyElement = `<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9">
<configuration>
<crm_config><cluster_property_set id="options">${pair('fencing', 'stonith-enabled', 'true')}</cluster_property_set></crm_config>
<nodes><node id="1" uname="alpha" type="member"><utilization id="room">${pair('cpu', 'cpu', '4')}</utilization></node></nodes>
<resources>
  <template id="base" class="ocf" provider="heartbeat" type="Dummy"/>
  <primitive id="power" class="stonith" type="fence_ipmilan"/>
  <primitive id="web" template="base">
    <instance_attributes id="web-p" score="5">${pair('port', 'port', '80')}<nvpair id-ref="cpu"/></instance_attributes>
    <operations><op id="watch" name="monitor" interval="10s" on-fail="restart" role="Started" enabled="true"/></operations>
  </primitive>
  <clone id="copies"><group id="pair"><primitive id="mail" class="systemd" type="postfix"/></group></clone>
  <master id="old"><meta_attributes id-ref="defaults"/><primitive id="db" template="base"/></master>
  <bundle id="box">
    <podman image="web" replicas="2" promoted-max="1"/>
    <network control-port="3121" add-host="false"><port-mapping id="http" port="80" internal-port="8080"/></network>
    <storage><storage-mapping id="pages" source-dir="/srv" target-dir="/var/www"/></storage>
  </bundle>
  <bundle id="crate"><docker image="db"/><network><port-mapping id="many" range="80-90"/></network></bundle>
  <bundle id="rocket"><rkt image="db" masters="1"/></bundle>
</resources>
<constraints>
  <rsc_location id="prefer" rsc="web" node="alpha" score="INFINITY"/>
  <rsc_location id="hours" rsc-pattern="^m" resource-discovery="never">
    <rule id="when" score="-INFINITY" boolean-op="or">
      <expression id="named" attribute="#uname" operation="eq" value="alpha" type="string"/>
      <date_expression id="night" operation="date_spec"><date_spec id="late" hours="0-5"/></date_expression>
      <date_expression id="move" operation="in_range" start="2030-01-01"><duration id="long" weeks="2"/></date_expression>
      <rule id="inner"><date_expression id="after" operation="gt" start="2031-01-01"/></rule>
    </rule>
    <lifetime><rule id-ref="inner"/></lifetime>
  </rsc_location>
  <rsc_colocation id="together" rsc="web" with-rsc="old" with-rsc-role="Promoted" score="100"/>
  <rsc_order id="sequence" kind="Mandatory">
    <resource_set id="steps" sequential="true" action="start"><resource_ref id="old"/><resource_ref id="web"/></resource_set>
  </rsc_order>
  <rsc_ticket id="site" rsc="web" ticket="shop" loss-policy="stop"/>
</constraints>
<rsc_defaults><meta_attributes id="defaults"><rule id="of-ocf"><rsc_expression id="ocf" class="ocf"/></rule></meta_attributes></rsc_defaults>
<op_defaults><meta_attributes id="ops"><rule id="of-stop"><op_expression id="stop" name="stop"/></rule></meta_attributes></op_defaults>
<fencing-topology><fencing-level id="first" target="alpha" index="1" devices="power"/></fencing-topology>
<acls>
  <acl_role id="reader">
    <acl_permission id="all" kind="read" xpath="/cib"/><acl_permission id="not-web" kind="deny" reference="web"/>
    <acl_permission id="roles" kind="write" object-type="nvpair" attribute="value"/>
  </acl_role>
  <acl_target id="nobody"><role id="reader"/></acl_target>
  <acl_group id="staff" name="staff@example"><role id="reader"/></acl_group>
</acls>
<tags><tag id="front"><obj_ref id="web"/></tag></tags>
<alerts>
  <alert id="page" path="/usr/local/bin/page">
    <select>
      <select_nodes/><select_fencing/><select_resources/>
      <select_attributes><attribute id="standby" name="standby"/></select_attributes>
    </select>
    <recipient id="duty" value="duty@example.org"><meta_attributes id="quick">${pair('limit', 'timeout', '5s')}</meta_attributes></recipient>
  </alert>
</alerts>
</configuration>
<status><node_state id="1"><anything/></node_state></status>
</cib>`
