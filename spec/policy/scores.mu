/// Score arithmetic, as in "Infinity Math" of Pacemaker Explained. Colocation weights are 32-bit floats, so that they round as
/// Pacemaker's do.

const infinity: int = 1_000_000

fn clamped(a: int): int = max(-infinity, min(infinity, a))

/// Adds two scores, saturating at INFINITY. -INFINITY takes precedence over +INFINITY.
fn plus(a: int, b: int): int =
  if a <= -infinity or b <= -infinity then -infinity
  else if a >= infinity or b >= infinity then infinity
  else clamped(a + b)

/// The weight with which a colocation of this score passes preferences on.
fn weightOf(score: int): float32 = float32(score) / float32(infinity)

/// Multiplies a score by a weight. If neither is zero, a product that rounds to zero becomes 1 or -1, by the sign of the weight.
fn weightedScore(score: int, weight: float32): int {
  let part = rounded(weight * float32(score))
  if part != 0 or score == 0 or weight == 0.0 { return clamped(part) }
  return if weight > 0.0 then 1 else -1
}

/// Sets the scores of all allowed nodes except `nodes` to -INFINITY.
fn onlyOn(scores: list<int?>, nodes: set<int?>): list<int?> =
  [if scores[h] == None or Some(h) in nodes then scores[h] else Some(-infinity) for h in indices(scores)]
