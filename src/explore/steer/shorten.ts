import { type Move, type Point, pointsTo, type Step, type Stepper } from './stepper.ts'

/** Shrinking ends after this many steps, so that its result does not depend on the time. */
const mostSteps = 300_000

/**
 * Removes ever smaller chunks of a counterexample, as long as the rest violates the same property. Returns the run, and whether no
 * single step can be removed from it.
 */
export function shorten(stepper: Stepper, end: Point, enough: () => unknown): { end: Point; minimal: boolean } {
  const property = stepper.violation(end)?.property
  let left = mostSteps
  const replay = (from: Point, rest: readonly Required<Point>[]): Point | undefined => {
    let at = from
    for (const { last } of rest) {
      left--
      at = repeated(stepper, at, last) ?? at
      const violation = stepper.violation(at)
      if (violation || !stepper.checker.within(at.state)) return violation?.property === property ? at : undefined
    }
    return undefined
  }
  let best = end
  for (let size = Math.ceil(end.depth / 2); ; size = Math.ceil(size / 2)) {
    const before = best
    for (let to = best.depth; to > 0; to = Math.min(to - size, best.depth)) {
      if (left <= 0 || enough()) return { end: best, minimal: false }
      const points = pointsTo(best)
      best = replay(points[to - size - 1] ?? stepper.start, points.slice(to)) ?? best
    }
    if (size <= 1 && best === before) return { end: best, minimal: true }
  }
}

/** Without earlier steps, the counters in a message differ. Another one of the same name and link then stands in for it. */
function repeated(stepper: Stepper, at: Point, { move, kind, variant }: Step): Point | undefined {
  const take = (one: Move): Point | undefined => {
    const all = stepper.take(at, one, kind)
    return all[variant] ?? all[0]
  }
  const [same, sender] = [take(move), stepper.sender(move)]
  if (same || sender === 0) return same
  const similar = stepper
    .moves(at)
    .find(
      one =>
        one.kind === move.kind &&
        one.node === move.node &&
        stepper.sender(one) === sender &&
        stepper.name(one) === stepper.name(move),
    )
  return similar && take(similar)
}
