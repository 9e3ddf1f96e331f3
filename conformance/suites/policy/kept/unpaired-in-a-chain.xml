<cib validate-with="pacemaker-4.0" epoch="1" num_updates="7" admin_epoch="0" have-quorum="true" dc-uuid="n1">
  <configuration>
    <crm_config>
      <cluster_property_set id="options-cluster_property_set">
        <nvpair id="options-stonith-enabled" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="n1" uname="n1">
        <instance_attributes id="n1-instance_attributes">
          <nvpair id="n1-master-c1" name="master-c1" value="79"/>
        </instance_attributes>
      </node>
      <node id="n2" uname="n2"/>
    </nodes>
    <resources>
      <clone id="a">
        <primitive id="a1" class="ocf" provider="pacemaker" type="Stateful">
          <operations/>
        </primitive>
      </clone>
      <clone id="b">
        <meta_attributes id="b-meta_attributes">
          <nvpair id="b-promotable" name="promotable" value="true"/>
          <nvpair id="b-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="b1" class="ocf" provider="pacemaker" type="Stateful">
          <operations/>
        </primitive>
      </clone>
      <clone id="c">
        <meta_attributes id="c-meta_attributes">
          <nvpair id="c-promotable" name="promotable" value="true"/>
          <nvpair id="c-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <group id="c0">
          <primitive id="c1" class="ocf" provider="pacemaker" type="Stateful">
            <operations/>
          </primitive>
        </group>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="a-on-n2" rsc="a" node="n2" score="-50"/>
      <rsc_order id="a-then-b" first="a" then="b" first-action="promote" then-action="promote"/>
      <rsc_order id="b-then-c" first="b" then="c" then-action="start"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="n1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="crm_simulate"/>
    <node_state id="n2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="crm_simulate"/>
    <tickets>
      <ticket_state id="site" granted="true"/>
    </tickets>
  </status>
</cib>
