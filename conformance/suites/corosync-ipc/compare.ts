import type { Daemon, Ring, RingOptions } from './ring.ts'
import type { Open } from './scenario.ts'

/** Two labs with the same names, addresses and corosync.conf. */
export class Twins {
  readonly corosync: Ring
  readonly muster: Ring

  private constructor(corosync: Ring, muster: Ring) {
    this.corosync = corosync
    this.muster = muster
  }

  static async open(open: Open, nodes: number, options: Omit<RingOptions, 'hosts'> = {}): Promise<Twins> {
    const of = (daemon: Daemon): Promise<Ring> => open({ ...options, hosts: Array(nodes).fill(daemon) })
    return new Twins(...(await Promise.all([of('corosync'), of('muster')])))
  }

  /** Does the same to both at once. Corosync's result comes first. */
  both<T>(action: (ring: Ring) => T | Promise<T>): Promise<[T, T]> {
    return Promise.all([action(this.corosync), action(this.muster)])
  }

  /**
   * Expects a script to print the same on this host of both. With `seconds` it is repeated until it does, for a state that
   * takes time to be reached. Returns the normalized output.
   */
  async same(id: number, script: string, normalize = (text: string): string => text, seconds = 0): Promise<string> {
    let [theirs, ours] = ['', '']
    await this.muster.within(seconds, async () => {
      ;[theirs, ours] = await this.both(async ring => normalize(await ring.sh(ring.host(id), script)))
      return theirs === ours
    })
    this.muster.expect(`on op${id}, ${script} prints the same\n${differences(theirs, ours)}`, theirs === ours)
    return ours
  }
}

function differences(theirs: string, ours: string): string {
  const only = (name: string, text: string, other: string): string[] => {
    const lines = new Set(other.split('\n'))
    return text.split('\n').flatMap(line => (lines.has(line) ? [] : [`${name}: ${line}`]))
  }
  const lines = [...only('corosync', theirs, ours), ...only('muster  ', ours, theirs)]
  return lines.length > 0 ? lines.join('\n') : `corosync:\n${theirs}\nmuster:\n${ours}`
}
