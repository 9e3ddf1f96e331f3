import { encrypted, type KnetSetup, plain } from '../../lab/ring.ts'
import type { SuiteResult } from '../suite.ts'
import { cryptoChanged, largeMessages, linksCut } from './knet-scenarios.ts'
import { fewerVotes, type Plan, playPlans, rounds, type Scenario, scenarios } from './suite.ts'

/** corosync's default. With much less, links go down by themselves on a busy machine. */
const token = 3_000
/** For faults that change the membership anyway, and take some token timeouts each. */
const shortToken = 1_500

const twoLinks = { ...encrypted, links: 2 }
const rekeyed = cryptoChanged({ cipher: 'aes128', hash: 'sha512' })

const always: readonly Plan[] = [
  plan([2], [1, 3], plain, [largeMessages]),
  plan([1, 2], [3], twoLinks, [largeMessages, linksCut(0), rekeyed, fewerVotes]),
]

const nightly: readonly Plan[] = [
  plan([2], [1, 3], { ...plain, links: 2 }, [linksCut(0, 1), rekeyed, cryptoChanged(plain)]),
  plan([2], [1, 3], { ...twoLinks, mode: 'active' }, [largeMessages, linksCut(0, 1), cryptoChanged(encrypted)]),
  plan([1, 3], [2], { ...twoLinks, mode: 'rr' }, [largeMessages, linksCut(0, 1)]),
  plan([1], [2], { cipher: 'none', hash: 'sha1', compression: 'lz4' }, [largeMessages]),
  plan([2], [1], { cipher: 'aes192', hash: 'md5', compression: 'zstd' }, [largeMessages]),
  underFaults(plan([1, 2, 3], [4, 5], plain, scenarios)),
  underFaults(plan([3], [1, 2, 4, 5], twoLinks, scenarios)),
]

/** Muster nodes in rings with real corosync over knet. MUSTER_NIGHTLY adds all link modes and the scenarios of `live`. */
export function knetLive(): Promise<SuiteResult> {
  const plans = process.env.MUSTER_NIGHTLY ? [...always, ...nightly] : always
  return playPlans('knet-live', plans, 'corosync-cfgtool', 'tcpdump')
}

function plan(real: readonly number[], muster: readonly number[], knet: KnetSetup, played: readonly Scenario[]): Plan {
  return { real, muster, options: { knet, token }, scenarios: played, rounds: 0 }
}

function underFaults(one: Plan): Plan {
  return { ...one, options: { ...one.options, token: shortToken }, rounds }
}
