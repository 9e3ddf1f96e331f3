/** The longest delay of `setTimeout`. With a longer one, it fires at once. */
const longest = 2 ** 31 - 1

/** Like `setTimeout`, but for any delay. Returns a function that cancels the timer. */
export function after(ms: number, fire: () => void): () => void {
  let timer: ReturnType<typeof setTimeout>
  const wait = (left: number) => {
    timer = left > longest ? setTimeout(wait, longest, left - longest) : setTimeout(fire, left)
  }
  wait(ms)
  return () => clearTimeout(timer)
}

export function sleep(ms: number): Promise<void> {
  return new Promise(resolve => {
    after(ms, resolve)
  })
}
