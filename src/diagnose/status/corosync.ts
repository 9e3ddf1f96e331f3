import { some } from '../../advise/cib/finding.ts'
import { followedBy, type Line, ofKind, outputs, type Trouble, trouble } from './trouble.ts'

type Output = readonly [Line, ...Line[]]

/** Diagnoses any sequence of outputs of corosync-cfgtool and corosync-qnetd-tool. */
export function corosyncTroubles(lines: readonly Line[]): readonly Trouble[] {
  const present = lastOfEachNode(outputs(lines, /^Local node ID \d/))
  const latest = new Map(present.map(one => [shapeOf(one), one]))
  return [
    ...outputs(lines, /^Node ID \d+:$/).flatMap(ofClient),
    ...present.flatMap(one => withLater(one, latest.get(shapeOf(one)) ?? one)),
    // An excerpt of `corosync-cfgtool -n` may lack its heading.
    ...(lines.some(({ text }) => text.startsWith('Local node ID'))
      ? []
      : outputs(lines, /^nodeid: \d+ (?:un)?reachable/)
    ).flatMap(ofLinks),
  ]
}

/** In one file, the last output of a node is taken for the present one, if it has as many rows. */
function lastOfEachNode(all: readonly Output[]): Output[] {
  return [...new Map(all.map(one => [`${one[0].file} ${shapeOf(one)}`, one])).values()]
}

