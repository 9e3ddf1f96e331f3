import { execFileSync, spawnSync } from 'node:child_process'

/** Creates a network namespace with only its loopback. Needs root. */
export function addNamespace(name: string): void {
  ip('netns', 'add', name)
  ip('-n', name, 'link', 'set', 'lo', 'up')
}

/** Does nothing if there is no such namespace. */
export function removeNamespace(name: string): void {
  spawnSync('ip', ['netns', 'del', name])
}

export function ip(...args: readonly string[]): string {
  return execFileSync('ip', args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] })
}

/** Runs a command in a namespace and returns its output. */
export function runIn(name: string, ...command: readonly string[]): string {
  return ip('netns', 'exec', name, ...command)
}

/** The arguments of nsenter for a command in the network and mount namespaces of a process. */
export function nsenterArgs(pid: number | undefined, ...command: readonly string[]): string[] {
  return ['-t', String(pid), '-n', '-m', ...command]
}

/** Why this machine cannot run these programs in namespaces, if it cannot. */
export function missingForNamespaces(...programs: readonly string[]): string | undefined {
  const absent = ['ip', 'iptables', ...programs].find(one => spawnSync('sh', ['-c', `command -v ${one}`]).status !== 0)
  if (absent !== undefined) return `${absent} is not installed`
  const name = `mst${process.pid}try`
  try {
    addNamespace(name)
    return undefined
  } catch {
    return 'creating network namespaces needs root'
  } finally {
    removeNamespace(name)
  }
}

/** Why this machine cannot run a ring of corosync nodes with these further programs, if it cannot. */
export function missingForRing(...more: readonly string[]): string | undefined {
  return missingForNamespaces('corosync', 'corosync-quorumtool', 'unshare', 'nsenter', 'python3', ...more)
}
