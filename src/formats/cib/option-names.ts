/** The options that Pacemaker knows. It silently accepts other names. */
export const clusterOptions = new Set(
  `no-quorum-policy stonith-enabled fencing-enabled stonith-action fencing-action stonith-timeout fencing-timeout
  stonith-max-attempts stonith-watchdog-timeout fencing-watchdog-timeout concurrent-fencing fence-reaction fencing-reaction
  priority-fencing-delay node-pending-timeout cluster-delay dc-deadtime cluster-recheck-interval cluster-ipc-limit
  shutdown-lock shutdown-lock-limit symmetric-cluster maintenance-mode start-failure-is-fatal enable-startup-probes
  enable-acl placement-strategy node-health-strategy node-health-base node-health-green node-health-yellow node-health-red
  stop-all-resources stop-orphan-resources stop-removed-resources stop-orphan-actions cancel-removed-actions
  remove-after-stop startup-fencing election-timeout shutdown-escalation join-integration-timeout join-finalization-timeout
  transition-delay batch-limit migration-limit load-threshold pe-error-series-max pe-warn-series-max pe-input-series-max
  have-watchdog dc-version cluster-infrastructure cluster-name last-lrm-refresh node-action-limit
  fence-remote-without-quorum fencing-max-attempts satellite-grace`.split(/\s+/),
)

export const metaOptions = new Set(
  `priority target-role is-managed maintenance resource-stickiness requires migration-threshold failure-timeout
  multiple-active allow-migrate allow-unhealthy-nodes container-attribute-target critical remote-node remote-addr
  remote-port remote-connect-timeout remote-allow-migrate clone-max clone-node-max clone-min notify globally-unique ordered
  interleave promotable promoted-max promoted-node-max master-max master-node-max container provides`.split(/\s+/),
)

export const operationOptions = new Set(
  'name interval timeout on-fail role enabled record-pending start-delay interval-origin description'.split(' '),
)

export const cloneOptions = new Set(
  'clone-max clone-node-max clone-min interleave promotable promoted-max promoted-node-max master-max master-node-max'.split(
    ' ',
  ),
)

/** Obsolete or commonly mistaken names, and their replacements. */
export const replacedOptions: ReadonlyMap<string, string> = new Map([
  ['default-resource-stickiness', 'resource-stickiness in the resource defaults'],
  ['default-resource-failure-stickiness', 'migration-threshold in the resource defaults'],
  ['default-migration-threshold', 'migration-threshold in the resource defaults'],
  ['is-managed-default', 'is-managed in the resource defaults'],
  ['default-action-timeout', 'timeout in the operation defaults'],
  ['resource-failure-stickiness', 'migration-threshold'],
  ['stickiness', 'resource-stickiness'],
])

export const booleanOptions = new Set(
  `stonith-enabled fencing-enabled symmetric-cluster maintenance-mode start-failure-is-fatal startup-fencing concurrent-fencing
  is-managed maintenance allow-migrate critical notify globally-unique ordered interleave promotable stop-all-resources enable-acl
  stop-orphan-resources stop-orphan-actions enable-startup-probes shutdown-lock have-watchdog remove-after-stop`.split(
    /\s+/,
  ),
)
export const scoreOptions = new Set([
  'resource-stickiness',
  'migration-threshold',
  'priority',
  'clone-max',
  'promoted-max',
  'batch-limit',
  'migration-limit',
  'node-action-limit',
  'stonith-max-attempts',
  'pe-error-series-max',
  'pe-warn-series-max',
  'pe-input-series-max',
])
export const durationOptions = new Set(
  `failure-timeout timeout stonith-timeout cluster-recheck-interval priority-fencing-delay cluster-delay dc-deadtime
  shutdown-lock-limit shutdown-escalation election-timeout transition-delay node-pending-timeout`.split(/\s+/),
)

export const enumOptions: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    'no-quorum-policy': 'stop freeze ignore demote fence suicide',
    'stonith-action': 'reboot off poweroff',
    'placement-strategy': 'default utilization minimal balanced',
    'node-health-strategy': 'none migrate-on-red only-green progressive custom',
    'target-role': 'started stopped promoted unpromoted master slave',
    'multiple-active': 'stop_start stop_only stop_unexpected block',
    requires: 'nothing quorum fencing unfencing',
  }).map(([name, values]) => [name, values.split(' ')]),
)
