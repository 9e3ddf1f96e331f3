/// Scores, as the policy engine adds and multiplies them.

const infinity: int = 1_000_000

fn clamped(a: int): int = max(-infinity, min(infinity, a))

/// What forbids wins over what demands.
fn plus(
  a: int,
  b: int
): int =
  if a <= -infinity or b <= -infinity then -infinity
  else if a >= infinity or b >= infinity then infinity
  else clamped(a + b)

/// How much of a score is handed on through a colocation with this score.
fn factor(through: int): float32 = float32(through) / float32(infinity)

/// A share of a score: never nothing of something.
fn share(score: int, of: float32): int {
  let part = rounded(of * float32(score))
  if part != 0 or score == 0 or of == 0.0 { return clamped(part) }
  return if of > 0.0 then 1 else -1
}

/// Banned from all nodes but these.
fn onlyOn(
  scores: list<int?>,
  nodes: set<int?>
): list<int?> = [if scores[h] == None or Some(h) in nodes then scores[h] else Some(-infinity) for h in indices(scores)]
