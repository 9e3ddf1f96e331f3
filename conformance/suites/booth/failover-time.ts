import { statSync } from 'node:fs'
import { a, addresses, b, Members, type Program } from './members.ts'
import type { Checks, Scenario } from './scenario.ts'

const [expire, acquireAfter, rounds] = [6000, 2000, 7]
const times = `expire = ${expire}ms\nrenewal-freq = 3000ms\ntimeout = 400ms\nretries = 3\nacquire-after = ${acquireAfter}ms\n`

/** From the owner's last renewal to the other site's grant, as both wrote them to their CIBs. */
async function measure(members: Members, checks: Checks, program: Program): Promise<readonly number[]> {
  const writtenAt = (site: string): number => statSync(members.file(site, 'cib-shop')).mtimeMs
  members.configure(`ticket = "shop"\n${times}`)
  await Promise.all(addresses.map(one => members.start(one, program, ...(program === 'muster' ? ['--registry'] : []))))
  await members.client('booth grant -w shop', a)
  const found: number[] = []
  for (let [owner, other] = [a, b]; found.length < rounds; [owner, other] = [other, owner]) {
    await members.ownedBy(owner)
    const before = members.writes(owner).length
    await checks.until('the owner has renewed twice', () => members.writes(owner).length > before + 1)
    const renewed = writtenAt(owner)
    members.isolate(owner)
    await members.ownedBy(other)
    found.push((writtenAt(other) - renewed) / expire)
    members.isolate()
  }
  return found
}

/** A benchmark: it reports times, and checks only that the ticket is never at both sites. */
export const failoverTime: Scenario = {
  nightly: true,
  play: async (checks, folder) => {
    for (const program of ['boothd', 'muster'] as const) {
      const found = await Members.with(checks, `${folder}/${program}`, members => measure(members, checks, program))
      const median = found.toSorted((x, y) => x - y)[found.length >> 1] ?? 0
      const [least, middle, most] = [Math.min(...found), median, Math.max(...found)].map(one => one.toFixed(2))
      checks.notes.push(`${program} fails over in ${middle} times expire (${least} to ${most} in ${rounds} runs)`)
    }
  },
}
