#!/usr/bin/env node
import { program } from './commands/program.ts'
import { refuse } from './shared/refuse.ts'
import { misuse } from './shared/verdict-code.ts'

// The reader of the output may close the pipe early, as `head` does.
process.stdout.on('error', (error: { code?: string }) => {
  if (error.code === 'EPIPE') process.exit()
  throw error
})
try {
  await program().parseAsync()
} catch (error) {
  const failed = error as { code?: string; exitCode?: number; message?: string }
  if (failed.code?.startsWith('commander.')) process.exitCode = failed.exitCode === 0 ? 0 : misuse
  else if (failed.code === 'MUSTER_NO_SPECS') process.exitCode = refuse(String(failed.message))
  else {
    process.stderr.write(`muster: ${(error as Error).stack ?? String(error)}\n`)
    process.exitCode = 70
  }
}
