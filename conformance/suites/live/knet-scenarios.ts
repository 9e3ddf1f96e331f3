import { setTimeout as pause } from 'node:timers/promises'
import { type Crypto, openFrame, sealer } from '../../../src/formats/knet/crypto.ts'
import { readCapture } from '../../../src/formats/pcap.ts'
import { until } from '../../../src/launch/until.ts'
import type { Ring } from '../../lab/ring.ts'
import { capture } from '../../lab/tap.ts'
import { undisturbed } from './groups.ts'
import type { Roles, Scenario } from './suite.ts'

/** For this long after a link comes up, libknet notices a cut later than Totem does. */
const linkGraceMs = 11_000
const timeoutMs = 25_000

export const largeMessages: Scenario = {
  name: 'all send messages of 60 KB',
  play: (ring, { all }) => undisturbed(ring, all, 60_000, () => linksAre(ring, ring.links)),
}

/** The links are cut one after the other, so the first has to carry the ring again. */
export function linksCut(...links: readonly number[]): Scenario {
  return {
    name: `link ${links.join(' and then link ')} is cut and healed without a new membership`,
    play: async (ring, { all }) => {
      const every = ring.links
      const found = await linksAre(ring, every)
      await pause(linkGraceMs)
      for (const link of links) found.push(...(await undisturbed(ring, all, 3_000, () => cutAndHeal(ring, link))))
      return found
    },
  }
}

export function cryptoChanged(crypto: Crypto): Scenario {
  return {
    name: `a new key and ${crypto.cipher}/${crypto.hash} are loaded without a new membership`,
    play: (ring, roles) => undisturbed(ring, roles.all, 3_000, () => rekey(ring, roles, crypto)),
  }
}

async function cutAndHeal(ring: Ring, link: number): Promise<string[]> {
  const { links } = ring
  ring.bridge.cutLink(link)
  const found = await linksAre(
    ring,
    links.filter(other => other !== link),
  )
  ring.heal()
  return [...found, ...(await linksAre(ring, links))]
}

/** Only one corosync node is asked to reload; the others must learn of it over the ring. A capture shows whether they did. */
async function rekey(ring: Ring, { all, real }: Roles, crypto: Crypto): Promise<string[]> {
  const next = sealer(crypto, ring.rekey(crypto))
  if (!(await ring.of(real).reload())) return ['corosync refuses the reload']
  const usesIt = (node: number) =>
    [...readCapture(capture(ring.bridge, node, 'inbound and udp', 2, '--immediate-mode'))].every(
      one => !('error' in one) && openFrame([next], one.payload),
    )
  return eventually(async () => all.filter(node => !usesIt(node)).map(node => `node ${node} does not use them`))
}

/** Waits until every node shows just these links to every other as up. */
function linksAre(ring: Ring, up: readonly number[]): Promise<string[]> {
  const nodes = [...ring.members.keys()]
  return eventually(async () => {
    const found: string[] = []
    for (const node of nodes) {
      const shown = await ring.of(node).linksUp()
      ring.looks++
      for (const peer of nodes.filter(other => other !== node)) {
        const links = shown.filter(one => one.node === peer).map(one => one.link)
        if (links.join() !== up.join()) found.push(`node ${node} has links [${links}] up to node ${peer}, not [${up}]`)
      }
    }
    return found
  })
}

function eventually(differences: () => Promise<string[]>): Promise<string[]> {
  return until(differences, timeoutMs, 250, found => found.length === 0)
}
