import { execFile } from 'node:child_process'

export interface Exit {
  readonly ok: boolean
  /** The exit code of a program that failed by itself. */
  readonly code?: number
  /** Standard output, then standard error. */
  readonly output: string
}

/** Runs a program without blocking the other labs of this process. */
export function command([program = '', ...args]: readonly string[], seconds = 120): Promise<Exit> {
  return new Promise(resolve => {
    const options = { timeout: seconds * 1000, maxBuffer: 1 << 26 }
    execFile(program, args, options, (error, stdout, stderr) =>
      resolve({
        ok: error === null,
        ...(typeof error?.code === 'number' && { code: error.code }),
        output: `${stdout}${stderr}`.trim() || (error?.message ?? ''),
      }),
    )
  })
}
