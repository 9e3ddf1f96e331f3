import { bytesOf, isPipe } from './files.ts'
import { outputIn } from './text.ts'

/** The largest file that is read as a status output, or as a configuration beside logs. */
export const maxStatusBytes: number = 16 * 2 ** 20

export interface WholeOutput {
  readonly text: string
  /** Why the text is empty. It completes "FILE …". */
  readonly unread?: string
}

/** The text of a whole file, or none: a part of a status would give wrong answers. A pipe is left to its own reader. */
export function wholeOutputOf(file: string): WholeOutput {
  try {
    return { text: file === '-' || isPipe(file) ? '' : outputIn(bytesOf(file, maxStatusBytes)) }
  } catch (error) {
    return { text: '', unread: `was not read as a status or a configuration: ${(error as Error).message}` }
  }
}
