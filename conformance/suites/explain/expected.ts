/** The expected result for a capture that cannot be fully explained, and the reason. */
interface Expected {
  /** The minimum number of explained packets. `stops` is the maximum number of points at which the replay of a node fails. */
  readonly atLeast: number
  readonly stops: number
  readonly why: string
}

/** The keys are file names without extensions. All other captures must be fully explained. */
const expected: Readonly<Record<string, Expected>> = {
  h_linkdown3: {
    atLeast: 1_172,
    stops: 1,
    why: 'while its interface was down, a node formed a ring of its own and sent messages on it that nobody saw',
  },
  l_livepeer: {
    atLeast: 2_186,
    stops: 3,
    why: 'node 4 is no corosync but a small program in its place, which counts the backlog of the token in another way',
  },
  'merged-two-nodes-skew3ms': {
    atLeast: 203,
    stops: 25,
    why: 'captures of two nodes whose clocks are 3 ms apart were merged by time, so answers stand before what they answer',
  },
  snaplen96: {
    atLeast: 26,
    stops: 3,
    why: 'of each packet the first 96 bytes were kept: most have no message that can be read',
  },
}

/** Looks up a capture by its path, with any extension. */
export function expectedOf(file: string): Expected | undefined {
  const name = file.replace(/^.*[\\/]/, '').replace(/\..*$/, '')
  return Object.hasOwn(expected, name) ? expected[name] : undefined
}
