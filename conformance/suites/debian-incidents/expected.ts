/** What the first five lines must say about an incident. */
export interface Expected {
  /** What was done to the cluster. */
  readonly fault: string
  readonly has: RegExp
  readonly never?: RegExp
}

/** Each name is that of a folder with the files that an operator might send. */
export const expected: Readonly<Record<string, Expected>> = {
  'apache-configuration': {
    fault: 'A virtual host needs a module that is not loaded.',
    has: /start of WebSite on web01 failed.*Invalid command 'SSLEngine'.*Over: No/,
  },
  'primary-power-loss': {
    fault: 'The primary of PostgreSQL loses power.',
    has: /pg-a was fenced.*lost contact with pg-a.*Over: Yes.*pgsqld was promoted on pg-b/,
    never: /st-pg/,
  },
  'fence-password': {
    fault: 'A node loses power, and the fence device has a wrong password.',
    has: /failed to fence lb1.*Authentication failed.*not recovered until it is fenced/,
  },
  'planned-reboot': {
    fault: 'There is no fault: a node is put into standby and rebooted.',
    has: /^What: No fault.*srv-app2 is in standby.*Over: Yes/,
    never: /printed/,
  },
  'two-failed-starts': {
    fault: 'The port of nginx is taken on one node, and its log folder is missing on the next.',
    has: /Address already in use.*on portal3 .*No such file.*Over: No/,
    never: /apachectl/,
  },
  'switch-mtu': {
    fault: 'A switch port drops large frames.',
    has: /erp-n3 was fenced.*points to the network.*retransmit list/,
  },
  'leftover-ban': {
    fault: 'A move has left a ban, and the other node is put into standby.',
    has: /stop p_ip.*cli-ban-g_front-on-mx-b.*standby of mx-a.*Over: No/,
  },
  'busy-unmount': {
    fault: 'A backup keeps a file system busy during its stop.',
    has: /nas01 was fenced.*stop of share_fs.*target is busy/,
    never: /asked for it/,
  },
  'second-link': {
    fault: 'The second link of one node fails twice.',
    has: /Link 1 from kv\d to kv2 went down.*No loss of a node.*Over: No recognised line/,
  },
  maintenance: {
    fault: 'There is no fault: maintenance is switched on and off, and the resources are probed again.',
    has: /^What: No fault.*Over: Yes.*No other incident/,
  },
  'other-authkey': {
    fault: 'One node is restarted with a new authkey.',
    has: /bill03 started, and had no quorum.*Why: .*another authkey.*Over: No/,
  },
  'crashing-unit': {
    fault: 'A service crashes until it reaches its migration threshold.',
    has: /threshold on ord-app1.*SEGV.*Over: Yes.*started on ord-app2/,
  },
  'full-disk': {
    fault: 'The shared file system of PostgreSQL is full.',
    has: /start of pg_db on db1 timed out.*No space left.*Over: No/,
    never: /PG_VERSION|The output has/,
  },
  'fence-race': {
    fault: 'The network between two nodes fails, and each fences the other.',
    has: /possibly both were fenced.*points to the network.*started on alpha.*pcmk_delay_base/,
    never: /started on beta/,
  },
  'enabled-unit': {
    fault: 'systemd starts a resource at the boot of the passive node.',
    has: /jobrunner may be active on 2 nodes.*at boot.*Over: Yes/,
  },
  'new-address': { fault: 'There is no fault: a resource is added.', has: /nothing wrong/ },
  'qnetd-down': {
    fault: 'The host of qnetd loses power, and then one of two nodes is stopped.',
    has: /br-node1 lost quorum.*could not reach qnetd.*br-node2 was asked to shut down/,
    never: /as a member/,
  },
  'missing-interface': {
    fault: 'An address is given an interface that does not exist.',
    has: /start of lan_vip on gw2 failed.*said "\[findif\] failed".*Over: No/,
    never: /\/cib\//,
  },
  'planned-switchover': {
    fault: 'There is no fault: the promoted node of Redis is put into standby.',
    has: /^What: No fault.*"pcs node standby redis-b".*promoted on redis-a/,
    never: /no-such-master/,
  },
  'killed-scheduler': {
    fault: 'The scheduler is killed.',
    has: /pacemaker-schedulerd on vm-101 terminated with signal 9.*Over: Yes/,
  },
  'killed-in-maintenance': {
    fault: 'nginx is killed while the cluster is in maintenance.',
    has: /shop_nginx on shop-fe2.*9\/KILL.*Over: No.*management is disabled/,
  },
  'remote-power-loss': {
    fault: 'A remote node loses power.',
    has: /worker7 was fenced.*monitor of worker7 on ctl1 timed out.*render-api was started on ctl1/,
  },
  'silent-gateway': {
    fault: 'The only target of the ping agent stops answering.',
    has: /pingd of rtr-b was set to 0.*stop vip.*Over: No/,
  },
  'lone-boot': {
    fault: 'Of two nodes, only one boots after a power loss.',
    has: /hv-east started, and had no quorum.*wait_for_all.*Over: No/,
  },
  'unmapped-node': {
    fault: 'A node that pcmk_host_map lacks is cut off.',
    has: /no fence device could fence lab-s3.*points to the network.*pcmk_host_map/,
  },
  'slow-start': {
    fault: 'A service needs longer to start than its timeout allows.',
    has: /start of tracker on tracker02 timed out after 15 s.*Over: No/,
    never: /The output has/,
  },
  'banned-promotion': {
    fault: 'The promoted role is banned on one node, and the other is put into standby.',
    has: /sql01 is in standby.*No instance of pgsqld-clone is promoted.*cli-ban-pgsqld-clone-on-sql02/,
    never: /Over: Yes/,
  },
  'paused-corosync': {
    fault: 'corosync is paused for 12 s, and its node reboots before the fencing is reported.',
    has: /api-1 was fenced.*Pacemaker shut down on api-1.*not scheduled for 12 s/,
  },
  'killed-corosync': {
    fault: 'corosync is killed.',
    has: /tkt02 was fenced.*corosync on tkt02 was ended by signal KILL.*Over: Yes/,
  },
  'planned-move': {
    fault: 'There is no fault: a group is moved, and the constraint is cleared.',
    has: /^What: No fault.*cli-prefer-g_cms.*Over: Yes/,
  },
  'old-configuration': {
    fault: 'A node is started with an older corosync.conf.',
    has: /config_version 7, and the others have 8.*Over: No/,
  },
  firewall: {
    fault: 'A firewall that is enabled at boot drops the packets of corosync.',
    has: /pay-app2 was fenced.*firewalls/,
    never: /was back/,
  },
  'full-cib-disk': { fault: 'The file system of the CIB is full.', has: /No space left on device.*df -h/ },
  colocation: {
    fault: 'A colocation leaves a resource no node.',
    has: /not shown as disabled: reportd.*rep-01 is in standby/,
  },
  'stopped-by-hand': {
    fault: 'A managed unit is stopped with systemctl, and others are ordered after it.',
    has: /restart storefront and store-ip.*"systemctl stop redis-server".*Over: Yes/,
  },
  'expired-failure': {
    fault: 'An address is removed by hand, and its failure expires.',
    has: /monitor of sip_ip on sbc1 failed.*started on sbc2.*from sbc2 to sbc1/,
  },
  'planned-stop': {
    fault: 'There is no fault: the cluster is stopped and started on the DC.',
    has: /nothing wrong.*mq-1 was asked to shut down/,
  },
  'blocked-stop': {
    fault: 'A stop times out, and fencing is disabled.',
    has: /stop of ocrd on ocr1 timed out.*blocks the resource.*Over: No/,
  },
  'missing-agent': {
    fault: 'An agent is installed on only one node.',
    has: /Not installed.*resource agent itself is missing.*Over: No/,
  },
  'on-fail-fence': {
    fault: 'A unit whose monitor has on-fail=fence is stopped by hand.',
    has: /hr-web2 was fenced.*on-fail=fence.*monitor of hr_nginx/,
  },
  'mariadb-option': {
    fault: 'An option of MariaDB is misspelt.',
    has: /unknown variable 'max_conections=500'.*Over: No/,
    never: /nonexistent/,
  },
  'repaired-bind': {
    fault: 'The configuration of BIND has a mistake, which is then repaired.',
    has: /named.conf.local:7: missing ';'.*Over: Yes/,
    never: /built with/,
  },
  'killed-primary': {
    fault: 'The primary of PostgreSQL is killed.',
    has: /pgsqld on core-db1 failed.*probably crashed.*Over: Yes/,
    never: /accepting connections/,
  },
  'split-without-fencing': {
    fault: 'The network between two nodes fails for 20 s, and fencing is disabled.',
    has: /still running on prn-a.*Why: .*were partitioned.*Over: Yes.*active on 2 nodes/,
  },
  failback: {
    fault: 'A preferred node is rebooted in order, and its group returns.',
    has: /^What: No fault.*git01 had joined.*resource-stickiness/,
  },
  'node-health': {
    fault: 'A disk that SysInfo watches is nearly full.',
    has: /#health_disk of enc2 was set to red.*move enc-ip/,
  },
  'no-capacity': {
    fault: 'A node loses power, and the others lack the capacity for its resource.',
    has: /calc-b was fenced.*Over: No.*no room for it/,
    never: /CPU load/,
  },
  'two-faults': {
    fault: 'A link fails, and HAProxy is restarted without its certificate.',
    has: /ing_haproxy.*www-2027.pem.*Over: Yes.*Link 0/,
  },
  refresh: { fault: 'There is no fault: all resources are probed again.', has: /nothing wrong/ },
  'manual-fencing': {
    fault: 'An operator fences a healthy node.',
    has: /idp3 was fenced.*stonith_admin asked for it/,
    never: /lost contact/,
  },
  'planned-restart': {
    fault: 'There is no fault: the group is disabled, and the whole cluster is stopped and started.',
    has: /^What: No fault.*was disabled.*Over: Yes.*inv-db-a and inv-db-b were asked to shut down/,
  },
  'frozen-apache': {
    fault: 'Apache is paused for 17 s.',
    has: /monitor of bi-web on bi-sql1 timed out.*restart etl.*Over: Yes/,
  },
  'no-fence-device': { fault: 'A new cluster has no fence device.', has: /no fence device was configured.*Over: No/ },
  'no-two-node': {
    fault: 'One of two nodes loses power, and two_node is not set.',
    has: /deb-fs1 lost quorum.*lost contact with deb-fs2.*Over: No/,
  },
  'refusing-fence-device': {
    fault: 'The fence device stops listening.',
    has: /pdu-rack4.*Connection refused.*Over: No/,
  },
  'disabled-member': {
    fault: 'The second member of a group is disabled.',
    has: /stop backend and frontend.*target-role of mailer was set to Stopped.*Over: No/,
  },
  'confirmed-fencing': {
    fault: 'The outlets of the fence device do not switch, and an operator confirms the fencing.',
    has: /operator confirmed.*failed to fence.*Over: Yes/,
  },
  'second-level': {
    fault: 'The device of the first fencing level is out of reach.',
    has: /epr-n3 was fenced.*st-primary failed.*Over: Yes/,
  },
  'loopback-names': {
    fault: 'The name of each node resolves to 127.0.1.1.',
    has: /no quorum.*Why: corosync is bound to the loopback/,
  },
  'status-page': {
    fault: 'The status page of Apache is disabled.',
    has: /Failed to access httpd status page.*Over: Yes/,
  },
  'new-token': { fault: 'There is no fault: the token timeout is changed.', has: /nothing wrong/ },
  'wiped-disk': { fault: 'The superblock of the shared disk is wiped.', has: /fs_assets.*bad superblock.*Over: No/ },
  'even-split': {
    fault: 'The link between two sites of two nodes fails.',
    has: /lost quorum.*points to the network.*Over: No/,
    never: /could not stop/,
  },
  'expired-move': {
    fault: 'A move with a lifetime expires.',
    has: /^What: No fault.*from tms-b to tms-a.*a rule with a date/,
  },
  'remote-authkey': {
    fault: 'A remote node has another authkey.',
    has: /sat03 was fenced.*Why: .*authkey differs/,
    never: /lost contact|startup-fencing/,
  },
  'service-link': {
    fault: 'The link that ethmonitor watches is cut.',
    has: /ethmonitor-eth1 of edi-gw1 was set to 0.*move edi_ip.*Over: No/,
  },
  'opt-in': {
    fault: 'A resource has no location in a cluster that is not symmetric.',
    has: /metrics-cache runs nowhere.*symmetric-cluster is false/,
  },
  'priority-delay': {
    fault: 'Two nodes are split, and the fencing of the promoted one is delayed.',
    has: /rds-2 was fenced.*points to the network/,
    never: /both were fenced/,
  },
  'masked-unit': { fault: 'The unit of a resource is masked.', has: /start of px-haproxy.*masked.*Over: No/ },
  'removed-node': {
    fault: 'There is no fault: a node is removed.',
    has: /^What: No fault.*srch3 was asked to shut down/,
  },
  'other-user-id': {
    fault: 'The user of PostgreSQL has another id on the second node.',
    has: /fin-pg2 was fenced.*not writable by postgres.*numeric user ids/,
  },
  'packet-loss': {
    fault: 'A switch drops 18% of the packets to one node.',
    has: /to fix-gw2 went down.*packets were lost/,
    never: /fenced/,
  },
  'revoked-ticket': { fault: 'A ticket is revoked by hand.', has: /ticket-erp(?:, which)? is not granted.*Over: No/ },
  'changed-parameter': {
    fault: 'There is no fault: the address of a resource is changed.',
    has: /^What: No fault.*parameters of hd_ip were changed.*Over: Yes/,
  },
  'missing-brace': {
    fault: 'corosync.conf lacks a brace at a reboot.',
    has: /corosync on lis-b exited.*Missing closing brace/,
  },
  'shutdown-lock': { fault: 'A node is stopped while shutdown-lock is set.', has: /Why: .*shutdown-lock holds it/ },
}
