import { createConnection } from 'vscode-languageserver/node'
import { serve } from '../editor/server.ts'

/** Runs the language server on standard input and output, until the editor ends it or disconnects. */
export async function run(): Promise<number> {
  // `process.exit` runs the exit handlers, which stop a running check and remove its files.
  process.once('SIGTERM', () => process.exit())
  serve(createConnection(process.stdin, process.stdout))
  return 0
}
