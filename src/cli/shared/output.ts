export interface OutputOptions {
  readonly json?: boolean
}

/** Prints a command's result: `fields` with `--json`, and otherwise `text`. `output.schema.json` describes the fields. */
export function printResult({ json }: OutputOptions, fields: object, text: string): void {
  if (json || text !== '') process.stdout.write(json ? `${JSON.stringify(fields, null, 2)}\n` : text)
}

export function asLines(lines: readonly string[]): string {
  return lines.map(line => `${line}\n`).join('')
}

const longestError = 65_536

/** Runs a command that has `--json`. If it fails without a result, its complaints become the result. */
export async function withJsonRefusal(command: () => Promise<void>): Promise<void> {
  let [hasResult, complaints] = [false, '']
  const listening = [
    listenTo(process.stdout, () => (hasResult = true)),
    listenTo(process.stderr, text => (complaints = (complaints + text).slice(0, longestError))),
  ]
  await command().finally(() => listening.map(stop => stop()))
  if (hasResult || !process.exitCode) return
  process.stdout.write(
    `${JSON.stringify({ error: complaints.replace(/^(?:muster(?: \w+)?|error): /gm, '').trim() })}\n`,
  )
}

function listenTo(stream: NodeJS.WriteStream, listener: (text: string) => unknown): () => void {
  const { write } = stream
  stream.write = (...args: unknown[]): boolean => {
    if (args[0] !== '') listener(String(args[0]))
    return Reflect.apply(write, stream, args)
  }
  return () => (stream.write = write)
}