/** Identifies an output by its node, its addresses and the number of its rows. */
function shapeOf(output: Output): string {
  const rows = output.filter(({ text }) => /^(?:node|LINK|status)/.test(text)).length
  const addresses = output.flatMap(
    ({ text }) => /^(?:addr|id) ?= (?!127\.)(\S+)|^LINK: \d+ \w+ \(([^-]+)/.exec(text)?.slice(1) ?? [],
  )
  return `${output[0].text} ${rows} ${addresses.join()}`
}

/** The problems of an output may be over if a later file has one of the same node without any. */
function withLater(output: Output, last: Output): readonly Trouble[] {
  const isWell = last !== output && ofLinks(last).every(({ severity }) => severity === 'note')
  return isWell ? ofLinks(output).map(one => followedBy(one, last[0])) : ofLinks(output)
}

const loopbackMember = /^runtime\.\S{0,40}members\.\d+\.ip.{0,20}= ?r\(0\) ip\((127\.[\d.]+)\)/
const loopbackLink = /^(?:addr|id) ?= (127\.[\d.]+|::1$)/

/**
 * Finds a loopback address in the output of corosync-cfgtool, corosync-cmapctl or corosync-objctl. A link on it is a fault only if
 * a status misses other nodes, since a test cluster may run on one machine.
 */
export function loopbackTroubles(lines: readonly Line[]): readonly Trouble[] {
  const links = new Set(lastOfEachNode(outputs(lines, /^Local node ID \d/)).flat())
  const missesNodes = lines.some(({ text }) => /WITHOUT quorum|UNCLEAN \(offline|^OFFLINE: |^Quorate: No/.test(text))
  return lines.flatMap(at => {
    const [, address] = (links.has(at) && loopbackLink.exec(at.text)) || loopbackMember.exec(at.text) || []
    const severity = missesNodes || at.text.startsWith('runtime') ? 'error' : 'open'
    const meaning = `corosync is bound to the loopback address ${address}, which no other node can reach. Usually the name of the node resolves to that address, or no interface matched bindnetaddr when corosync started.`
    return address
      ? ofKind(
          'loopback',
          trouble(severity, at, meaning, 'correct /etc/hosts, ring0_addr or bindnetaddr, and restart corosync'),
        )
      : []
  })
}

/** corosync-qnetd-tool shows the last reply to each client, and in parentheses the vote that is in force. */
function ofClient(lines: Output): readonly Trouble[] {
  const node = /\d+/.exec(lines[0].text)?.[0]
  const at = lines.find(one => one.text.startsWith('Vote: '))
  if (!at) return []
  if (/^Vote: (?:ACK|.*\(ACK\))$/.test(at.text))
    return [trouble('note', at, `Node ${node} is connected to qnetd, and has its vote.`)]
  const meaning = `Node ${node} is connected to qnetd, but is not shown to have its vote.`
  return [trouble('open', at, meaning, `corosync-quorumtool -s on node ${node}`)]
}

/** With -b each node has one character: `n` for the node itself, or a number that has 1 for enabled and 2 for connected. */
function ofBriefStatus(at: Line, link: string): Trouble {
  const states = [...at.text.replace(/.* /, '')]
  const down = states.filter(one => !/[n2367]/.test(one)).length
  if (down === 0) return trouble('note', at, `Link ${link} is connected to every other node.`)
  const meaning = `Link ${link} is not connected to ${down} of the ${states.length} nodes. Usually such a node is down, or that network does not reach it. Early versions also count the node itself on all links but one.`
  return trouble('open', at, meaning, 'corosync-cfgtool -s, without -b')
}

interface Path {
  readonly at: Line
  readonly link: string
  readonly node: string
  readonly up: boolean
}

function ofLinks(lines: Output): readonly Trouble[] {
  const [first] = lines
  // Early versions number the rows from 0. Only the node's own row is connected without being enabled.
  const own = lines.flatMap(({ text }) => /^node (\d+): link enabled: ?0 link connected: ?1/.exec(text)?.[1] ?? [])
  const self = own[0] ?? /^Local node ID (\d+)/.exec(first.text)?.[1]
  const paths: Path[] = []
  const found: Trouble[] = []
  let [link, peer] = ['0', '']
  for (const at of lines) {
    link = /^(?:LINK|RING) ID (\d+)/.exec(at.text)?.[1] ?? link
    const [, node, state = ''] = /^node(?:id)?:? (\d+):? (.*)/.exec(at.text) ?? []
    const [, listed, rest = ''] = /^LINK: (\d+) (.*)/.exec(at.text) ?? []
    const up = !/disconnected|connected: ?0|enabled: ?0|disabled|unreachable/.test(state)
    if (node !== undefined && /^(?:un)?reachable/.test(state)) {
      peer = node
      if (!up) paths.push({ at, link: 'any', node, up })
    } else if (node !== undefined && node !== self && state !== 'localhost') {
      if (/connected|disabled/.test(state)) paths.push({ at, link, node, up })
      else found.push(trouble('open', at, `The state of link ${link} to node ${node} is not understood.`))
    }
    if (listed !== undefined) paths.push({ at, link: listed, node: peer, up: /\bconnected/.test(rest) })
    if (/^status ?= .*FAULTY/.test(at.text))
      found.push(
        ofKind(
          'link-down',
          trouble(
            'error',
            at,
            `Ring ${link} is faulty. corosync has lost too many packets on that network, and uses only the other ring.`,
            'repair its network, then corosync-cfgtool -r',
          ),
          [link],
        ),
      )
    else if (/^status ?= .*no faults/.test(at.text)) found.push(trouble('note', at, `Ring ${link} has no faults.`))
    else if (/^status ?= OK$/.test(at.text))
      found.push(
        trouble('note', at, `The status of link ${link} is OK. Over udpu that says nothing of the other nodes.`),
      )
    else if (/^status ?= [0-7nd]+$/.test(at.text)) found.push(ofBriefStatus(at, link))
    else if (/^status ?= /.test(at.text))
      found.push(trouble('open', at, `The state of link ${link} is not understood.`, 'corosync-cfgtool -s, without -b'))
    if (node === self && /enabled: ?0/.test(state))
      found.push(trouble('note', at, `"enabled:0" in the row of node ${node} is no fault: that is this node itself.`))
  }
  if (paths.length + found.length === 0 && lines.some(({ text }) => /^nodeid:? \d+: localhost$/.test(text)))
    found.push(
      trouble(
        'open',
        first,
        'This node lists no other node. With a single node in corosync.conf, knet has only its link to itself, however many are configured.',
      ),
    )
  for (const node of [...new Set(paths.map(one => one.node))].slice(0, 256)) {
    const all = paths.filter(one => one.node === node)
    const down = all.filter(one => !one.up)
    const next = `corosync-cfgtool -s on node ${node}; look at the network and the firewall (UDP 5405 by default)`
    if (!down[0])
      found.push(
        trouble(
          'note',
          all[0]?.at ?? first,
          `Node ${node} is connected on every link (${some(all.map(one => one.link))}).`,
        ),
      )
    else if (down.length === all.length)
      found.push(
        trouble(
          'error',
          down[0].at,
          `Node ${node} is not reached on any link. It is down, its cluster daemon does not run or has another key, or the network is in the way.`,
          next,
        ),
      )
    else
      found.push(
        ofKind(
          'link-down',
          trouble(
            'error',
            down[0].at,
            `Link ${some(down.map(one => one.link))} to node ${node} is down; another still connects it. The node runs, so the network of that link has failed, or a firewall is in the way.`,
            next,
          ),
          down.map(one => one.link),
        ),
      )
  }
  return found
}
