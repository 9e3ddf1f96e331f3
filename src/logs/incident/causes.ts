import type { Statement } from '../told.ts'
import type { Chapter } from './chapter.ts'
import { losses } from './losses.ts'
import { troubles } from './troubles.ts'

/** Diagnoses why nodes left, and other membership problems, as far as log lines support it. */
export function causesOf(chapters: readonly Chapter[]): Statement[] {
  const all = chapters.flatMap((chapter, i) => [...losses(chapter, chapters, i), ...troubles(chapter)])
  // Equal statements are merged, since a problem may recur every night.
  const byText = new Map<string, Statement>()
  for (const one of all) {
    const known = byText.get(one.text)
    byText.set(one.text, known ? { ...known, told: [...known.told, ...one.told] } : one)
  }
  return [...byText.values()]
}
