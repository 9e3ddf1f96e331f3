<cib validate-with="pacemaker-4.0" epoch="1" num_updates="2" admin_epoch="0" have-quorum="true" dc-uuid="n1">
  <configuration>
    <crm_config>
      <cluster_property_set id="options-cluster_property_set"/>
    </crm_config>
    <nodes>
      <node id="n1" uname="n1"/>
      <node id="n2" uname="n2"/>
      <node id="n3" uname="n3">
        <instance_attributes id="n3-instance_attributes">
          <nvpair id="n3-maintenance" name="maintenance" value="true"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="power" class="stonith" type="fence_dummy"/>
      <clone id="a">
        <meta_attributes id="a-meta_attributes">
          <nvpair id="a-clone-max" name="clone-max" value="1"/>
        </meta_attributes>
        <primitive id="a1" class="ocf" provider="pacemaker" type="Dummy">
          <operations/>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_order id="ordered">
        <resource_set id="ordered-0">
          <resource_ref id="a"/>
        </resource_set>
      </rsc_order>
    </constraints>
  </configuration>
  <status>
    <node_state id="n1" uname="n1" in_ccm="false" crmd="online" join="member" expected="member" crm-debug-origin="crm_simulate">
      <lrm id="n1">
        <lrm_resources>
          <lrm_resource id="power" class="stonith" type="fence_dummy">
            <lrm_rsc_op id="power_last_0" operation_key="power_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.20.0" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="n1" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1799081370" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="a1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="a1_last_0" operation_key="a1_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.20.0" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="n1" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1799081370" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="a1_monitor_10000" operation_key="a1_monitor_10000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.0" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="n1" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1799081370" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
            <lrm_rsc_op id="a1_last_failure_0" operation_key="a1_monitor_10000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.0" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:1;4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="Simulated action result" on_node="n1" call-id="4" rc-code="1" op-status="0" interval="10000" last-rc-change="1799081370" exec-time="0" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="n2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="crm_simulate">
      <lrm id="n2">
        <lrm_resources>
          <lrm_resource id="power" class="stonith" type="fence_dummy">
            <lrm_rsc_op id="power_last_0" operation_key="power_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.0" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="n2" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1799081370" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="a1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="a1_last_0" operation_key="a1_stop_0" operation="stop" crm-debug-origin="crm_simulate" crm_feature_set="3.20.0" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="n2" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1799081370" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="a1_monitor_10000" operation_key="a1_monitor_10000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.0" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="n2" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1799081370" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="n3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="crm_simulate">
      <lrm id="n3">
        <lrm_resources>
          <lrm_resource id="power" class="stonith" type="fence_dummy">
            <lrm_rsc_op id="power_last_0" operation_key="power_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.0" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="n3" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1799081370" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="a1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="a1_last_0" operation_key="a1_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.20.0" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="n3" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1799081370" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="a1_monitor_10000" operation_key="a1_monitor_10000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.0" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="n3" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1799081370" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="site" granted="true"/>
    </tickets>
  </status>
</cib>
