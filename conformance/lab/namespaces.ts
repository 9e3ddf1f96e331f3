import { execFileSync, spawnSync } from 'node:child_process'

const open = new Set<string>()
let named = 0

/** Returns a name for a namespace that no other lab on this machine uses. */
export function namespaceName(): string {
  return `muster-lab-${process.pid}-${named++}`
}

/** Creates a network namespace with only its loopback, and returns its name. It is removed when this process exits. Needs root. */
export function addNamespace(name: string = namespaceName()): string {
  ip('netns', 'add', name)
  if (!process.listeners('exit').includes(removeAll)) process.once('exit', removeAll)
  open.add(name)
  ip('-n', name, 'link', 'set', 'lo', 'up')
  return name
}

/** Does nothing if there is no such namespace. */
export function removeNamespace(name: string): void {
  open.delete(name)
  spawnSync('ip', ['netns', 'del', name])
}

function removeAll(): void {
  for (const name of open) removeNamespace(name)
}

/** Gives an interface an address in a /24 subnet, and brings it up. */
export function bringUp(namespace: string, device: string, address: string): void {
  ip('-n', namespace, 'addr', 'add', `${address}/24`, 'dev', device)
  ip('-n', namespace, 'link', 'set', device, 'up')
}

/** Prefixes a command so that it runs in a namespace. */
export function inNamespace(name: string, ...command: readonly string[]): string[] {
  return ['ip', 'netns', 'exec', name, ...command]
}

export function ip(...args: readonly string[]): string {
  return execFileSync('ip', args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] })
}

/** Runs a command in a namespace and returns its output. */
export function runIn(name: string, ...command: readonly string[]): string {
  return ip('netns', 'exec', name, ...command)
}

/** Why this machine cannot run these programs in namespaces, if it cannot. */
export function missingForNamespaces(...programs: readonly string[]): string | undefined {
  const absent = ['ip', 'iptables', ...programs].find(one => spawnSync('sh', ['-c', `command -v ${one}`]).status !== 0)
  if (absent !== undefined) return `${absent} is not installed`
  try {
    removeNamespace(addNamespace())
    return undefined
  } catch {
    return 'creating network namespaces needs root'
  }
}

/** Why this machine cannot run a ring of corosync nodes with these further programs, if it cannot. */
export function missingForRing(...more: readonly string[]): string | undefined {
  return missingForNamespaces(
    'corosync',
    'corosync-quorumtool',
    'nft',
    'unshare',
    'nsenter',
    'setpriv',
    'python3',
    ...more,
  )
}
