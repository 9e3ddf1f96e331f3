// Pacemaker's tools load this module at every start. An `import` would also load the lazy exports of `node:fs`.
const { readFileSync } = process.getBuiltinModule('node:fs')

export interface Account {
  readonly uid: number
  readonly gid: number
}

/** Pacemaker's user, if this machine has it and this user namespace maps it. */
export function clusterAccount(): Account | undefined {
  const [, , uid, gid] = rows('/etc/passwd', ':').find(([name]) => name === 'hacluster') ?? []
  if (uid === undefined || !isMapped('uid', Number(uid)) || !isMapped('gid', Number(gid))) return undefined
  return { uid: Number(uid), gid: Number(gid) }
}

/** The id of Pacemaker's group, likewise. */
export function clusterGroup(): number | undefined {
  const [, , gid] = rows('/etc/group', ':').find(([name]) => name === 'haclient') ?? []
  return gid !== undefined && isMapped('gid', Number(gid)) ? Number(gid) : undefined
}

/** Whether the group has only this user in it. Many distributions create such a group for each user, and set the umask to 002. */
export function isPrivateGroup({ uid, gid }: Account): boolean {
  const [user, ...others] = rows('/etc/passwd', ':').filter(row => row[3] === String(gid))
  const [name, , , members] = rows('/etc/group', ':').find(row => row[2] === String(gid)) ?? []
  return user?.[2] === String(uid) && others.length === 0 && name === user[0] && (members === '' || members === name)
}

function isMapped(kind: 'uid' | 'gid', id: number): boolean {
  const ranges = rows(`/proc/self/${kind}_map`, /\s+/).map(row => row.map(Number))
  return ranges.length === 0 || ranges.some(([first = 0, , count = 0]) => id >= first && id < first + count)
}

function rows(file: string, separator: string | RegExp): readonly string[][] {
  try {
    const lines = readFileSync(file, 'utf8').trim().split('\n')
    return lines.map(line => line.trim().split(separator))
  } catch {
    return []
  }
}
