<cib validate-with="pacemaker-4.0" epoch="1" num_updates="9" admin_epoch="0" have-quorum="true" dc-uuid="n1">
  <configuration>
    <crm_config>
      <cluster_property_set id="options-cluster_property_set">
        <nvpair id="options-stonith-enabled" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="n1" uname="n1"/>
      <node id="n3" uname="n3">
        <instance_attributes id="n3-instance_attributes">
          <nvpair id="n3-master-d3" name="master-d3" value="371"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <clone id="b">
        <meta_attributes id="b-meta_attributes">
          <nvpair id="b-clone-max" name="clone-max" value="1"/>
        </meta_attributes>
        <primitive id="b1" class="ocf" provider="pacemaker" type="Dummy">
          <operations/>
        </primitive>
      </clone>
      <clone id="d">
        <meta_attributes id="d-meta_attributes">
          <nvpair id="d-promotable" name="promotable" value="true"/>
          <nvpair id="d-interleave" name="interleave" value="true"/>
          <nvpair id="d-notify" name="notify" value="true"/>
        </meta_attributes>
        <group id="d0">
          <primitive id="d3" class="ocf" provider="pacemaker" type="Stateful">
            <operations/>
          </primitive>
        </group>
      </clone>
    </resources>
    <constraints>
      <rsc_order id="ordered">
        <resource_set id="ordered-1" sequential="false">
          <resource_ref id="b"/>
        </resource_set>
        <resource_set id="ordered-2" sequential="false" require-all="false">
          <resource_ref id="d"/>
        </resource_set>
      </rsc_order>
    </constraints>
  </configuration>
  <status>
    <node_state id="n1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="crm_simulate"/>
    <node_state id="n3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="crm_simulate"/>
    <tickets>
      <ticket_state id="site" granted="true"/>
    </tickets>
  </status>
</cib>
