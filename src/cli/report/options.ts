export interface ReportOptions {
  readonly since: number
  readonly until?: number
  readonly output?: string
  readonly local?: boolean
  readonly traceSecrets?: boolean
  readonly node?: readonly string[]
  readonly state?: readonly string[]
  readonly config?: readonly string[]
  readonly log?: readonly string[]
}

export const installedConfigs: readonly string[] = ['/etc/corosync/corosync.conf', '/etc/booth/booth.conf']
