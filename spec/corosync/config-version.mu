/// The part of `Cfg` that keeps a node with an outdated corosync.conf out of the ring, as corosync's cmap service does.
///
/// The members multicast their `totem.config_version` in the first turn of each synchronisation. A node that has not shared a ring since
/// its start, and that receives a higher version than its own, leaves and exits. A node that has shared one stays, because a reload
/// does not reach all members at once. A node without a version stays too, and releases up to 0.7.0 send none.
///
/// Unlike corosync, the outdated node also stops the synchronisation before votequorum's turn. Its votes thus count on no member, and it
/// counts none of theirs. `OutdatedFile` (corosync/models/config-version) checks that.

use totem/types: Multicast, Leave
use totem/sync: Turn, Activate, Hold

const cmapService: int = 0
/// The service whose turn lies between those of cmap and votequorum.
const cpgService: int = 2

/// A node is `Unchecked` until it has compared its version with those of other members.
type VersionCheck = Unchecked | Admitted | Refused

/// From the host: a reload has read this version.
signal ConfigVersionRead(version: int)
/// To the host: exit at once, because a member has a newer file.
signal ConfigOutdated(own: int, newer: int, at: Node)

part of Cfg {
  state {
    configVersion: int = config.configVersion
    admission: VersionCheck = Unchecked
  }

  on Turn(service) {
    when service == cmapService else "another service has its turn"
    emit Multicast(payload: ConfigVersion(configVersion, reloaded: false))
  }

  routine compareVersion(peer: Node, version: int) {
    when admission == Unchecked and configVersion != 0 and version > configVersion else "this node may stay"
    admission := Refused
    // This node's barrier for cmap may have been sent already.
    emit Hold(service: cpgService)
    emit Leave
    emit ConfigOutdated(own: configVersion, newer: version, at: peer)
  }

  on Activate(service) {
    when service == cmapService and admission == Unchecked and size(joined) > 1 else "it is not the first comparison"
    admission := Admitted
  }

  /// Members that run corosync show the new version in `runtime.members`.
  on ConfigVersionRead(version) {
    when version != configVersion else "the version is unchanged"
    configVersion := version
    emit Multicast(payload: ConfigVersion(version, reloaded: true))
  }
}
