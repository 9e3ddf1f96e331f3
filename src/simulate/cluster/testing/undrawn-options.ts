/**
 * The options that Muster accepts and no seed draws, by reason. `NAME=VALUE` is one value of an option. The names of corosync.conf have
 * their section, those of booth.conf begin with `booth.`, and the attributes of a constraint begin with its element.
 */
export const undrawnOptions: Readonly<Record<string, string>> = {
  'It concerns the ring, satellites or the host. The draws of the ring vary its transport, links and token timeout.': `
    totem.* satellites.* system.* resources.*`,

  'It has no bearing on quorum, fencing, stopping or tickets.': `
    logging.* nozzle.* uidgid.* service.* aisexec.* qb.* nodelist.highest_nodeid node.satellite_capacity
    booth.name booth.debug booth.site-user booth.site-group booth.arbitrator-user booth.arbitrator-group booth.port booth.transport
    booth.authfile booth.maxtimeskew dc-version cluster-infrastructure cluster-name last-lrm-refresh description record-pending
    fencing-level.target-attribute fencing-level.target-value`,

  'Muster ignores it.': `
    quorum.votes quorum.leaving_timeout quorum.cancel_wait_for_all quorum.device.master_wins booth.weights enable-acl batch-limit
    node-action-limit load-threshold stonith-max-attempts fencing-max-attempts transition-delay dc-deadtime node-pending-timeout
    remove-after-stop cluster-ipc-limit election-timeout join-integration-timeout join-finalization-timeout pe-error-series-max
    pe-warn-series-max pe-input-series-max interval-origin`,

  'It is another name for an option or a value that is drawn, or for the default.': `
    fencing-action fencing-timeout master-max master-node-max target-role=master target-role=slave requires=fencing
    requires=unfencing placement-strategy=default node-health-strategy=none`,

  'It waives a guarantee by name, so the checks would have nothing to assert.': `
    stonith-enabled fencing-enabled startup-fencing enable-startup-probes stop-orphan-resources stop-removed-resources
    fence-remote-without-quorum requires requires=nothing requires=quorum rsc_ticket.loss-policy=freeze`,

  'It only selects the nodes or the number of instances, which the checks ask the scheduler for.': `
    symmetric-cluster placement-strategy placement-strategy=utilization placement-strategy=minimal placement-strategy=balanced
    node-health-strategy node-health-strategy=migrate-on-red node-health-strategy=only-green node-health-strategy=progressive
    node-health-strategy=custom node-health-base node-health-green node-health-yellow node-health-red allow-unhealthy-nodes
    clone-node-max clone-min globally-unique promoted-max promoted-node-max target-role=promoted target-role=unpromoted
    rsc_order.require-all rsc_order.score`,

  'It belongs to guest nodes and bundles, which the simulation has no machines for.': `
    container container-attribute-target remote-node remote-addr remote-port remote-connect-timeout remote-allow-migrate
    on-fail=restart-container`,

  "The simulated machines have no watchdog device but sbd's.": `
    stonith-watchdog-timeout fencing-watchdog-timeout have-watchdog fence-reaction fencing-reaction`,

  'It keeps a service down until an operator acts, and the simulated operator does not take that step.': `
    stop-all-resources shutdown-lock shutdown-lock-limit multiple-active=stop_only multiple-active=block booth.attr-prereq`,

  'The checks of recovery assume its default.': `
    cluster-delay cluster-recheck-interval shutdown-escalation satellite-grace stop-orphan-actions cancel-removed-actions enabled`,

  'The simulated fence agent reads its target from the default parameter.': 'pcmk_host_argument',
}
