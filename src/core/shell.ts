/** Quotes a value so that a POSIX shell reads it as one literal word. A value without special characters is unchanged. */
export function shellWord(value: string): string {
  return /^[\w./][\w@%+=:,./-]*$|^-[\w./-]*$/.test(value) ? value : `'${value.replaceAll("'", "'\\''")}'`
}
