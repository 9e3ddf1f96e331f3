import { createInterface } from 'node:readline'

export const isInteractive = (): boolean => process.stdin.isTTY && process.stderr.isTTY

/** Without a terminal, or at the end of its input, the answer is no. */
export async function agrees(question: string): Promise<boolean> {
  if (!isInteractive() || process.stdin.readableEnded) return false
  process.stderr.write(`${question} [y/N] `)
  const lines = createInterface({ input: process.stdin })
  const { value = '' } = await lines[Symbol.asyncIterator]().next()
  lines.close()
  return /^y(?:es)?$/i.test(value.trim())
}
