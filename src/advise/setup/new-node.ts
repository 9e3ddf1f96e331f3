import { isIP } from 'node:net'
import { addressOf, canonicalAddress } from '../../formats/addresses.ts'
import type { Settings } from '../../formats/print-conf.ts'
import { shown } from '../../formats/value-kinds.ts'
import { WrongRequest } from '../../policy/wrong-request.ts'

/** A node as the operator names it, with one address for each link. */
export interface NewNode {
  readonly name: string
  readonly addresses: readonly string[]
}

const maxLinks = 8

/** Parses `NAME=ADDRESS[,ADDRESS…]`. Throws `WrongRequest`. */
export function parseNode(word: string): NewNode {
  const [, name, list] = /^([^=]+)=(.+)$/s.exec(word) ?? []
  if (name === undefined || list === undefined)
    throw new WrongRequest(`${shown(word)} is not NAME=ADDRESS, such as alpha=192.0.2.1`)
  if (!('name' in (addressOf(name) ?? {})))
    throw new WrongRequest(`${shown(name)} is not a host name; name each node as \`uname -n\` does`)
  const addresses = list.split(',')
  if (addresses.length > maxLinks) throw new WrongRequest(`${name} has more than ${maxLinks} addresses`)
  for (const address of addresses) {
    const why = whyUnusable(address)
    if (why !== undefined) throw new WrongRequest(`the address ${shown(address)} of ${name} ${why}`)
  }
  return { name, addresses }
}

function whyUnusable(text: string): string | undefined {
  const found = addressOf(text)
  if (!found) return `is neither an IP address nor a host name${/\/\d+$/.test(text) ? '; omit the prefix length' : ''}`
  if ('name' in found) return undefined
  if (found.ip !== text) return `would be read as ${found.ip}`
  const address = canonicalAddress(text)
  const isUnicast = isIP(text) === 4 ? !/^(0|22[4-9]|2[3-5]\d)\./.test(address) : !/^(::$|ff[\da-f]{2}:)/.test(address)
  return isUnicast ? undefined : 'is not a unicast address'
}

/** Throws `WrongRequest` unless the node can be in one ring with the others. */
export function checkFits({ name, addresses }: NewNode, others: readonly NewNode[]): void {
  const used = addresses.map(canonicalAddress)
  if (new Set(used).size < used.length) throw new WrongRequest(`${name} has the same address on two links`)
  for (const other of others) {
    if (other.name.toLowerCase() === name.toLowerCase()) throw new WrongRequest(`there is already a node ${other.name}`)
    const shared = other.addresses.find(one => used.includes(canonicalAddress(one)))
    if (shared !== undefined) throw new WrongRequest(`${shared} is already an address of ${other.name}`)
    if (other.addresses.length !== addresses.length)
      throw new WrongRequest(
        `each node needs one address for each link: ${other.name} has ${other.addresses.length}, and ${name} has ${addresses.length}`,
      )
    const link = addresses.findIndex((one, i) => isLoopback(one) !== isLoopback(other.addresses[i] ?? ''))
    if (link >= 0)
      throw new WrongRequest(
        `${addresses[link]} and ${other.addresses[link]} cannot reach each other: one is a loopback address`,
      )
  }
}

function isLoopback(address: string): boolean {
  return isIP(address) === 4 ? address.startsWith('127.') : ['::1', 'localhost'].includes(canonicalAddress(address))
}

/** The keys of a `node` section. `links` are the numbers of the links, if they do not count from 0. */
export function nodeSettings({ name, addresses }: NewNode, nodeid: number, links: readonly number[] = []): Settings {
  return { name, nodeid, ...Object.fromEntries(addresses.map((one, i) => [`ring${links[i] ?? i}_addr`, one])) }
}
