/** MUSTER_SCENARIOS names something that the suite does not have. The suite fails, so that a typing error cannot pass. */
export class UnknownScenario extends Error {}

/**
 * Returns the scenarios that MUSTER_SCENARIOS selects. It lists names with commas, and `*` stands for any text. Without it, the
 * nightly run takes all, and any other run the `usual` ones.
 */
export function selected(all: readonly string[], usual: readonly string[] = all): readonly string[] {
  const { MUSTER_SCENARIOS, MUSTER_NIGHTLY } = process.env
  if (!MUSTER_SCENARIOS) return MUSTER_NIGHTLY ? all : usual
  // A comma before a space belongs to a name.
  const names = MUSTER_SCENARIOS.split(/,(?! )/).flatMap(wanted => {
    const pattern = new RegExp(`^${wanted.replace(/\W/g, sign => (sign === '*' ? '.*' : `\\${sign}`))}$`)
    const found = all.filter(name => pattern.test(name))
    if (found.length === 0)
      throw new UnknownScenario(`no scenario ${wanted}; there are ${[...new Set(all)].join('; ')}`)
    return found
  })
  return [...new Set(names)]
}

/** Like `selected`, for scenarios that carry their names. They keep their order. */
export function selectedOf<T extends { readonly name: string }>(
  all: readonly T[],
  isUsual: (one: T) => boolean = () => true,
): T[] {
  const nameOf = (one: T): string => one.name
  const names = selected(all.map(nameOf), all.filter(isUsual).map(nameOf))
  return all.filter(one => names.includes(one.name))
}
