/** What Muster knows of an agent without running it. */
export interface KnownAgent {
  /**
   * Why a fence device cannot fence alone. A `sham` reports success and does not stop a node that hangs. A `gate` reports the result of a
   * test, to allow or forbid the next device of its level. A `conditional` device succeeds only in the case that `only` names.
   */
  readonly fencing?: 'sham' | 'gate' | 'conditional'
  readonly only?: string
  /** The paths that it makes available, with all below them. `{name}` stands for a parameter. */
  readonly provides?: readonly string[]
  /** The parameters that name a device or a file which it needs. */
  readonly needs?: readonly string[]
  /** It provides no service until an instance is promoted. */
  readonly needsPromotion?: true
  readonly needsNoMonitor?: true
  /** It publishes the state of SAP HANA's system replication in the CIB. */
  readonly isHana?: true
  /** The programs of its service, where their names do not begin with the agent's. */
  readonly programs?: readonly string[]
}

/** The agents by their types. */
const table: Readonly<Record<string, KnownAgent>> = {
  'null external/null ssh external/ssh fence_ssh fence_dummy meatware': { fencing: 'sham' },
  'fence_heuristics_ping fence_heuristics_resource': { fencing: 'gate' },
  'fence_kdump external/kdumpcheck': { fencing: 'conditional', only: 'for a node that writes a crash dump' },
  fence_watchdog: { fencing: 'conditional', only: 'with sbd and stonith-watchdog-timeout' },
  suicide: { fencing: 'conditional', only: 'on the node that is to be fenced' },
  // The minor number is not in the CIB, so any DRBD resource may provide /dev/drbdN.
  drbd: {
    provides: ['/dev/drbd/by-res/{drbd_resource}', '/dev/drbd_{drbd_resource}', '/dev/drbdN'],
    needsPromotion: true,
  },
  LVM: { provides: ['/dev/{volgrpname}'], programs: ['vgchange', 'lvchange'] },
  'LVM-activate': { provides: ['/dev/{vgname}/{lvname}'], programs: ['vgchange', 'lvchange'] },
  Raid1: { provides: ['{raiddev}'], programs: ['mdadm'] },
  mdraid: { provides: ['{md_dev}'], programs: ['mdadm'] },
  crypt: { provides: ['/dev/mapper/{crypt_dev}'], needs: ['encrypted_dev'] },
  ZFS: { provides: ['/dev/zvol/{pool}'], programs: ['zpool'] },
  Filesystem: { provides: ['{directory}'], needs: ['device', 'directory'], programs: ['mount', 'umount'] },
  iSCSILogicalUnit: { needs: ['path'] },
  exportfs: { needs: ['directory'] },
  nfsserver: { needs: ['nfs_shared_infodir'], programs: ['nfs-server'] },
  'apache apache2 httpd': { needs: ['configfile'], programs: ['apache', 'httpd'] },
  nginx: { needs: ['configfile'] },
  'mysql mariadb': { needs: ['datadir', 'config'], programs: ['mysql', 'mariadb'] },
  galera: { needs: ['datadir'], needsPromotion: true, programs: ['mysql', 'mariadb'] },
  'pgsql postgresql': { needs: ['pgdata'], programs: ['postgres', 'pg_ctl'] },
  pgsqlms: { needs: ['pgdata', 'datadir'], needsPromotion: true, programs: ['postgres', 'pg_ctl'] },
  VirtualDomain: { needs: ['config'], programs: ['virsh'] },
  'SAPHana SAPHanaController': { needsPromotion: true, isHana: true },
  'redis Stateful': { needsPromotion: true },
  // A recovery of SAPStartSrv would restart the SAP instance behind it, and MailTo only sends mail.
  'SAPStartSrv MailTo': { needsNoMonitor: true },
}

const byType = new Map(Object.entries(table).flatMap(([types, known]) => types.split(' ').map(type => [type, known])))

export function knownAgent(type = ''): KnownAgent {
  return byType.get(type) ?? {}
}
