/** The longest delay of `setTimeout`. With a longer one, it fires at once. */
const maxDelayMs = 2 ** 31 - 1

/** Like `setTimeout`, but for any delay. Returns a function that cancels the timer. */
export function after(ms: number, fire: () => void): () => void {
  let timer: ReturnType<typeof setTimeout>
  const wait = (remaining: number) => {
    timer = remaining > maxDelayMs ? setTimeout(wait, maxDelayMs, remaining - maxDelayMs) : setTimeout(fire, remaining)
  }
  wait(ms)
  return () => clearTimeout(timer)
}

export function sleep(ms: number): Promise<void> {
  return new Promise(resolve => {
    after(ms, resolve)
  })
}
