/// Reads the cluster options, with their defaults ("Cluster Options" in Pacemaker Explained). Where Pacemaker has renamed an
/// option, the new name takes precedence over the old one.

use policy/cib: Cib
use policy/state: Options, Placement, Policy
use policy/values: Block, merged, nobody, time, truth, word

fn optionsOf(cib: Cib): Options {
  let given = merged(cib.settings, nobody)
  let fencing = truth(given, "fencing-enabled", truth(given, "stonith-enabled", true))
  return Options(
    quorate: cib.quorate,
    policy: policyOf(cib, word(given, "no-quorum-policy", "stop"), fencing),
    fencing: fencing,
    devices: truth(given, "have-watchdog", false) or exists r in cib.resources: r.class == "stonith",
    startupFencing: fencing and truth(given, "startup-fencing", true),
    unfencing: unfences(cib),
    priorityDelay: (time(given, "priority-fencing-delay", 0) + 500) div 1_000,
    shutdownLock: if truth(given, "shutdown-lock", false)
      then Some((time(given, "shutdown-lock-limit", 0) + 500) div 1_000)
    else None,
    fencesRemote: truth(given, "fence-remote-without-quorum", false),
    concurrentFencing: truth(given, "concurrent-fencing", true),
    fenceAction: word(given, "fencing-action", word(given, "stonith-action", "reboot")),
    symmetric: truth(given, "symmetric-cluster", true),
    probes: truth(given, "enable-startup-probes", true),
    maintenance: truth(given, "maintenance-mode", false),
    stopAll: truth(given, "stop-all-resources", false),
    stopRemoved: truth(given, "stop-removed-resources", truth(given, "stop-orphan-resources", true)),
    cancelRemoved: truth(given, "cancel-removed-actions", truth(given, "stop-orphan-actions", true)),
    placement: placementOf(word(given, "placement-strategy", "default")),
    pending: time(given, "node-pending-timeout", 0) div 1_000
  )
}

/// Whether fencing is enabled without any fence device. All resources are then unmanaged.
fn unarmed(options: Options): bool = options.fencing and not options.devices

fn placementOf(name: text): Placement = match name {
  "utilization" => ByRoom
  "balanced" => Balanced
  "minimal" => Minimal
  _ => ByScore
}

/// Parses no-quorum-policy. The value fence falls back to stop unless fencing is enabled and the partition has quorum or
/// no-quorum-panic is set.
fn policyOf(cib: Cib, name: text, fencing: bool): Policy {
  if name == "ignore" { return Ignore }
  if name == "freeze" { return Freeze }
  if name == "demote" { return DemoteAll }
  return if (name == "fence" or name == "suicide") and fencing and (cib.panics or cib.quorate) then FenceAll else Halt
}

/// Whether any resource, or rsc_defaults, provides or requires unfencing.
fn unfences(cib: Cib): bool = namesUnfencing(cib.resourceDefaults) or exists r in cib.resources: namesUnfencing(r.meta)

fn namesUnfencing(blocks: list<Block>): bool =
  exists b in blocks: word(b.values, "provides", "") == "unfencing" or word(b.values, "requires", "") == "unfencing"
