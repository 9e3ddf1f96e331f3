/** `3 s`, `4 min`, `2 h`, `5 days`. */
export function duration(ms: number): string {
  if (ms < 10_000) return ms % 1000 === 0 ? `${ms / 1000} s` : `${Math.round(ms)} ms`
  if (ms < 120_000) return `${Math.round(ms / 1000)} s`
  if (ms < 7_200_000) return `${Math.round(ms / 60_000)} min`
  return ms < 172_800_000 ? `${Math.round(ms / 3_600_000)} h` : `${Math.round(ms / 86_400_000)} days`
}
